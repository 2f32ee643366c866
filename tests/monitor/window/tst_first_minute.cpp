// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first minute: the example and "Break it" are one click away, and nothing on the way overlaps.
#include <QQmlComponent>
#include <QTest>
#include <cmath>

#include "tests/monitor/window/WindowTest.h"
#include "tests/support/process/ClusterTest.h"

namespace dsmsg::test {

class TestFirstMinute : public ClusterTest, protected WindowFixture
{
    Q_OBJECT

    bool press(const char* name) { return window_->settle() && screen().click(QLatin1String(name)); }
    bool comesToShow(const char* text) { return shows(QLatin1String(text)); }
    QString overlaps()
    {
        window_->settle();
        window_->picture();
        return monitor::misplacedItems(window_->window().contentItem()).join(u'\n');
    }
    /// Returns the addresses of three node processes that the monitor now shows.
    QList<QUrl> connectToProcesses(const ClusterOptions& options)
    {
        if (!startCluster(options) || !session().connectTo(cluster().urls().join(u',')).isEmpty())
            return {};
        const monitor::ClusterMonitor& shown = *session().cluster();
        return await([&] { return shown.leader() != nullptr && shown.reachable() == 3; }) ? shown.urls()
                                                                                          : QList<QUrl>();
    }

private Q_SLOTS:
    void init()
    {
        warnings_.emplace();
        QVERIFY(openWindow(QSize(1360, 800)));
    }

    void cleanup()
    {
        QVERIFY(wipeEmbedded());
        closeWindow();
        ClusterTest::cleanup();
    }

    void oneClickFillsANewCluster()
    {
        QVERIFY(press("Start with an example"));
        window_->goTo(QStringLiteral("queues"));
        QVERIFY(comesToShow("example/invoices"));
        screen().press(Qt::Key_K, Qt::ControlModifier);
        screen().type(QStringLiteral("Stop the example"));
        screen().press(Qt::Key_Return);
        QVERIFY(await([this] { return !session().example()->running(); }));
    }

    /// The nodes are started as by ./run.sh.
    void oneClickBreaksThePlayground()
    {
        const QList<QUrl> nodes = connectToProcesses(breakable(forwarding()));
        QVERIFY(!nodes.isEmpty());
        QVERIFY(screen().control(QStringLiteral("Run the example")) == nullptr);
        session().example()->setPlayground(nodes);
        QVERIFY(press("Run the example"));
        QVERIFY(await([this] { return session().example()->ready(); }));
        QVERIFY(press("Break it"));
        QVERIFY2(comesToShow("Clean."), qPrintable(screen().texts().join(u'|')));
        QVERIFY(!std::isnan(session().lab()->verdict()->property("newLeaderMs").toDouble()));
        QCOMPARE(overlaps(), QString());
    }

    void aClusterWithoutFaultsIsLeftAlone()
    {
        QVERIFY(!connectToProcesses({}).isEmpty());
        window_->goTo(QStringLiteral("faults"));
        QVERIFY(press("Break a local cluster instead"));
        QVERIFY2(comesToShow("Clean."), qPrintable(screen().texts().join(u'|')));
        QCOMPARE(overlaps(), QString());
        QCOMPARE(cluster().status(0)->committedSeq, quint64{0});
    }

    void whatAppearsLaterGetsItsOwnPlace()
    {
        window_->goTo(QStringLiteral("faults"));
        QVERIFY(startEmbedded(*window_, 3));
        QVERIFY(comesToShow("Links"));
        QCOMPARE(overlaps(), QString());
        window_->goTo(QStringLiteral("publish"));
        QVERIFY(window_->settle());
        session().publisher()->form()->setProperty("json", true);
        QVERIFY(press("Options"));
        QCOMPARE(overlaps(), QString());
        screen().press(Qt::Key_O, Qt::ControlModifier);
        QVERIFY(comesToShow("Address of a node"));
        QCOMPARE(overlaps(), QString());
    }

    void aLayoutThatChangesAndIsResizedIsLaidOutAgain()
    {
        QQmlComponent component(qmlEngine(&window_->window()));
        component.setData("import QtQuick\nimport QtQuick.Layouts\nimport Dsmsg.Ui\n"
                          "Window { id: root; width: 400; height: 200; visible: true\n"
                          "property LayoutRepair repair: LayoutRepair { window: root }\n"
                          "function change() { late.visible = true; column.width = 300 }\n"
                          "ColumnLayout { id: column; width: 400\n"
                          "RowLayout { Text { text: 'first'; Layout.fillWidth: true }\n"
                          "Text { id: late; text: 'late'; visible: false } } } }",
                          {});
        const std::unique_ptr<QQuickWindow> window(qobject_cast<QQuickWindow*>(component.create()));
        QVERIFY2(window, qPrintable(component.errorString()));
        QVERIFY(QTest::qWaitForWindowExposed(window.get()));
        window->grabWindow();
        window->grabWindow();
        QMetaObject::invokeMethod(window.get(), "change");
        window->grabWindow();
        QCOMPARE(monitor::misplacedItems(window->contentItem()), QStringList());
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestFirstMinute)
#include "tst_first_minute.moc"

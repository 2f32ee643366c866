// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window on three node processes, through HTTP alone: what a dashboard shows is on the screen and true, a
// follower's redirect is followed and told, and a node that was killed goes stale and then is missed, within
// seconds.
#include <QAccessible>
#include <QTest>

#include "tests/monitor/window/WindowTest.h"
#include "tests/support/process/ClusterTest.h"

namespace dsmsg::test {

using monitor::ClusterMonitor;
using monitor::NodeState;

class TestExternal : public ClusterTest, protected WindowFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void everyFigureOfADashboardIsShown();
    void aRedirectIsFollowedAndTold();
    void aKilledNodeIsStaleThenDown();

private:
    ClusterMonitor& monitor() { return *window_->session().cluster(); }
    QString onScreen() { return screen().texts().join(QLatin1Char('\n')); }
};

void TestExternal::init()
{
    warnings_.emplace();
    QAccessible::setActive(true);
    QVERIFY(startCluster());
    QVERIFY(cluster().awaitLeader() >= 0);
    QVERIFY(openWindow(QSize(1280, 800)));
    QVERIFY(QTest::qWaitForWindowActive(&window_->window()));
    // One address is enough.
    monitor().connectTo({QUrl(cluster().url(0))});
    QVERIFY(await([this] { return monitor().leader() != nullptr && monitor().reachable() == 3; }));
}

void TestExternal::cleanup()
{
    closeWindow();
    ClusterTest::cleanup();
}

void TestExternal::everyFigureOfADashboardIsShown()
{
    window_->resize({1920, 1600});
    window_->goTo(QStringLiteral("nodes"));
    QVERIFY(window_->settle());
    const auto status = cluster().status(0);
    QVERIFY(status.has_value());
    for (const QString& text :
         {QStringLiteral("n1"), QStringLiteral("n2"), QStringLiteral("n3"), QStringLiteral("127.0.0.1"),
          QString::number(QUrl(cluster().url(0)).port()), QStringLiteral("sync_quorum"),
          QStringLiteral("Leader"), QStringLiteral("Follower")})
        QVERIFY2(shows(text), qPrintable(text + QStringLiteral(" is not among:\n") + onScreen()));
}

void TestExternal::aRedirectIsFollowedAndTold()
{
    NodeState* follower = nullptr;
    for (NodeState* node : monitor().nodes()->nodes())
        if (node != monitor().leader())
            follower = node;
    QVERIFY(follower != nullptr);
    monitor().select(follower);
    window_->goTo(QStringLiteral("overview"));
    QVERIFY(window_->settle());
    QVERIFY2(screen().click(QStringLiteral("Send")), qPrintable(onScreen()));
    QVERIFY(await([&] { return !monitor().redirectText().isEmpty(); }));
    QVERIFY2(await([&] { return screen().shows(monitor().redirectText()); }), qPrintable(onScreen()));
    QVERIFY(await([&] { return monitor().leader()->figures().committedSeq >= 1; }));
}

void TestExternal::aKilledNodeIsStaleThenDown()
{
    const int victim = cluster().othersThan(cluster().leader()).front();
    NodeState* node = monitor().nodes()->byId(ProcessCluster::id(victim));
    QVERIFY(node != nullptr);
    cluster().process(victim).kill();
    QVERIFY(await([&] { return node->link() == NodeState::Link::Down; }));
    QVERIFY(await([&] { return monitor().state() == ClusterMonitor::Partly; }));
    QVERIFY(await([&] { return static_cast<int>(node->freshness()) >= 1; }));
    QVERIFY2(shows(QStringLiteral("2 of 3 nodes")), qPrintable(onScreen()));
}

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestExternal)
#include "tst_external.moc"

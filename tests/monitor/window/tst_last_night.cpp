// SPDX-License-Identifier: GPL-3.0-or-later
//
// A window that opens after an incident, and after all nodes were restarted, shows what has happened.
#include <cmath>

#include <QTest>

#include "qml/Ui/chart/ChartSeries.h"
#include "tests/monitor/window/WindowTest.h"

namespace dsmsg::test {

class TestLastNight : public QObject, protected WindowFixture
{
    Q_OBJECT

    /// Waits until the history has a number above 0 in that column of the queue.
    bool awaitFigure(const char* column)
    {
        return await([&] {
            const QVariantMap answer = ask("GET", QStringLiteral("/history/queues/mail")).toVariantMap();
            const qsizetype place =
                answer[QStringLiteral("columns")].toStringList().indexOf(QLatin1String(column));
            return std::ranges::any_of(answer[QStringLiteral("rows")].toList(), [&](const QVariant& row) {
                return row.toList().value(place).toInt() > 0;
            });
        });
    }
    /// The greatest value of a line in the window.
    double peakOf(const char* columns)
    {
        double peak = 0;
        QList<QQuickItem*> items{window().window().contentItem()};
        while (!items.isEmpty()) {
            const QQuickItem* item = items.takeLast();
            items += item->childItems();
            if (const auto* line =
                    item->findChild<ui::ChartSeries*>(QLatin1String(columns), Qt::FindDirectChildrenOnly)) {
                for (const ui::ChartPoint& point : line->points())
                    peak = std::fmax(peak, point.value);
            }
        }
        return peak;
    }
    void reopen()
    {
        QVERIFY(openWindow({1440, 900}));
        QVERIFY(startEmbedded(window(), 3));
    }

private Q_SLOTS:
    void anIncidentIsShownUntilItIsSeenAndItsChartsHaveThePast()
    {
        warnings_.emplace();
        QVERIFY(openWindow({1440, 900}));
        QVERIFY(wipeEmbedded());
        QVERIFY(startEmbedded(window(), 3));
        QVERIFY(shows(QStringLiteral("Nothing has gone wrong since")));
        window().goTo(QStringLiteral("settings"));

        ask("PUT", QStringLiteral("/queue/mail"), QStringLiteral("{'attempts':1}"));
        const QStringList jobs(40, QStringLiteral("{'recipient':'mail'}"));
        ask("POST", QStringLiteral("/send/batch"), QStringLiteral("{'messages':[%1]}").arg(jobs.join(u',')));
        QVERIFY(awaitFigure("ready"));
        ask("POST", QStringLiteral("/queue/mail/take"), QStringLiteral("{'max':40,'lease':0.1}"));
        QVERIFY(awaitFigure("failed"));
        QVERIFY(await([&] {
            return !ask("GET", QStringLiteral("/history/concerns"))
                        .toVariantMap()[QStringLiteral("concerns")]
                        .toList()
                        .isEmpty();
        }));

        reopen();
        ask("DELETE", QStringLiteral("/queue/mail"));
        window().goTo(QStringLiteral("overview"));
        QVERIFY(shows(QStringLiteral("What has gone wrong since")));
        QVERIFY(await([&] { return peakOf("dead") == 40 && peakOf("failed") > 0; }));
        keepLooks(QStringLiteral("last-night"));
        QVERIFY(shows(QStringLiteral("was stopped")));
        QVERIFY(screen().click(QStringLiteral("Dead jobs in")));
        QVERIFY(shows(QStringLiteral("Purged")) && window().settle()); // its tab moves the others
        QVERIFY(screen().click(QStringLiteral("Activity")));
        QVERIFY(await([&] { return peakOf("ready") == 40 && peakOf("failed") > 0; }));
        keep(QStringLiteral("last-night-queue"));

        window().goTo(QStringLiteral("overview"));
        QVERIFY(screen().click(QStringLiteral("Mark as seen")));
        QVERIFY(shows(QStringLiteral("Nothing has gone wrong since")));
        QVERIFY(screen().click(QStringLiteral("The whole week")));
        QVERIFY(shows(QStringLiteral("Dead jobs in")));
        closeWindow();
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestLastNight)
#include "tst_last_night.moc"

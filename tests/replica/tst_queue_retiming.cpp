// SPDX-License-Identifier: GPL-3.0-or-later
//
// The timers of queues after the clocks were 30 days ahead, and have been set.
#include <QTest>

#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica::testing {

class TestQueueRetiming : public QObject
{
    Q_OBJECT

    static constexpr Duration error = 720h;

private Q_SLOTS:
    void aDelayAndABackoffBeginAgain_data()
    {
        QTest::addColumn<bool>("elects");
        QTest::newRow("same leader") << false;
        QTest::newRow("next leader") << true;
    }

    void aDelayAndABackoffBeginAgain()
    {
        QFETCH(const bool, elects);
        Office office;
        office.send("q", {}, 2 * error + 1us); // for a fixed time
        office.setClocks(error);
        office.send("q");
        office.send("q", {}, 1min);
        office.settle("q", office.take("q").at(0).lease, SettleAction::Retry, {}, 2min);
        office.setClocks(-error);
        if (elects)
            office.anotherLeads();
        office.wait(59s);
        QVERIFY(office.take("q").empty());
        office.wait(2s);
        QCOMPARE(office.take("q").at(0).lease.seq, Seq(3));
        office.done("q", office.take("q"));
        office.wait(1min);
        QCOMPARE(office.job("q", 2).status, messaging::JobStatus::Ready);
        QCOMPARE(office.job("q", 1).status, messaging::JobStatus::Delayed);
    }

    void theDelayOfAJobThatAwaitsAnotherBeginsAgain_data() { aDelayAndABackoffBeginAgain_data(); }

    void theDelayOfAJobThatAwaitsAnotherBeginsAgain()
    {
        QFETCH(const bool, elects);
        Office office;
        office.setClocks(error);
        Draft successor{{}, "second", "s", "q", "1", {}};
        successor.delay = 1min;
        successor.job = messaging::JobOptions{.after = {"first"}};
        const Draft first{{}, "first", "s", "before", "1", {}};
        QVERIFY(office.ask<SettledJobs>(SettleJobs{{}, {}, {first, successor}}));
        office.setClocks(-error);
        if (elects)
            office.anotherLeads();
        office.wait(5s);
        office.done("before", office.take("before"));
        office.wait(54s);
        QVERIFY(office.take("q").empty());
        office.wait(2s);
        QCOMPARE(office.take("q").size(), std::size_t(1));
    }

    void theDelayOfAJobThatWasFreedByTheWrongClockBeginsAgain()
    {
        Office office;
        office.setClocks(error);
        Draft successor{{}, "second", "s", "q", "1", {}};
        successor.delay = 1min;
        successor.job = messaging::JobOptions{.after = {"first"}};
        QVERIFY(
            office.ask<SettledJobs>(SettleJobs{{}, {}, {{{}, "first", "s", "before", "1", {}}, successor}}));
        office.pass(1234567us);
        office.done("before", office.take("before"));
        office.setClocks(-error);
        office.wait(59s);
        QVERIFY(office.take("q").empty());
        office.wait(2s);
        QCOMPARE(office.take("q").size(), std::size_t(1));
    }

    void aJobCanBeRescheduledUntilItsTtlHasCertainlyEnded()
    {
        Office office;
        office.sendMany("q", 1, [&](messaging::Message& job, int) {
            job.at = office.stamp() + 2 * error;
            job.ttl = 3 * error;
        });
        office.doubtClocks(4 * error);
        const auto reschedule = [&](Duration delay) {
            return office.ask<JobReport>(ChangeJob{"q", {Seq(1)}, ChangeJob::Action::Reschedule, {}, delay});
        };
        QVERIFY(!reschedule(3 * error));
        QVERIFY(reschedule(0s));
        QCOMPARE(office.take("q").size(), std::size_t(1));
    }

    void aScheduleGoesOnWithItsNextRealTick()
    {
        Office office;
        office.setClocks(error);
        QVERIFY(office.ask<Schedules>(ChangeSchedule{
            "q", "n", NewSchedule{{"* * * * *", "UTC", true}, {{}, "id", "s", "q", "1", {}}}}));
        office.wait(1min);
        office.setClocks(-error);
        office.wait(1s);
        const auto next = std::get<Schedules>(office.show(ShowSchedules{"q"})).schedules.at(0).schedule->next;
        QVERIFY(next > office.stamp() && next <= office.stamp() + 1min);
    }

    void aRateHoldsAgain()
    {
        Office office;
        office.set("q", {.rate = 2});
        office.sendMany("q", 10);
        office.setClocks(error);
        QCOMPARE(office.take("q", 10).size(), std::size_t(2));
        office.setClocks(-error);
        QCOMPARE(office.take("q", 10).size(), std::size_t(2));
        QVERIFY(office.take("q", 10).empty());
    }
};

} // namespace dsmsg::replica::testing

DSMSG_SUITE(dsmsg::replica::testing::TestQueueRetiming)
#include "tst_queue_retiming.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ends that a worker with its own rules of retrying gives a job, and jobs that must not begin twice.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;

class TestJobOutcomes : public QObject
{
    Q_OBJECT

    static void end(Office& office, const std::string& name, SettleAction action)
    {
        office.sendJob({.name = name, .ref = "r"});
        QVERIFY(office.settle("q", office.take("q").at(0).lease, action).results.at(0).lost.empty());
    }
    static Lease begin(Office& office)
    {
        office.send("q");
        const Lease lease = office.take("q").at(0).lease;
        office.ask<SettledJobs>(SettleJobs{
            "q",
            {{.lease = lease, .action = SettleAction::Extend, .after = {}, .reason = {}, .once = true}},
            {}});
        return lease;
    }
    static std::size_t busyQueues(Office& office)
    {
        return std::get<QueueReport>(office.show(ShowQueues{.queue = {}, .onlyBusy = true})).queues.size();
    }

private Q_SLOTS:
    void eachEndCountsOnceAlsoIfItIsRepeated()
    {
        Office office;
        for (const SettleAction action : {SettleAction::Fail, SettleAction::Cancel, SettleAction::Resent}) {
            office.send("q", "key");
            const Lease lease = office.take("q").at(0).lease;
            for (int repeat = 0; repeat < 2; ++repeat)
                QVERIFY(office.settle("q", lease, action).results.at(0).lost.empty());
            QVERIFY(!office.settle("q", lease, SettleAction::Done).results.at(0).lost.empty());
        }
        office.restore();
        QVERIFY((office.summary("q").totals == JobTotals{.retried = 1, .dropped = 2, .failed = 1}));
        QCOMPARE(office.summary("q").sent(), 3U);
        const JobReport failed = office.job("q", 1);
        QVERIFY(failed.status == JobStatus::Failed && failed.job.note == "why");
        QCOMPARE(failed.history.attempts.size(), 1U);
        QCOMPARE(failed.history.attempts[0].outcome, "failed");
        QVERIFY(office.job("q", 3).status == JobStatus::Cancelled);
    }

    void aFailedJobRunsAgainWithAllItsAttempts()
    {
        Office office;
        end(office, "a", SettleAction::Fail);
        office.ask<JobReport>(ChangeJob{"q", {{}, "r"}, ChangeJob::Action::Rerun});
        const auto again = office.take("q");
        QCOMPARE(again.at(0).attempt, 1U);
        office.done("q", again);
        QVERIFY(office.job("q", 1).status == JobStatus::Done);
    }

    void failedJobsAreCancelledAndThenNoConcern()
    {
        Office office;
        for (int i = 0; i < 3; ++i)
            end(office, "a", SettleAction::Fail);
        QVERIFY(office.ask<Error>(ChangeJob{"q", {Seq(1)}, ChangeJob::Action::Reschedule}));
        const JobReport one = office.ask<JobReport>(ChangeJob{"q", {Seq(1)}}).value();
        QVERIFY(one.status == JobStatus::Cancelled && one.job.note == "why");
        QCOMPARE(busyQueues(office), 0U);
        QCOMPARE(office.ask<JobCount>(ChangeJobs{"q", true, JobStatus::Failed}).value().jobs, 2U);
        QCOMPARE(office.ask<JobCount>(ChangeJobs{"q", false, JobStatus::Failed}).value().jobs, 0U);
        QVERIFY(office.take("q").empty());
    }

    void aJobThatWasResentIsNotRerunWithItsName()
    {
        Office office;
        end(office, "a", SettleAction::Resent);
        end(office, "a", SettleAction::Cancel);
        office.ask<JobCount>(ChangeJobs{"q", false, JobStatus::Cancelled, {"a"}});
        QCOMPARE(seqs(office.take("q", 9)), Seqs{2});
    }

    void aFailureComesTooLateForAJobThatAnotherWorkerHasHad()
    {
        Office office;
        office.send("q");
        const Lease first = office.take("q").at(0).lease;
        office.wait(11s);
        office.wait(2s);
        office.settle("q", office.take("q").at(0).lease, SettleAction::Retry);
        QVERIFY(!office.settle("q", first, SettleAction::Fail).results.at(0).lost.empty());
    }

    void aBegunJobIsDeadWhenItsLeaseEndsAlsoAfterAnElection()
    {
        Office office;
        const Lease lease = begin(office);
        office.settle("q", lease, SettleAction::Extend);
        office.restore();
        office.wait(11s);
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, 0, 0, 1}));
        QVERIFY(office.settle("q", lease, SettleAction::Fail).results.at(0).lost.empty());
        QVERIFY(office.job("q", 1).status == JobStatus::Failed);
        QCOMPARE(office.job("q", 1).history.attempts.back().outcome, "failed");
    }

    void aRevivedJobMayBeginAgain()
    {
        Office office;
        begin(office);
        office.wait(11s);
        office.ask<JobCount>(ReviveJobs{"q", {}});
        office.take("q");
        office.wait(11s);
        QCOMPARE(office.numbers("q"), (Seqs{0, 1, 0, 0, 0}));
    }

    void failuresOfOneNameStandOutAmongTheSuccessesOfOthers()
    {
        Office office;
        for (int i = 0; i < 3; ++i) {
            QCOMPARE(busyQueues(office), 0U);
            end(office, "a", SettleAction::Fail);
            end(office, "b", SettleAction::Done);
        }
        office.restore();
        QCOMPARE(busyQueues(office), 1U);
        QVERIFY(office.summary("q").failing.name == "a" && office.summary("q").failing.jobs == 3);
        end(office, "a", SettleAction::Done);
        QCOMPARE(busyQueues(office), 0U);
    }

    void aStreakEndsAfterAnHour()
    {
        Office office;
        for (int i = 0; i < 3; ++i)
            end(office, "", SettleAction::Fail);
        office.pass(59min);
        QCOMPARE(office.summary("q").failing.jobs, 3U);
        office.pass(2min);
        QCOMPARE(busyQueues(office), 0U);
    }

    void aFailedJobOutlivesKeepDoneByAWeek()
    {
        Office office;
        office.set("q", {.keepDone = 10min});
        end(office, "a", SettleAction::Fail);
        end(office, "a", SettleAction::Done);
        const auto removedAt = [&](std::uint64_t seq) {
            return office.ledger().doneTimes().find(office.ledger().find("q")->number, Seq(seq)).value() +
                   10min;
        };
        QVERIFY(removedAt(1) == office.stamp() + std::chrono::days(7));
        QVERIFY(removedAt(2) == office.stamp() + 10min);
    }

    void onlyLabelsAndOutcomesKeepTheReleaseBeforeFromTheState()
    {
        const auto isMarked = [](Office& office) {
            office.restore();
            return std::ranges::count(office.store().parts().value(), messaging::release12Mark,
                                      &messaging::StatePart::key) > 0;
        };
        Office plain;
        plain.send("q");
        plain.done("q", plain.take("q"));
        QVERIFY(!isMarked(plain));
        begin(plain);
        QVERIFY(isMarked(plain));
        Office named;
        named.sendJob({.summary = "s"});
        QVERIFY(isMarked(named));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestJobOutcomes)
#include "tst_job_outcomes.moc"

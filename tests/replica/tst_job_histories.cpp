// SPDX-License-Identifier: GPL-3.0-or-later
//
// Results, progress and attempts of a job, and how it is stopped and run again.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;

class TestJobHistories : public QObject
{
    Q_OBJECT

    using Action = ChangeJob::Action;

    static SettledJob report(Office& office, const JobResult& result)
    {
        return office.ask<SettledJobs>(SettleJobs{"q", {result}, {}}).value().results.at(0);
    }
    static QByteArray outcomesOf(const JobReport& job)
    {
        QByteArrayList all;
        for (const messaging::Attempt& attempt : job.history.attempts)
            all.append(QByteArray::number(attempt.number) + ' ' + attempt.outcome.c_str());
        return all.join(", ");
    }

private Q_SLOTS:
    void aDoneJobShowsItsAttemptsAndItsResult()
    {
        Office office;
        office.worker = "w";
        office.send("q");
        const UnixTime began = office.stamp();
        const Lease first = office.take("q").at(0).lease;
        report(office, {first, SettleAction::Extend, {}, {}, {}, "40"});
        QCOMPARE(office.job("q", 1).history.progress, "40");
        office.pass(1s);
        office.settle("q", first, SettleAction::Retry, {}, 0s);
        office.settle("q", office.take("q").at(0).lease, SettleAction::Return, {}, 5s);
        office.wait(5s);
        office.take("q");
        office.wait(11s);
        office.wait(10s);
        report(office, {office.take("q").at(0).lease, SettleAction::Done, {}, {}, "[7]"});
        office.restore();
        const JobReport job = office.job("q", 1);
        QCOMPARE(outcomesOf(job), "1 failed, 2 postponed, 2 lease_ended, 3 done");
        QCOMPARE(job.history.attempts.at(0),
                 (messaging::Attempt{1, "w", began, began + 1s, "failed", "why"}));
        QCOMPARE(job.job.attempts, 3U);
        QCOMPARE(job.history.result, "[7]");
        office.commit({}, {messaging::Removal{{{Seq(1), 1}}}});
        QVERIFY(!office.ledger().histories().has("q", Seq(1)));
    }

    void aPlainJobCostsNoHistoryAndAPurgedOneHadNoAttempt()
    {
        Office office;
        office.send("q");
        office.send("q");
        office.done("q", office.take("q"));
        QCOMPARE(office.job("q", 1).job.attempts, 1U);
        QVERIFY(!office.ledger().histories().has("q", Seq(1)));
        QVERIFY(office.ask<JobCount>(PurgeQueue{"q"}));
        QCOMPARE(office.job("q", 2).job.attempts, 0U);
    }

    void theHistoryKeepsTheFirstAttemptAndTheLatest()
    {
        Office office;
        office.set("q", {.attempts = 0, .backoff = {0s}});
        office.send("q");
        for (int attempt = 0; attempt < 30; ++attempt)
            office.settle("q", office.take("q").at(0).lease, SettleAction::Retry);
        const auto history = office.job("q", 1).history.attempts;
        QCOMPARE(history.size(), messaging::historyMax);
        QCOMPARE((Seqs{history[0].number, history[1].number, history.back().number}), (Seqs{1, 12, 30}));
    }

    void aRunningJobIsCancelledUnlessItSucceeds()
    {
        Office office;
        office.sendMany("q", 3);
        const auto taken = office.take("q", 3);
        QVERIFY(office.ask<Error>(ChangeJob{"q", {Seq(1)}}));
        for (const LeasedMessage& job : taken)
            QVERIFY(
                office.ask<JobReport>(ChangeJob{"q", {job.lease.seq}, Action::Stop}).value().job.stopping);
        office.restart();
        QVERIFY(office.settle("q", taken[0].lease, SettleAction::Check).results.at(0).isCancelled);
        QVERIFY(office.settle("q", taken[0].lease, SettleAction::Extend).results.at(0).isCancelled);
        office.settle("q", taken[0].lease, SettleAction::Retry);
        office.settle("q", taken[1].lease, SettleAction::Done);
        office.wait(11s);
        QCOMPARE(outcomesOf(office.job("q", 1)), "1 cancelled");
        QCOMPARE(office.job("q", 2).status, JobStatus::Done);
        QCOMPARE(office.job("q", 3).status, JobStatus::Cancelled);
    }

    void aJobThatWasTakenInAdvanceLosesNoAttempt()
    {
        Office office;
        office.sendMany("q", 2);
        office.sendJob({.attempts = 1});
        TakeJobs take;
        take.queue = "q";
        take.max = 3;
        take.ahead = 2;
        QCOMPARE(seqs(office.ask<TakenJobs>(take).value().messages), (Seqs{1, 2}));
        office.wait(31s);
        QCOMPARE((Seqs{office.job("q", 1).job.attempts, office.job("q", 2).job.attempts}), (Seqs{1, 0}));
    }

    void aDoneJobRunsAgainWhateverItsLastWorkerRepeats()
    {
        Office office(tiny());
        office.sendJob({"n"});
        const JobResult done{office.take("q").at(0).lease, SettleAction::Done, {}, {}, "1"};
        report(office, done);
        const auto list = [&] {
            return std::get<JobPage>(office.show(ShowJobs{"q", JobStatus::Done})).jobs.size();
        };
        QCOMPARE(list(), 1U);
        const JobReport again = office.ask<JobReport>(ChangeJob{"q", {Seq(1)}, Action::Rerun}).value();
        QCOMPARE(again.status, JobStatus::Ready);
        QCOMPARE(again.history.result, "");
        QVERIFY(!report(office, done).lost.empty());
        QCOMPARE(list(), 0U);
        QCOMPARE(office.sendJob({"n"}), 0U);
        office.restart();
        office.done("q", office.take("q"));
        QCOMPARE(outcomesOf(office.job("q", 1)), "1 done, 1 done");
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestJobHistories)
#include "tst_job_histories.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a leader tells of queues and their jobs, and what an operator does to single jobs.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;
using messaging::Message;

class TestQueueNumbers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theNumbersAreTheSameWhateverHappensToTheNode()
    {
        Office office(tiny());
        office.sendMany("q", 40, [](Message& message, int) { message.key = "anna"; });
        office.send("q", "ben", 1h);
        office.wait(5s);
        QCOMPARE(office.numbers("q"), (Seqs{1, 1, 39, 0, 0}));
        QCOMPARE(office.summary("q").oldestAge, std::optional<Duration>(5s));
        QVERIFY(office.ledger().all().empty());

        office.done("q", office.take("q"));
        office.settle("q", office.take("q").at(0).lease, SettleAction::Dead);
        office.settle("q", office.take("q").at(0).lease, SettleAction::Retry, {}, 0s);
        office.settle("q", office.take("q").at(0).lease, SettleAction::Return);
        QCOMPARE(seqs(office.take("q")), Seqs{3});
        const std::vector<std::function<void()>> upheavals{
            [] {}, [&] { office.anotherLeads(); }, [&] { office.restart(); }, [&] { office.restore(); },
            [&] { office.set("q", {.lease = 5s}); }};
        for (const auto& upheaval : upheavals) {
            upheaval();
            const QueueSummary summary = office.summary("q");
            QCOMPARE(office.numbers("q"), (Seqs{0, 1, 37, 1, 1}));
            QCOMPARE(summary.totals, (queues::JobTotals{1, 1, 1, 0}));
            QCOMPARE(summary.sent(), std::uint64_t(41));
            QCOMPARE(summary.oldestAge, std::optional<Duration>(5s));
            QVERIFY(summary.keys.size() == 1 && summary.keys[0].waiting == 37 &&
                    summary.keys[0].key == "anna");
        }
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q"})->jobs, std::uint64_t(40));
        QCOMPARE(office.summary("q").totals, (queues::JobTotals{1, 1, 1, 40}));
    }

    void aChangeOfOnDeadMovesTheJobsBehindTheDead()
    {
        Office office(tiny());
        office.set("q");
        office.sendMany("q", 60, [](Message& message, int i) { message.key = std::to_string(i % 30); });
        for (const LeasedMessage& leased : office.take("q", 30))
            office.settle("q", leased.lease, SettleAction::Dead);
        QCOMPARE(office.numbers("q"), (Seqs{30, 0, 0, 0, 30}));
        office.set("q", {.deadHold = true});
        QVERIFY(office.take("q").empty());
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, 30, 0, 30}));
        office.set("q", {.deadHold = false});
        QCOMPARE(office.numbers("q"), (Seqs{30, 0, 0, 0, 30}));
    }

    void aLeaderWithASlowerClockHandsOutNothingEarly()
    {
        Office office;
        office.send("q", {}, 10s);
        office.wait(11s);
        QCOMPARE(office.numbers("q"), (Seqs{1, 0, 0, 0, 0}));
        office.wait(-2s);
        QVERIFY(office.take("q").empty());
        QCOMPARE(office.numbers("q"), (Seqs{0, 1, 0, 0, 0}));
    }

    void aLookAtANameLeavesNothingBehind()
    {
        Office office;
        QCOMPARE(office.numbers("nobody"), (Seqs{0, 0, 0, 0, 0}));
        office.send("other");
        Office unasked;
        unasked.send("other");
        QVERIFY(office.store().leafAt("~").value() == unasked.store().leafAt("~").value());
    }

    void aNameWithoutAQueueIsSaidNotToExist()
    {
        Office office;
        office.set("q");
        office.send("other");
        const auto exists = [&](const char* name) {
            return std::get<QueueReport>(office.show(ShowQueues{name})).queues.at(0).exists;
        };
        QVERIFY(exists("q") && !exists("other") && !exists("typo"));
    }

    void queuesWithoutWorkersAreFound()
    {
        Office office;
        for (const char* queue : {"busy", "empty", "left", "paused"})
            office.set(queue, {.paused = std::string_view(queue) == "paused"});
        for (const char* queue : {"busy", "busy", "left", "left", "paused"})
            office.send(queue);
        const auto idleFor = [&](Duration least) {
            const auto report = std::get<QueueReport>(office.show(ShowQueues{.queue = {}, .idle = least}));
            std::string all;
            for (const QueueSummary& queue : report.queues)
                all += queue.queue + " ";
            return all;
        };
        office.done("left", office.take("left"));
        const auto held = office.take("busy");
        office.wait(4s);
        QCOMPARE(idleFor(5s), std::string(""));
        office.wait(2s);
        QCOMPARE(idleFor(5s), std::string("left "));
        office.done("busy", held);
        QCOMPARE(idleFor(5s), std::string("left "));
        office.anotherLeads();
        QCOMPARE(idleFor(5s), std::string(""));
        office.wait(5s);
        QCOMPARE(idleFor(5s), std::string("busy left "));

        office.wait(60s);
        office.anotherLeads();
        QCOMPARE(idleFor(60s), std::string());
        office.wait(1s);
        office.settle("busy", office.take("busy").at(0).lease, SettleAction::Return);
        office.wait(10s);
        QCOMPARE(idleFor(60s), std::string("left "));
    }

    void theDeadAreListedNewestFirst()
    {
        Office office;
        office.set("q");
        office.sendMany("q", 300);
        Seqs dead;
        for (const LeasedMessage& leased : office.take("q", 300)) {
            const std::uint64_t seq = leased.lease.seq.value;
            const bool dies = seq < 4 || seq % 37 == 0 || (seq > 250 && seq % 3 != 1);
            office.settle("q", leased.lease, dies ? SettleAction::Dead : SettleAction::Done);
            if (dies)
                dead.insert(dead.begin(), seq);
        }
        Seqs listed;
        for (std::optional<std::string> after = ""; after;) {
            const auto page = std::get<JobPage>(office.show(
                ShowJobs{.queue = "q", .after = *after, .limit = 7, .backwards = true, .brief = true}));
            for (const JobReport& job : page.jobs)
                listed.push_back(job.message->seq.value);
            after = page.next;
        }
        QCOMPARE(listed, dead);
    }

    void queuesAreSearchedSortedAndPaged()
    {
        Office office;
        for (const char* queue : {"mail-c", "mail-a", "other", "mail-b"}) {
            office.set(queue);
            office.send(queue);
            office.wait(1s);
        }
        office.send("mail-b");
        const auto names = [&](ShowQueues::Sort sort, std::size_t offset) {
            const auto report =
                std::get<QueueReport>(office.show(ShowQueues{{}, {}, 2, 0, "mail", sort, offset}));
            std::string all = std::to_string(report.matching);
            for (const QueueSummary& queue : report.queues)
                all += " " + queue.queue;
            return all + (report.more ? " ..." : "");
        };
        QCOMPARE(names(ShowQueues::Sort::Name, 0), "3 mail-a mail-b ...");
        QCOMPARE(names(ShowQueues::Sort::Worst, 0), "3 mail-c mail-a ...");
        QCOMPARE(names(ShowQueues::Sort::Worst, 2), "3 mail-b");
        QCOMPARE(names(ShowQueues::Sort::Ready, 0), "3 mail-b mail-a ...");
    }

    void jobsAreListedByState()
    {
        Office office(tiny());
        office.sendMany("q", 5,
                        [&](Message& message, int i) { message.at = office.stamp() + 1h - 1min * i; });
        ShowJobs request{"q", JobStatus::Delayed, {}, 2};
        Seqs listed;
        for (std::optional<std::string> next = ""; next;) {
            request.after = *next;
            const auto page = std::get<JobPage>(office.show(request));
            for (const JobReport& job : page.jobs)
                listed.push_back(job.message->seq.value);
            next = page.next;
        }
        QCOMPARE(listed, (Seqs{5, 4, 3, 2, 1}));
    }

    void aJobIsCancelledRunAndRescheduled()
    {
        Office office;
        office.send("q", "k", 1h);
        office.send("q", "k");
        office.send("q", {}, 1h);
        const auto change = [&](const char* id, ChangeJob::Action action,
                                std::optional<Duration> delay = {}) {
            return ChangeJob{"q", {{}, id}, action, {}, delay};
        };
        const auto statusAfter = [&](const ChangeJob& request) {
            return office.ask<JobReport>(request).value().status;
        };
        using enum ChangeJob::Action;
        QCOMPARE(statusAfter(change("m1", Cancel)), JobStatus::Cancelled);
        QCOMPARE(statusAfter(change("m1", Cancel)), JobStatus::Cancelled);
        QCOMPARE(office.ask<Error>(change("m1", Reschedule)).value().kind, Error::Kind::Refused);
        QCOMPARE(statusAfter(change("m3", Reschedule)), JobStatus::Ready);
        QCOMPARE(statusAfter(change("m2", Reschedule, 5s)), JobStatus::Delayed);
        office.restore();
        const auto taken = office.take("q", 9);
        QCOMPARE(seqs(taken), Seqs{3});
        QCOMPARE(office.ask<Error>(change("m3", Cancel)).value().kind, Error::Kind::Refused);
        office.settle("q", taken[0].lease, SettleAction::Dead);
        QCOMPARE(office.ask<JobReport>(change("m3", Reschedule)).value().job.attempts, 0U);
        office.wait(5s);
        QCOMPARE(seqs(office.take("q", 9)), (Seqs{2, 3}));
        QCOMPARE(office.summary("q").totals.dropped, std::uint64_t(1));
    }

    void theJobsOfAnotherQueueAreOutOfReach()
    {
        Office office;
        office.send("q");
        const Lease lease = office.take("q").at(0).lease;
        QVERIFY(office.settle("other", lease, SettleAction::Done)
                    .results.at(0)
                    .lost.starts_with("the lease belongs to another"));
        QCOMPARE(std::get<Error>(office.show(ShowJob{"other", {{}, "m1"}})).kind, Error::Kind::NotFound);
        QCOMPARE(office.ask<Error>(ChangeJob{"other", {Seq(1)}}).value().kind, Error::Kind::NotFound);
        QCOMPARE(office.job("q", 1).status, JobStatus::Leased);
    }

    void theDeadAreChosenByTheEndOfTheirReason()
    {
        Office office(tiny());
        office.set("q");
        office.sendMany("q", 30);
        for (const LeasedMessage& leased : office.take("q", 30)) {
            std::string reason = "Traceback";
            while (reason.size() < 9000)
                reason += "\xc3\xa4";
            reason += leased.lease.seq.value % 10 == 0 ? "Timeout"
                      : leased.lease.seq.value == 29   ? "Typo"
                                                       : "Other";
            QVERIFY(office.ask<SettledJobs>(
                SettleJobs{"q", {{leased.lease, SettleAction::Dead, {}, reason}}, {}, {}}));
        }
        const std::string kept = office.job("q", 10).job.note;
        QVERIFY(kept.size() <= messaging::reasonBytesMax && kept.size() > 4000 &&
                kept.starts_with("Traceback"));
        QCOMPARE(QString::fromStdString(kept).toStdString(), kept); // no character is cut
        QCOMPARE(office.ask<JobCount>(ReviveJobs{"q", {}, "Timeout"})->jobs, std::uint64_t(3));
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Dead, "Typo"})->jobs,
                 std::uint64_t(1));
        QCOMPARE(office.numbers("q"), (Seqs{3, 0, 0, 0, 26}));
    }

    void onlyJobsThatAwaitARetryAreRunAndTheyKeepTheirAttempts()
    {
        Office office(tiny());
        office.set("q", {.attempts = 2u, .backoff = {1h}});
        office.sendMany("q", 30);
        for (const LeasedMessage& leased : office.take("q", 30)) {
            const std::uint64_t seq = leased.lease.seq.value;
            const auto action = seq == 1   ? SettleAction::Dead
                                : seq == 2 ? SettleAction::Return
                                           : SettleAction::Retry;
            QVERIFY(office.ask<SettledJobs>(
                SettleJobs{"q", {{leased.lease, action, 1h, seq % 10 == 0 ? "Timeout" : "Other"}}, {}, {}}));
        }
        office.send("q", {}, 1h);
        QVERIFY(office.ask<JobReport>(ChangeJob{"q", {Seq(3)}, ChangeJob::Action::Reschedule, {}, 2h}));
        for (const auto& [retrying, count] : {std::pair(true, 27U), std::pair(false, 3U)}) {
            const ShowJobs list{.queue = "q", .status = JobStatus::Delayed, .retrying = retrying};
            std::size_t listed = 0;
            for (std::optional<std::string> after = ""; after;) {
                ShowJobs next = list;
                next.after = *after;
                const auto page = std::get<JobPage>(office.show(next));
                listed += page.jobs.size();
                after = page.next;
            }
            QCOMPARE(listed, std::size_t(count));
        }
        const auto run = [&office](const std::vector<Seq>& chosen, const std::string& reason) {
            const ReviveJobs request{
                .queue = "q", .seqs = chosen, .reason = reason, .which = ReviveJobs::Which::Retrying};
            return office.ask<JobCount>(request)->jobs;
        };
        QCOMPARE(run({}, "Timeout"), std::uint64_t(3));
        QCOMPARE(run({Seq(1), Seq(2), Seq(3), Seq(4), Seq(4), Seq(31)}, ""), std::uint64_t(1));
        QCOMPARE(run({}, ""), std::uint64_t(23));
        QCOMPARE(office.numbers("q"), (Seqs{27, 3, 0, 0, 1}));
        const LeasedMessage last = office.take("q").at(0);
        QCOMPARE(last.attempt, 2u);
        QCOMPARE(office.settle("q", last.lease, SettleAction::Retry).results.at(0).state,
                 std::optional(messaging::JobState::Dead));
    }

    void aJobThatIsRemovedWhileItIsSettledCountsOnce()
    {
        Office office;
        office.send("q");
        const SettleJobs done{"q", {{office.take("q").at(0).lease, SettleAction::Done, {}, {}}}, {}, {}};
        const auto decided = office.state().dispatcher().serve({done}, office.time()).value();
        office.commit({}, {messaging::Removal{{{Seq(1), 1}}}});
        office.commit({}, decided.operations);
        QCOMPARE(office.summary("q").totals, (queues::JobTotals{0, 0, 0, 1, 1}));
    }

    /// As the first version with leaves wrote it.
    void aStoredSnapshotHasItsQueue()
    {
        const QByteArray stored = QByteArray::fromHex(
            "83071a3f1bc64e5901ea8c008186010501048058f5850c011b00066392a7dcd47885582b8d616167756e6b6e6f77"
            "6e61714222221b00066392a8291ec21b00066392a8291ec200185502f500616bf6582b8d616267756e6b6e6f776e"
            "61714222221b00066392a8291ec21b00066392a8291ec200185502f500616bf658328d616367756e6b6e6f776e61"
            "714222221b00066392a8291ec21b00066392a8291ec200185502f500601b000e35fa931a0000582da20601076167"
            "8a616467756e6b6e6f776e61714222221b00066392a8291ec21b00066392a8291ec200185502f558288b61656775"
            "6e6b6e6f776e61714222221b00066392a8291ec21b00066392a8291ec200185502f500808e06010550868dddbe86"
            "fb66d2792a39a9c6e4451d1b00066392a8291ec21b00066392a7e04d600000000000010518388080808082418041"
            "31f5000083414c414d58a707374c0000000001008a6171010503891a01c9c38003f4831a000f42401a009896801a"
            "03938700f40018641a000f42400001000100821b00066392a82ac3e7030f174c00000000016a0000000000000001"
            "890001010200001ad693a4001b00066392a82ac3e761770f154c00000000016a0000000000000004890002010100"
            "00001b00066392a82c974b637768790f084c00000000016d00000000000000000000000000000020");
        Office office;
        QVERIFY(messaging::SnapshotBuilder(office.store())
                    .add(messaging::decodeChunk(stored.toStdString()).value())
                    .ok());
        office.restart();
        QCOMPARE(office.numbers("q"), (Seqs{0, 1, 1, 1, 1}));
        QCOMPARE(office.summary("q").totals, (queues::JobTotals{1, 0, 1, 0}));
        QCOMPARE(office.summary("q").rule.rate, 100U);
        QCOMPARE(office.job("q", 4).job.note, "why");
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueNumbers)
#include "tst_queue_numbers.moc"

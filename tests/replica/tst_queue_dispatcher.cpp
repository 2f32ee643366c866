// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a leader serves queues.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace std::chrono_literals;
using messaging::JobState;
using namespace testing;

class TestQueueDispatcher : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachMessageGoesToOneTaker()
    {
        Office office;
        for (const char* to : {"a", "b", "a", "all", "a"})
            office.send(to);
        QCOMPARE(seqs(office.take("a", 2)), (Seqs{1, 3}));
        QCOMPARE(seqs(office.take("a", 2)), Seqs{5});
        QCOMPARE(seqs(office.take("a")), Seqs{});
        QCOMPARE(seqs(office.take("b", 9)), Seqs{2});
    }

    /// One entry changes at most 4096 jobs. A take that does not fit gets its jobs in the next batch.
    void whoFindsNoRoomInABatchHasTheNext()
    {
        Office office;
        std::vector<messaging::Message> jobs;
        for (int i = 0; i < 5000; ++i)
            jobs.push_back({{}, "j" + std::to_string(i), "s", "q", "1", office.stamp(), office.stamp(), {}});
        office.commit(jobs, {});
        std::size_t taken = 0;
        std::size_t postponed = 0;
        for (const Reply& reply : office.takeTogether("q", 70, 64)) {
            QVERIFY(reply.when != When::Later);
            postponed += reply.when == When::NextBatch ? 1 : 0;
            if (const auto* jobsOfOne = std::get_if<TakenJobs>(&reply.answer))
                taken += jobsOfOne->messages.size();
        }
        QCOMPARE(taken, messaging::changesMax);
        QCOMPARE(postponed, std::size_t(6));
    }

    void onlyTheMessagesOfAKeyWaitForEachOther()
    {
        Office office;
        for (const char* key : {"x", "x", "y", "", "x", "y"})
            office.send("q", key);
        const auto first = office.take("q", 9);
        QCOMPARE(seqs(first), (Seqs{1, 3, 4}));
        QCOMPARE(seqs(office.take("q", 9)), Seqs{});
        office.settle("q", first[0].lease, SettleAction::Retry, {}, 5s);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{}); // delayed: the others of x wait on
        office.done("q", {first[1]});
        QCOMPARE(seqs(office.take("q", 9)), Seqs{6});
        office.wait(6s);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{1});
    }

    void aKeyWithThousandsHoldsNobodyUp()
    {
        Office office;
        constexpr std::uint64_t many = 2500;
        std::vector<messaging::Message> messages;
        for (std::uint64_t i = 1; i <= many; ++i) {
            messages.push_back(
                {{}, "b" + std::to_string(i), "s", "q", "1", office.stamp(), office.stamp(), {}});
            messages.back().key = "busy";
        }
        office.commit(messages, {});
        const Seq other = office.send("q", "other");
        const auto held = office.take("q");
        QCOMPARE(seqs(held), Seqs{1});
        const auto free = office.take("q");
        QCOMPARE(seqs(free), Seqs{other.value});
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, many - 1, 2, 0}));
        office.done("q", free);
        office.done("q", held);
        for (std::uint64_t seq = 2; seq <= many; ++seq) {
            if (seq % 700 == 0)
                office.anotherLeads();
            const auto next = office.take("q", 5);
            QCOMPARE(seqs(next), Seqs{seq});
            office.done("q", next);
        }
        QCOMPARE(seqs(office.take("q")), Seqs{});
        QCOMPARE(office.summary("q").totals.done, many + 1);
    }

    void aMessageWaitsForItsTime()
    {
        Office office;
        office.send("q", {}, 60s);
        office.send("q");
        QCOMPARE(seqs(office.take("q", 5)), Seqs{2});
        QCOMPARE(seqs(office.take("q", 5)), Seqs{});
        QVERIFY(office.due);
        office.anotherLeads();
        office.wait(30s);
        office.wait(29s);
        QCOMPARE(seqs(office.take("q", 5)).size(), std::size_t(1)); // the lease of the other ended
        office.wait(1s);
        QCOMPARE(seqs(office.take("q", 5)), Seqs{1});
    }

    void aLeaseLastsAsLongAsWasSaid()
    {
        Office office;
        office.send("q");
        const auto taken = office.take("q");
        QCOMPARE(taken.at(0).attempt, 1u);
        office.wait(10s);
        QCOMPARE(office.stateOf("q", Seq(1)), JobState::Leased);
        office.anotherLeads(); // the new leader restarts the lease
        office.wait(9s);
        QCOMPARE(office.stateOf("q", Seq(1)), JobState::Leased);
        office.wait(2s);
        QCOMPARE(office.stateOf("q", Seq(1)), JobState::Waiting);
        QVERIFY(office.take("q").empty()); // the backoff
        office.wait(1s);
        QCOMPARE(office.take("q").at(0).attempt, 2u);
    }

    void anExtendedLeaseLastsOn()
    {
        Office office;
        office.send("q");
        const auto taken = office.take("q");
        office.wait(8s);
        const auto settled = office.settle("q", taken[0].lease, SettleAction::Extend);
        QCOMPARE(settled.results.at(0).state, std::optional(JobState::Leased));
        office.wait(9s);
        QCOMPARE(office.stateOf("q", Seq(1)), JobState::Leased);
        // An extension never shortens a lease.
        const auto shorter = office.settle("q", taken[0].lease, SettleAction::Extend, {}, 100ms);
        QVERIFY(shorter.results.at(0).expires > office.stamp() + 500ms);
    }

    void aFailedMessageComesBackUntilItIsDead()
    {
        Office office;
        office.set("q", {.attempts = 2u, .backoff = {3s}});
        office.send("q", "k");
        office.send("q", "k");
        office.settle("q", office.take("q").at(0).lease, SettleAction::Retry);
        office.wait(2s);
        QVERIFY(office.take("q").empty());
        office.wait(1s);
        const auto second = office.take("q");
        QCOMPARE(second.at(0).attempt, 2u);
        QCOMPARE(office.settle("q", second[0].lease, SettleAction::Retry).results.at(0).state,
                 std::optional(JobState::Dead));
        QCOMPARE(office.job("q", 1).job.note, std::string("why"));
        const auto later = office.take("q");
        QCOMPARE(seqs(later), Seqs{2}); // a dead job does not block its key
        QCOMPARE(office.ask<JobCount>(ReviveJobs{"q", {}})->jobs, std::uint64_t(1));
        QVERIFY(office.take("q").empty()); // but when it is back, it is the next one of its key
        office.done("q", later);
        QCOMPARE(office.take("q").at(0).attempt, 1u);
    }

    void aDeadMessageMayHoldUpItsKey()
    {
        Office office;
        office.set("q", {.deadHold = true});
        for (const char* key : {"k", "k", "other"})
            office.send("q", key);
        office.settle("q", office.take("q").at(0).lease, SettleAction::Dead);
        QCOMPARE(seqs(office.take("q", 5)), Seqs{3});
        office.anotherLeads();
        QCOMPARE(seqs(office.take("q", 5)), Seqs{});
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Dead})->jobs, std::uint64_t(1));
        QCOMPARE(seqs(office.take("q", 5)), Seqs{2});
    }

    /// Otherwise the job would be handed out after later jobs of its key, or together with them.
    void aDeadMessageStaysDeadWhateverItsHolderSaysLater()
    {
        Office office;
        office.set("q", {.attempts = 1u});
        office.send("q", "k");
        office.send("q", "k");
        const Lease first = office.take("q").at(0).lease;
        office.wait(11s);
        for (const SettleAction action : {SettleAction::Retry, SettleAction::Return, SettleAction::Dead}) {
            QCOMPARE(office.settle("q", first, action).results.at(0).state, std::optional(JobState::Dead));
            QCOMPARE(office.stateOf("q", Seq(1)), JobState::Dead);
        }
        QCOMPARE(seqs(office.take("q")), Seqs{2});
        QVERIFY(office.settle("q", first, SettleAction::Done).results.at(0).lost.empty());
        QCOMPARE(office.job("q", 1).status, messaging::JobStatus::Done);
    }

    void aReturnedMessageCostsNoAttempt()
    {
        Office office;
        office.send("q");
        office.settle("q", office.take("q").at(0).lease, SettleAction::Return);
        QCOMPARE(office.take("q").at(0).attempt, 1u);
    }

    void aLateResultCountsUnlessSomebodyElseHasTheMessage()
    {
        Office office;
        office.send("q");
        const Lease first = office.take("q").at(0).lease;
        office.wait(11s);
        office.wait(1s);
        const Lease second = office.take("q").at(0).lease;
        QVERIFY(!office.settle("q", first, SettleAction::Done).results.at(0).lost.empty());
        office.wait(11s);
        QCOMPARE(office.stateOf("q", Seq(1)), JobState::Waiting);
        QVERIFY(office.settle("q", first, SettleAction::Done).results.at(0).lost.empty());
        QCOMPARE(office.job("q", 1).status, messaging::JobStatus::Done);
        QVERIFY(office.settle("q", second, SettleAction::Done).results.at(0).lost.empty()); // it is done
        QVERIFY(!office.settle("q", second, SettleAction::Retry).results.at(0).lost.empty());
    }

    void resultsAndWhatFollowsFromThemAreOne()
    {
        Office office;
        office.send("q");
        const Lease slow = office.take("q").at(0).lease;
        office.wait(11s);
        office.wait(1s);
        const Lease quick = office.take("q").at(0).lease;
        const auto refused = office.settle("q", slow, SettleAction::Done, {"from-slow"});
        QVERIFY(refused.sent.empty() && !refused.results.at(0).lost.empty());
        QCOMPARE(office.settle("q", quick, SettleAction::Done, {"from-quick"}).sent.size(), std::size_t(1));
        // The answer was lost, and the request comes again.
        const auto again = office.settle("q", quick, SettleAction::Done, {"from-quick"});
        QVERIFY(again.results.at(0).lost.empty() && again.sent.at(0).duplicate);
        QCOMPARE(again.sent.at(0).seq, Seq(2));
        QVERIFY(office.settle("q", slow, SettleAction::Done, {"from-slow"}).sent.empty());
        QCOMPARE(office.state().machine().applied().lastSeq, Seq(2));
    }

    void aLeaseThatStandsTwiceSendsNothing()
    {
        Office office;
        office.send("q");
        const JobResult done{office.take("q").at(0).lease, SettleAction::Done, {}, {}};
        SettleJobs request{"q", {done, done}, {}, {}};
        Draft& output = request.send.emplace_back();
        output.msgId = "output";
        output.recipient = "next";
        output.payload = "1";
        const auto refused = office.ask<SettledJobs>(request).value_or(SettledJobs());
        QVERIFY(refused.sent.empty() && !refused.results.at(1).lost.empty());
        QCOMPARE(office.state().machine().applied().lastSeq, Seq(1));
        // The job is still leased. Without `send`, the first of the two results counts.
        request.send.clear();
        const auto partial = office.ask<SettledJobs>(request).value_or(SettledJobs());
        QVERIFY(partial.results.at(0).lost.empty() && !partial.results.at(1).lost.empty());
    }

    void aResultMayAskForTheNextMessages()
    {
        Office office;
        for (const char* key : {"k", "k", ""})
            office.send("q", key);
        SettleJobs request{"q", {{office.take("q").at(0).lease, SettleAction::Done, {}, {}}}, {}, TakeJobs()};
        request.take->queue = "q";
        request.take->max = 5;
        const LogIndex before = office.state().machine().applied().index;
        QCOMPARE(seqs(office.ask<SettledJobs>(request)->taken.messages),
                 Seqs{3}); // seq 2 waited for this entry
        QCOMPARE(office.state().machine().applied().index, before.next());
    }

    void theSameRequestGetsTheSameLeases()
    {
        Office office;
        for (int i = 0; i < 3; ++i)
            office.send("q");
        const auto first = office.take("q", 2, "r1");
        office.anotherLeads();
        const auto again = office.take("q", 2, "r1");
        QCOMPARE(seqs(again), (Seqs{1, 2}));
        QVERIFY(again[1].lease == first[1].lease && again[1].attempt == 1);
        QCOMPARE(seqs(office.take("q", 2, "r2")), Seqs{3});
    }

    void whoWaitsHearsOfNews()
    {
        Office office;
        QVERIFY(office.take("q").empty());
        office.send("other");
        QVERIFY(office.news.empty());
        office.send("q");
        QCOMPARE(office.news, std::vector<std::string>{"q"});
        office.send("q");
        QVERIFY(office.news.empty()); // once
    }

    void aPurgedQueueIsEmptyAndARemovedOneGoesOnFromThere()
    {
        Office office;
        for (int i = 0; i < 4; ++i)
            office.send("q", "k");
        (void)office.take("q");
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::All})->jobs, std::uint64_t(4));
        QVERIFY(office.take("q").empty());
        office.send("q", "k");
        QCOMPARE(seqs(office.take("q")), Seqs{5});
        (void)office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Queue});
        QVERIFY(office.ledger().all().empty());
        office.send("q", "k");
        QCOMPARE(seqs(office.take("q")), Seqs{6});
    }

    void whatIsRemovedGoesToNobodyThoughItWasReadAhead()
    {
        Office office;
        for (const char* key : {"", "", "k", "k", ""})
            office.send("q", key);
        QCOMPARE(seqs(office.take("q")), Seqs{1});
        office.commit({}, {messaging::Removal{{{Seq(2), 2}}}});
        QCOMPARE(seqs(office.take("q", 5)), (Seqs{4, 5}));
    }

    void whatRetentionHasRemovedHoldsUpNobody()
    {
        Office office;
        for (const char* key : {"", "k", "k", "k"})
            office.send("q", key);
        QCOMPARE(seqs(office.take("q")), Seqs{1});
        const std::vector<messaging::SeqRange> going{{Seq(2), 2}};
        QVERIFY(office.state().dispatcher().announceRemoval(going));
        QVERIFY(office.take("q").empty());
        office.commit({}, {messaging::Removal{going}});
        QCOMPARE(office.news, std::vector<std::string>{"q"});
        QCOMPARE(seqs(office.take("q")), Seqs{4});
    }

    void whatIsDeletedBeforeRetentionHoldsUpNobody()
    {
        Office office;
        for (const char* key : {"", "k", "k", "k"})
            office.send("q", key);
        QCOMPARE(seqs(office.take("q")), Seqs{1});
        QVERIFY(office.state().dispatcher().announceRemoval({{Seq(2), 2}}));
        office.commit({}, {messaging::Removal{{{Seq(3), 1}}}});
        QVERIFY(office.take("q").empty());
        office.commit({}, {messaging::Removal{{{Seq(2), 2}}}});
        QCOMPARE(seqs(office.take("q")), Seqs{4});
        QVERIFY(office.take("q").empty());
        office.news.clear();
        QVERIFY(office.state().dispatcher().announceRemoval({}));
        office.send("other");
        QCOMPARE(office.news, std::vector<std::string>()); // no removal was in progress any more
    }

    void retentionSparesWhatIsNotSettled()
    {
        Office office;
        messaging::RetentionRule rule;
        rule.limits.messages = 1;
        office.commit({}, {rule});
        for (int i = 0; i < 6; ++i)
            office.send("q");
        const auto taken = office.take("q", 3);
        office.done("q", {taken[0], taken[2]});
        const auto removals = office.state().removals(office.stamp());
        QVERIFY(removals.ok());
        std::vector<messaging::SeqRange> expected{{Seq(1), 1}, {Seq(3), 1}};
        QVERIFY(removals->found.ranges == expected);
        office.commit({}, {messaging::Removal{removals->found.ranges}});
        QVERIFY(office.state().removals(office.stamp())->found.ranges.empty());
        office.done("q", {taken[1]});
        for (int i = 0; i < 2 && office.state().removals(office.stamp())->found.ranges.empty(); ++i) {
        }
        expected = {{Seq(2), 1}};
        QVERIFY(office.state().removals(office.stamp())->found.ranges == expected);
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueDispatcher)
#include "tst_queue_dispatcher.moc"

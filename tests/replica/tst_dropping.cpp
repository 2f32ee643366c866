// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the leader drops a done job and forgets an id: not early, not by an old rule, and at any leader.
#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/messaging/Command.h"
#include "core/messaging/compat/CommandVersions.h"
#include "core/replica/State.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica::dropping {

using namespace std::chrono_literals;
using namespace messaging;
using Ranges = std::vector<SeqRange>;

Ranges only(std::initializer_list<std::uint64_t> numbers)
{
    return rangesOf(std::vector<Seq>(numbers.begin(), numbers.end()));
}

struct Leader
{
    testing::MemoryStore store;
    testing::MemoryReader reader{store};
    std::optional<State> state;
    UnixTime now{500'000h};

    Leader() { elect(); }
    /// Another node, which has only the state.
    void elect() { QVERIFY(state.emplace(store, reader).load().ok()); }

    void commit(const std::vector<Message>& messages, const std::vector<Order>& orders)
    {
        const auto entry = std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), store.applied().index.next(), raft::EntryKind::Command,
                        encodeBatch(messages, now, orders, stampedVersion, now)});
        QVERIFY(state->apply({&entry, 1}).ok());
    }
    void send(const std::string& recipient, int count = 1)
    {
        for (; count > 0; --count)
            commit({{{},
                     "m" + std::to_string(store.applied().lastSeq.value + 1),
                     "s",
                     recipient,
                     "1",
                     now,
                     now,
                     {}}},
                   {});
    }
    void order(Order order) { commit({}, {std::move(order)}); }
    void forgetAfter(std::optional<std::string> recipient, std::optional<Duration> after)
    {
        order(RetentionRule{std::move(recipient), {.forgetIdsAfter = after}});
    }
    void keepDone(std::optional<Duration> keep) { order(SetQueue{"q", QueueRule{.keepDone = keep}}); }
    void settle(std::uint64_t seq) { order(JobChange{"q", {}, false, {Seq(seq)}, {}, {}}); }

    /// Waits, and carries out all that is found then.
    RetentionScan::Found after(Duration time)
    {
        now += time;
        RetentionScan::Found all;
        for (int search = 0; search < 4; ++search) {
            const RetentionScan::Found found = state->removals(now).value().found;
            std::vector<Order> orders = removalsOf(found.ranges);
            orders.emplace_back(Forgetting{found.forgotten});
            commit({}, orders);
            all.ranges.insert(all.ranges.end(), found.ranges.begin(), found.ranges.end());
            all.forgotten.insert(all.forgotten.end(), found.forgotten.begin(), found.forgotten.end());
        }
        return all;
    }
};

class TestDropping : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anIdCountsFromItsRemovalAtAnyLeader()
    {
        Leader leader;
        leader.forgetAfter({}, 1h);
        leader.send("a", 3);
        QCOMPARE(leader.after(5h).forgotten, Ranges());
        leader.order(Removal{only({2})});
        QCOMPARE(leader.after(30min).forgotten, Ranges());
        leader.order(Removal{only({1})});
        leader.elect();
        QCOMPARE(leader.after(30min - 1s).forgotten, Ranges());
        QCOMPARE(leader.after(1min).forgotten, only({2}));
        QCOMPARE(leader.after(30min).forgotten, only({1}));
    }

    void idsThatWereRemovedBeforeTheFirstRuleCountFromIt()
    {
        Leader leader;
        leader.send("a", 2);
        leader.order(Removal{only({1, 2})});
        QCOMPARE(leader.after(100h).forgotten, Ranges());
        leader.forgetAfter("a", 1h);
        QCOMPARE(leader.after(59min).forgotten, Ranges());
        leader.forgetAfter("a", 1h);
        QCOMPARE(leader.after(2min).forgotten, only({1, 2}));
    }

    void theRuleOfARecipientGoesBeforeThatOfTheClusterAndTheNewestCounts()
    {
        Leader leader;
        leader.forgetAfter({}, 1min);
        for (const char* recipient : {"a", "payments", "b"})
            leader.send(recipient);
        QCOMPARE(leader.after(0s).forgotten, Ranges());
        leader.order(Removal{only({1, 2, 3})});
        leader.forgetAfter("payments", 24h);
        leader.forgetAfter("b", 0s);
        QCOMPARE(leader.after(0s).forgotten, only({3}));
        QCOMPARE(leader.after(1h).forgotten, only({1}));
        leader.forgetAfter({}, {});
        leader.forgetAfter("payments", {});
        QCOMPARE(leader.after(1000h).forgotten, Ranges());
    }

    void whatWasFoundAndLostIsFoundAgain()
    {
        Leader leader;
        leader.forgetAfter({}, 0s);
        leader.send("q", 2);
        leader.settle(1);
        leader.keepDone(0s);
        leader.settle(2);
        QCOMPARE(leader.state->removals(leader.now)->found.ranges, only({1, 2}));
        QCOMPARE(leader.after(0s).ranges, only({1, 2}));
        leader.send("a");
        leader.order(Removal{only({3})});
        leader.now += 2s;
        QVERIFY(isAmong(leader.state->removals(leader.now)->found.forgotten, Seq(3)));
        QVERIFY(isAmong(leader.after(0s).forgotten, Seq(3)));
    }

    void anAsynchronousLeaderForeseesThatAnIdIsForgotten()
    {
        Leader leader;
        leader.forgetAfter({}, 0s);
        leader.send("a");
        QCOMPARE(leader.after(0s).forgotten, Ranges());
        leader.order(Removal{only({1})});
        QCOMPARE(leader.state->removals(leader.now + 2s)->found.forgotten, only({1}));
        QCOMPARE(leader.state->admit({hashMessageId("m1")})->front().seq, Seq(2));
        leader.state->dropAdmissions();
        leader.state->dropForgetting();
        QCOMPARE(leader.state->admit({hashMessageId("m1")})->front().seq, Seq(1));
    }

    void aSnapshotHoldsNoForgettingUp()
    {
        Leader leader;
        leader.forgetAfter({}, 0s);
        leader.send("a", 3);
        leader.order(Removal{only({1})});
        QVERIFY(leader.state->chunk(0, 1, {}).ok());
        QCOMPARE(leader.after(1s).forgotten, only({1}));
        QCOMPARE(leader.state->chunk(1, SIZE_MAX, {})->forgotten, only({1}));
    }

    void aJobCountsFromItsSettlementAtAnyLeader()
    {
        Leader leader;
        leader.keepDone(1h);
        leader.send("q", 4);
        leader.order(
            JobChange{"q", {}, false, {}, {{.seq = Seq(4), .state = JobState::Dead, .note = {}}}, {}});
        QCOMPARE(leader.after(5h).ranges, Ranges());
        leader.settle(3);
        QCOMPARE(leader.after(30min).ranges, Ranges());
        leader.order(
            JobChange{"q", {}, false, {}, {{.seq = Seq(1), .state = JobState::Cancelled, .note = {}}}, {}});
        leader.elect();
        QCOMPARE(leader.after(30min - 1s).ranges, Ranges());
        QCOMPARE(leader.after(1s).ranges, only({3}));
        QCOMPARE(leader.after(30min).ranges, only({1}));
        QCOMPARE(leader.after(1000h).ranges, Ranges());
        const queues::JobLedger& ledger = leader.state->machine().queues().ledger();
        QVERIFY(!ledger.doneTimes().next(ledger.find("q")->number, {}));
        QCOMPARE(ledger.find("q")->totals, (queues::JobTotals{.done = 1, .dead = 1, .dropped = 1}));
    }

    void jobsThatWereDoneBeforeOrPurgedCountFromTheirArrival()
    {
        Leader leader;
        leader.send("q", 2);
        leader.settle(2);
        leader.now += 50min;
        leader.send("q");
        leader.keepDone(1h);
        QCOMPARE(leader.after(9min).ranges, Ranges());
        QCOMPARE(leader.after(1min).ranges, only({2}));
        leader.order(JobChange{"q", Seq(3), true, {}, {}, {}});
        QCOMPARE(leader.after(0s).ranges, only({1}));
        QCOMPARE(leader.after(50min).ranges, only({3}));
    }

    void openJobsStayBesideOneThatWasDoneBeforeTheSetting()
    {
        Leader leader;
        leader.send("q", 3);
        leader.order(
            JobChange{"q", {}, false, {}, {{.seq = Seq(2), .state = JobState::Dead, .note = {}}}, {}});
        leader.settle(3);
        leader.keepDone(0s);
        QCOMPARE(leader.after(1h).ranges, only({3}));
    }

    void removalKeepsUpWithAFastSender_data()
    {
        QTest::addColumn<bool>("named");
        QTest::newRow("rule of the cluster") << false;
        QTest::newRow("rule of a recipient") << true;
    }

    void removalKeepsUpWithAFastSender()
    {
        QFETCH(const bool, named);
        Leader leader;
        leader.order(
            RetentionRule{named ? std::optional<std::string>("r") : std::nullopt, {.messages = 100}});
        for (int search = 0, id = 0; search < 3; ++search) {
            std::vector<Message> messages;
            while (messages.size() < 3 * removalsMax)
                messages.push_back({{}, std::to_string(++id), "s", "r", "1", leader.now, leader.now, {}});
            leader.commit(messages, {});
            leader.commit({}, removalsOf(leader.state->removals(leader.now).value().found.ranges));
            QCOMPARE(leader.store.applied().kept.messages, std::uint64_t{100});
        }
    }

    void aNeededBridgeHoldsDoneJobsAndSoDoesAClearedSetting()
    {
        Leader leader;
        leader.keepDone(0s);
        leader.send("q", 3);
        leader.order(SetBridge{"b", Bridge{.engine = "e", .needed = true, .through = Seq(1), .trouble = {}}});
        leader.settle(1);
        leader.settle(2);
        QCOMPARE(leader.after(1s).ranges, only({1}));
        QVERIFY(!leader.state->removals(leader.now)->found.more);
        leader.order(SetBridge{"b", std::nullopt});
        leader.keepDone({});
        leader.settle(3);
        QCOMPARE(leader.after(1h).ranges, Ranges());
        leader.keepDone(0s);
        QCOMPARE(leader.after(0s).ranges, only({2, 3}));
    }
};

} // namespace dsmsg::replica::dropping

DSMSG_SUITE(dsmsg::replica::dropping::TestDropping)
#include "tst_dropping.moc"

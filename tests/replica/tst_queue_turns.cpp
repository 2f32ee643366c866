// SPDX-License-Identifier: GPL-3.0-or-later
//
// A turn of the queue dispatcher may begin while the previous turn is still in the log. The result is the
// same as if they ran one after the other.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;

class TestQueueTurns : public QObject
{
    Q_OBJECT

private:
    /// A turn whose commands are not applied yet.
    QueueDispatcher::Turn decide(Office& office, const std::vector<QueueRequest>& requests,
                                 LogIndex before = {})
    {
        return office.state().dispatcher().serve(requests, office.time(), before).value();
    }
    static QueueRequest take(std::uint32_t max, const std::string& id = {})
    {
        TakeJobs request;
        request.queue = "q";
        request.max = max;
        request.takeId = id;
        return request;
    }
    static Seqs takenIn(const QueueDispatcher::Turn& turn)
    {
        const auto* taken = std::get_if<TakenJobs>(&turn.replies.at(0).answer);
        return taken != nullptr ? seqs(taken->messages) : Seqs();
    }

private Q_SLOTS:
    void nobodyGetsWhatSomebodyElseIsBeingGiven()
    {
        Office office;
        for (const char* key : {"", "x", "x", "", "y", ""})
            office.send("q", key);
        const LogIndex next = office.state().machine().applied().index.next();
        const auto first = decide(office, {take(2)});
        const auto second = decide(office, {take(2)}, next);
        QCOMPARE(takenIn(first), (Seqs{1, 2}));
        QCOMPARE(takenIn(second), (Seqs{4, 5})); // 3 waits for 2
        office.commit({}, first.orders);
        office.commit({}, second.orders);

        std::set<std::uint64_t> leases;
        for (const HeldLease& held : office.summary("q").leases)
            leases.insert(held.job.lease);
        QCOMPARE(leases, (std::set<std::uint64_t>{1, 2, 3, 4}));
        office.anotherLeads(); // the new leader knows only the applied entries
        QCOMPARE(seqs(office.take("q", 9)), Seqs{6});
    }

    /// The queue's position passes the second message of the key while the first one is being handed out.
    void whatWaitsBehindAKeyIsNotForgotten()
    {
        Office office;
        for (const char* key : {"x", "x", "", "x", ""})
            office.send("q", key);
        const LogIndex next = office.state().machine().applied().index.next();
        const auto first = decide(office, {take(1)});
        const auto second = decide(office, {take(2)}, next);
        QCOMPARE(takenIn(first), Seqs{1});
        QCOMPARE(takenIn(second), (Seqs{3, 5}));
        office.commit({}, first.orders);
        office.commit({}, second.orders);
        office.anotherLeads();
        office.settle("q", {Seq(1), 1}, SettleAction::Done);
        const auto next2 = office.take("q", 9);
        QCOMPARE(seqs(next2), Seqs{2});
        office.done("q", next2);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{4});
    }

    void whatIsBeingDecidedCanWait()
    {
        Office office;
        office.send("q");
        office.send("q");
        const auto held = office.take("q");
        const LogIndex next = office.state().machine().applied().index.next();
        const SettleJobs done{"q", {{held[0].lease, SettleAction::Done, {}, {}}}, {}, {}};
        const auto first = decide(office, {done, take(1, "again")});
        using When = QueueDispatcher::Reply::When;
        for (const QueueRequest& request :
             std::vector<QueueRequest>{done, take(1, "again"), ReviveJobs{"q", {}}, PurgeQueue{"q"},
                                       Office::setting("q", {.lease = 5s})}) {
            const auto second = decide(office, {request}, next);
            QCOMPARE(second.replies[0].when, When::NextTurn);
            QVERIFY(second.orders.empty());
        }
        office.commit({}, first.orders);
        QCOMPARE(decide(office, {done}, next).replies[0].when, When::Now);
    }

    void limitsCountTheTurnThatIsNotApplied()
    {
        for (const ChangeQueue& limit :
             {Office::setting("q", {.concurrency = 3}), Office::setting("q", {.rate = 3})}) {
            Office office;
            QVERIFY(office.ask<messaging::QueueRule>(limit));
            office.sendMany("q", 9);
            const LogIndex next = office.state().machine().applied().index.next();
            QCOMPARE(takenIn(decide(office, {take(2)})), (Seqs{1, 2}));
            QCOMPARE(takenIn(decide(office, {take(2)}, next)), Seqs{3});
        }
    }

    /// Retention removes nothing that a turn is handing out.
    void retentionWaitsForBothTurns()
    {
        Office office;
        for (int i = 0; i < 3; ++i)
            office.send("q");
        const LogIndex next = office.state().machine().applied().index.next();
        const auto first = decide(office, {take(1)});
        const auto second = decide(office, {take(1)}, next);
        const auto mayGo = [&](std::uint64_t seq) {
            return office.state().dispatcher().mayGo({messaging::SeqRange{Seq(seq), 1}});
        };
        QVERIFY(!mayGo(1) && !mayGo(2) && mayGo(3));
        office.commit({}, first.orders);
        QVERIFY(mayGo(1) && !mayGo(2)); // the queue state covers 1 now
        office.commit({}, second.orders);
        QVERIFY(mayGo(2));
    }

    void aRefusedTurnLeavesTheTurnBeforeItGuarded()
    {
        Office office;
        office.sendMany("q", 2);
        const LogIndex next = office.state().machine().applied().index.next();
        QCOMPARE(takenIn(decide(office, {take(1)})), Seqs{1});
        QCOMPARE(takenIn(decide(office, {take(1)}, next)), Seqs{2});
        QueueDispatcher& dispatcher = office.state().dispatcher();
        dispatcher.takeBackTurn();
        QVERIFY(!dispatcher.mayGo({messaging::SeqRange{Seq(1), 1}}));
        QVERIFY(dispatcher.mayGo({messaging::SeqRange{Seq(2), 1}}));
    }

    void aRefusedTurnLeavesARemovalGuarded()
    {
        Office office;
        office.sendMany("q", 2);
        QueueDispatcher& dispatcher = office.state().dispatcher();
        QVERIFY(dispatcher.mayGo({messaging::SeqRange{Seq(1), 1}}));
        QCOMPARE(takenIn(decide(office, {take(1)})), Seqs{2});
        dispatcher.takeBackTurn();
        QCOMPARE(takenIn(decide(office, {take(2)})), Seqs{2});
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueTurns)
#include "tst_queue_turns.moc"

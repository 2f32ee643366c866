// SPDX-License-Identifier: GPL-3.0-or-later
//
// A batch of the queue dispatcher may begin while the previous batch is still in the log. The result is the
// same as if they ran one after the other.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;

class TestQueueBatches : public QObject
{
    Q_OBJECT

private:
    /// A batch whose operations are not applied yet.
    DecidedBatch decide(Office& office, const std::vector<QueueRequest>& requests, LogIndex before = {})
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
    static Seqs takenIn(const DecidedBatch& decided)
    {
        const auto* taken = std::get_if<TakenJobs>(&decided.replies.at(0).answer);
        return taken != nullptr ? seqs(taken->messages) : Seqs();
    }
    static Seqs takenAlong(Office& office, const SettleJobs& settle)
    {
        return seqs(office.ask<SettledJobs>(settle).value_or(SettledJobs()).taken.messages);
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
        office.commit({}, first.operations);
        office.commit({}, second.operations);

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
        office.commit({}, first.operations);
        office.commit({}, second.operations);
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
        for (const QueueRequest& request :
             std::vector<QueueRequest>{done, take(1, "again"), ReviveJobs{"q", {}}, PurgeQueue{"q"},
                                       Office::setting("q", {.lease = 5s})}) {
            const auto second = decide(office, {request}, next);
            QCOMPARE(second.replies[0].when, When::NextBatch);
            QVERIFY(second.operations.empty());
        }
        office.commit({}, first.operations);
        QCOMPARE(decide(office, {done}, next).replies[0].when, When::Now);
    }

    void aRepeatedSettlementGetsTheLeasesOfItsTake()
    {
        for (const SettleAction action : {SettleAction::Done, SettleAction::Extend}) {
            Office office;
            office.sendMany("q", 4);
            const SettleJobs settle{"q",
                                    {{office.take("q").at(0).lease, action, {}, {}}},
                                    {},
                                    std::get<TakeJobs>(take(1, "again"))};
            QCOMPARE(takenAlong(office, settle), Seqs{2});
            const LogIndex next = office.state().machine().applied().index.next();
            const auto other = decide(office, {take(1)});
            const auto repeat = decide(office, {settle}, next);
            QCOMPARE(repeat.replies[0].when, When::NextBatch);
            QVERIFY(repeat.operations.empty());
            office.commit({}, other.operations);
            QCOMPARE(takenAlong(office, settle), Seqs{2});
        }
    }

    void aRepeatedSettlementWaitsUntilTheIndexIsRead()
    {
        Office office(tiny());
        office.sendMany("q", 100);
        for (int leased = 0; leased < 50; ++leased)
            office.take("q");
        const SettleJobs settle{"q",
                                {{office.take("q").at(0).lease, SettleAction::Done, {}, {}}},
                                {},
                                std::get<TakeJobs>(take(1, "again"))};
        const Seqs first = takenAlong(office, settle);
        QCOMPARE(first.size(), std::size_t(1));
        office.restore();
        QCOMPARE(takenAlong(office, settle), first);
    }

    void limitsCountTheBatchThatIsNotApplied()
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

    /// Retention removes nothing that a batch is handing out.
    void retentionWaitsForBothBatches()
    {
        Office office;
        for (int i = 0; i < 3; ++i)
            office.send("q");
        const LogIndex next = office.state().machine().applied().index.next();
        const auto first = decide(office, {take(1)});
        const auto second = decide(office, {take(1)}, next);
        const auto announceRemoval = [&](std::uint64_t seq) {
            return office.state().dispatcher().announceRemoval({messaging::SeqRange{Seq(seq), 1}});
        };
        QVERIFY(!announceRemoval(1) && !announceRemoval(2) && announceRemoval(3));
        office.commit({}, first.operations);
        QVERIFY(announceRemoval(1) && !announceRemoval(2)); // the queue state covers 1 now
        office.commit({}, second.operations);
        QVERIFY(announceRemoval(2));
    }

    void aRefusedBatchLeavesTheBatchBeforeItGuarded()
    {
        Office office;
        office.sendMany("q", 2);
        const LogIndex next = office.state().machine().applied().index.next();
        QCOMPARE(takenIn(decide(office, {take(1)})), Seqs{1});
        QCOMPARE(takenIn(decide(office, {take(1)}, next)), Seqs{2});
        QueueDispatcher& dispatcher = office.state().dispatcher();
        dispatcher.takeBackBatch();
        QVERIFY(!dispatcher.announceRemoval({messaging::SeqRange{Seq(1), 1}}));
        QVERIFY(dispatcher.announceRemoval({messaging::SeqRange{Seq(2), 1}}));
    }

    void aRefusedBatchLeavesARemovalGuarded()
    {
        Office office;
        office.sendMany("q", 2);
        QueueDispatcher& dispatcher = office.state().dispatcher();
        QVERIFY(dispatcher.announceRemoval({messaging::SeqRange{Seq(1), 1}}));
        QCOMPARE(takenIn(decide(office, {take(1)})), Seqs{2});
        dispatcher.takeBackBatch();
        QCOMPARE(takenIn(decide(office, {take(2)})), Seqs{2});
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueBatches)
#include "tst_queue_batches.moc"

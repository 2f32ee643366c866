// SPDX-License-Identifier: GPL-3.0-or-later
//
// Situations of a whole replica that few seeds of the simulator reach.
#include "tests/replica/LoneLeader.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica::testing {

class TestLoneLeader : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The worker may have extended its lease at another leader in between.
    void aLeaderOfALaterTermRestartsTheLeases()
    {
        LoneLeader node;
        node.sendJob();
        node.work();
        QCOMPARE(node.take(1), Seqs{1});
        node.wait(20s);
        node.replica().received(ServerId(2), raft::Heartbeat{Term(5), {}, 0});
        node.wait(20s);
        QVERIFY(node.replica().core().term() > Term(5));
        QCOMPARE(node.take(1), Seqs{});
        node.wait(20s);
        QCOMPARE(node.take(1), Seqs{1});
    }

    void anOfferOvertakesNoStoredJob()
    {
        LoneLeader node;
        node.sendJob();
        node.work();
        QCOMPARE(node.take(1), Seqs{1}); // offers begin after the first lease
        TakeJobs request;
        request.queue = "q";
        request.wait = 30s;
        Seqs taken;
        node.replica().handle(request, [&](const TakeJobs::Answer& answer) {
            taken = seqs(std::get<TakenJobs>(answer).messages);
        });
        node.wait(1s);
        for (const char* key : {"a job with a key is not offered", ""}) {
            node.sendJob("{}", key);
            node.clock().advance(50ms); // each gets its own entry, and none is applied yet
            node.replica().timePassed();
            node.replica().endTurn();
        }
        node.wait(1s);
        QCOMPARE(taken, Seqs{2});
    }

    void aFullDiskShrinksTheLog()
    {
        LoneLeader node;
        for (int sent = 0; sent < 24; ++sent) {
            node.sendJob('"' + std::string(500'000, 'x') + '"');
            node.wait(100ms);
        }
        const auto firstEntry = [&] { return node.replica().core().status(node.clock().now()).first; };
        QCOMPARE(firstEntry(), LogIndex(1));
        for (int checks = 0; checks < 2; ++checks) { // the first one syncs the state
            node.replica().spaceIs({.disk = Settings().diskReserveBytes / 2});
            node.work();
        }
        QVERIFY(firstEntry() > LogIndex(1));
    }

    void aShortLogShrinksAlthoughTheDurableStateLagsFurther()
    {
        Settings settings;
        settings.logKept.messages = 2;
        LoneLeader node(settings);
        const auto sendTen = [&] {
            for (int sent = 0; sent < 10; ++sent) {
                node.sendJob();
                node.wait(100ms);
            }
        };
        sendTen();
        const LogIndex durable = node.replica().applied().index;
        sendTen();
        node.setDurable(durable);
        sendTen();
        QCOMPARE(node.replica().core().status(node.clock().now()).first, durable.next());
    }

    void aMessageFromAClockThatWasAheadIsDelivered()
    {
        LoneLeader node;
        node.clock().setAhead(24h);
        node.wait(20s);
        node.sendJob();
        node.work();
        node.clock().setAhead({});
        QVERIFY(!node.replica().applied().delivery.last);
        node.wait(30s);
        QCOMPARE(node.replica().applied().delivery.last.value, 1U);
    }
};

} // namespace dsmsg::replica::testing

DSMSG_SUITE(dsmsg::replica::testing::TestLoneLeader)
#include "tst_lone_leader.moc"

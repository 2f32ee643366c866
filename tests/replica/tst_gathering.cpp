// SPDX-License-Identifier: GPL-3.0-or-later
//
// When a follower applies what is committed: at once, except in steady traffic on a node that no client uses.
#include <QTest>

#include "tests/replica/QuietPorts.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace std::chrono_literals;

namespace {

/// Its disk and its state take no time.
class Applier final : private testing::QuietPorts
{
public:
    Applier()
        : replica(testing::withoutElections(),
                  {ServerId(1),
                   "n1",
                   testing::urlOf(1),
                   {testing::urlOf(1), testing::urlOf(2), testing::urlOf(3)}},
                  {testing::threeMembers(), stateAt(1), 0, {}}, clock_, 7, ports())
    {
    }
    /// The leader sends entries that are committed already.
    void commit(std::uint64_t count = 1)
    {
        raft::AppendEntries append{Term(1), LogIndex(committed_), Term(1), LogIndex(committed_ + count), {}};
        for (; count > 0; --count)
            append.entries.push_back(std::make_shared<const raft::Entry>(
                raft::Entry{Term(1), LogIndex(++committed_), raft::EntryKind::Command, "x"}));
        replica.received(ServerId(2), append);
        replica.endTurn();
        replica.persisted(written_);
        turn();
    }
    /// As a host does it: the replica is woken only at its deadline.
    void wait(Milliseconds time)
    {
        for (; time > 0ms; --time) {
            clock_.advance(1ms);
            if (replica.deadline() > clock_.now())
                continue;
            replica.timePassed();
            turn();
        }
    }
    /// The turn that this begins stays open.
    Instant wakeAtDeadline()
    {
        clock_.advance(replica.deadline() - clock_.now());
        replica.timePassed();
        return clock_.now();
    }
    /// An entry each millisecond. Returns how many transactions applied them.
    int traffic(Milliseconds time)
    {
        const int before = transactions_;
        for (; time > 0ms; --time) {
            wait(1ms);
            commit();
        }
        return transactions_ - before;
    }
    /// Goes on until an entry is held back.
    bool gather()
    {
        traffic(200ms);
        if (waiting() == 0)
            commit();
        return waiting() > 0;
    }
    void turn()
    {
        replica.endTurn();
        replica.applied(stateAt(applied_));
        replica.endTurn();
    }
    std::uint64_t waiting() const { return committed_ - applied_; }

    Replica replica;

private:
    static StateReport stateAt(std::uint64_t index)
    {
        StateReport report;
        report.state.index = LogIndex(index);
        report.state.term = Term(1);
        return report;
    }
    void write(std::vector<raft::Write> writes) override { written_ = writes.back().id; }
    void apply(std::vector<raft::EntryPtr> entries) override
    {
        applied_ = entries.back()->index.value;
        ++transactions_;
    }

    WriteId written_;
    std::uint64_t committed_ = 1;
    std::uint64_t applied_ = 1;
    int transactions_ = 0;
};

} // namespace

class TestGathering : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aBurstIsAppliedAtOnce()
    {
        Applier follower;
        QCOMPARE(follower.traffic(90ms), 90);
        follower.wait(30ms);
        QCOMPARE(follower.traffic(90ms), 90);
    }

    void steadyTrafficSharesTransactions()
    {
        Applier follower;
        follower.traffic(200ms);
        QCOMPARE(follower.traffic(100ms), 20);
    }

    void theLastEntryWaitsFiveMillisecondsAtMost()
    {
        Applier follower;
        QVERIFY(follower.gather());
        follower.wait(5ms);
        QCOMPARE(follower.waiting(), 0U);
    }

    void aFollowerThatWasWokenHasNoDeadlineInThePast()
    {
        Applier follower;
        follower.commit();
        // Otherwise the follower's next query about the tokens would be the first deadline.
        follower.replica.passed(ServerId(2),
                                encode(TokensTold{LogIndex(1), messaging::Access().fingerprint()}));
        QVERIFY(follower.gather());
        const Instant woken = follower.wakeAtDeadline();
        QVERIFY(follower.replica.deadline() > woken);
        follower.turn();
        QCOMPARE(follower.waiting(), 0U);
    }

    void aBacklogDoesNotWait()
    {
        Applier follower;
        QVERIFY(follower.gather());
        follower.commit(32);
        QCOMPARE(follower.waiting(), 0U);
    }

    void aClientEndsTheGathering_data()
    {
        QTest::addColumn<QString>("does");
        for (const char* does : {"reads", "waits for a seq", "sends"})
            QTest::newRow(does) << QString::fromLatin1(does);
    }
    void aClientEndsTheGathering()
    {
        QFETCH(QString, does);
        Applier follower;
        QVERIFY(follower.gather());
        if (does == u"reads")
            follower.replica.stateRead();
        else if (does == u"sends")
            follower.replica.submit({Submission()});
        else
            follower.replica.handle(ReadBarrier(), [](const auto&) {});
        follower.turn();
        QCOMPARE(follower.waiting(), 0U);
        QCOMPARE(follower.traffic(9s), 9000);
        follower.traffic(2s);
        QCOMPARE(follower.traffic(100ms), 20);
    }

    void nothingIsLeftWhenTheNodeStops()
    {
        Applier follower;
        QVERIFY(follower.gather());
        follower.replica.shutDown();
        QCOMPARE(follower.waiting(), 0U);
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestGathering)
#include "tst_gathering.moc"

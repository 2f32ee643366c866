// SPDX-License-Identifier: GPL-3.0-or-later
//
// Work on the state that takes many steps: a snapshot while messages are removed, and a removal in slices.
#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/base/Random.h"
#include "core/messaging/Command.h"
#include "core/messaging/compat/CommandVersions.h"
#include "core/state/StateMachine.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/state/snapshots/SnapshotSource.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging::longWork {

using namespace std::chrono_literals;

constexpr UnixTime noon{500'000h};

struct Node
{
    explicit Node(const queues::QueueLimits& chosen)
        : limits(chosen)
    {
        restart();
    }

    void restart()
    {
        source.reset();
        machine.emplace(store, limits);
        source.emplace(store, machine->recentRemovals());
    }
    raft::EntryPtr entryOf(const std::vector<Message>& messages, const std::vector<Order>& orders) const
    {
        return std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), store.applied().index.next(), raft::EntryKind::Command,
                        encodeBatch(messages, noon + 1h, orders, formatsOf(thisRelease).command, noon)});
    }
    void apply(const std::vector<Message>& messages, const std::vector<Order>& orders = {})
    {
        QVERIFY(machine->apply(std::vector{entryOf(messages, orders)}).ok());
    }
    void send(int count)
    {
        for (; count > 0; --count)
            apply({{{}, "m" + std::to_string(store.applied().lastSeq.value), "s", "r", "1", noon, noon, {}}});
    }

    const queues::QueueLimits limits;
    dsmsg::testing::MemoryStore store;
    std::optional<StateMachine> machine;
    std::optional<SnapshotSource> source;
};

class TestLongWork : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aSnapshotEndsWellBesideRemovals_data()
    {
        QTest::addColumn<quint64>("listed");
        QTest::addColumn<bool>("forgets");
        QTest::addColumn<int>("restartsAt");
        QTest::newRow("no list") << quint64(0) << false << -1;
        QTest::newRow("a short list, forgetting") << quint64(4) << true << -1;
        QTest::newRow("the sender restarts") << quint64(100'000) << false << 150;
        QTest::newRow("the sender restarts, forgetting") << quint64(100'000) << true << 150;
    }

    void aSnapshotEndsWellBesideRemovals()
    {
        QFETCH(const quint64, listed);
        QFETCH(const bool, forgets);
        QFETCH(const int, restartsAt);
        Random random(listed);
        Node sender({.pages = {}, .recentRemovals = listed});
        if (forgets)
            sender.apply({}, {RetentionRule{{}, {.forgetIdsAfter = 0s}}});
        sender.send(200);
        const auto any = [&] { return std::vector<SeqRange>{{Seq(1 + random.below(200)), 1}}; };
        dsmsg::testing::MemoryStore copy;
        SnapshotBuilder builder(copy);
        for (int pieces = 0; copy.applied() != sender.store.applied(); ++pieces) {
            QCOMPARE_LT(pieces, 400);
            sender.apply({}, {Removal{any()}, Forgetting{any()}});
            if (pieces == restartsAt)
                sender.restart();
            if (random.chance(1, 5)) // this piece is lost
                QVERIFY(sender.source->read(builder.position(), 2).ok());
            const auto added =
                builder.add(*decodeChunk(encodeChunk(*sender.source->read(builder.position(), 2))));
            QVERIFY2(added.ok(), added ? "" : added.error().text.c_str());
        }
        QCOMPARE(copy.messages({}, 1000), sender.store.messages({}, 1000));
    }

    void anEarlierVersionGetsRemovalsInTheLastPiece()
    {
        Node sender({});
        sender.send(3);
        const SnapshotReader earlier{1, Release::V1_0};
        QVERIFY(sender.source->read(0, 1, earlier).ok());
        sender.apply({}, {Removal{{{Seq(1), 1}}}});
        sender.source.emplace(sender.store, sender.machine->recentRemovals());
        QVERIFY(!sender.source->read(1, 1, earlier)->namesRemovals());
        QCOMPARE(sender.source->read(2, 1, earlier)->removed, (std::vector<SeqRange>{{Seq(1), 1}}));
    }

    /// A stamp of 0 would let the receiver forget the id at once, as soon as it leads.
    void aRemovalBeforeForgettingBeganIsStampedWithItsBeginning()
    {
        Node sender({});
        sender.send(20);
        dsmsg::testing::MemoryStore copy;
        SnapshotBuilder builder(copy);
        QVERIFY(builder.add(sender.source->read(0, 100).value()).ok());
        sender.apply({}, {Removal{{{Seq(1), 1}}}});
        sender.apply({}, {Room{roomBytesMin}});
        for (int pieces = 0; pieces < 40 && copy.applied() != sender.store.applied(); ++pieces)
            QVERIFY(builder.add(sender.source->read(builder.position(), 1 << 20).value()).ok());
        QCOMPARE(copy.tombstones({Seq(1), 1}, 1 << 20)->tombstones.at(0).removedAt, noon);
    }

    void aPieceGrowsWithWhatArrives()
    {
        Node sender({});
        sender.send(50);
        const SnapshotReader follower{.id = 1, .keepsUp = true};
        const StateChunk first = *sender.source->read(0, 100, follower);
        sender.source->applied(500);
        QCOMPARE_GT(sender.source->read(first.nextPosition(), 100, follower)->segments.size(),
                    5 * first.segments.size());
    }

    void storedSamplesOpen()
    {
        StateChunk chunk;
        chunk.after = Seq(9);
        chunk.removed = {{Seq(2), 3}};
        chunk.forgetsSince = noon;
        chunk.forgotten = {{Seq(2), 1}};
        chunk.lastRemoval = noon + 1s;
        const std::string piece =
            QByteArray::fromHex(
                "830c1af1bf585f5828930980f680808202038080f40000801b00066517289880001b0006651728a7c240000080820201f4")
                .toStdString();
        QCOMPARE(QByteArray::fromStdString(encodeChunk(chunk)).toHex(),
                 QByteArray::fromStdString(piece).toHex());
        QCOMPARE(*decodeChunk(piece), chunk);

        const std::vector<Order> orders{SessionUpkeep{{7}, noon, 2h, true},
                                        SessionSteps{7, 1, {}, noon, false, 2h}};
        const std::string command =
            QByteArray::fromHex(
                "8612011b00066517289880008082820c8481071b00066517289880001b00000001ad274800f5820b8607011b0006651728988000f4801b00000001ad27480000")
                .toStdString();
        QCOMPARE(QByteArray::fromStdString(encodeBatch({}, noon, orders, 18)).toHex(),
                 QByteArray::fromStdString(command).toHex());
        QVERIFY(readBatch(command)->orders == orders);
    }

    void aRemovalInSlicesHasTheResultOfAWholeOne()
    {
        Node whole({});
        Node sliced({.pages = {}, .removalBytes = 10});
        whole.send(40);
        sliced.send(40);
        // The end of the ranges is removed already, so the last slice must be left to the entry.
        for (Node* node : {&whole, &sliced})
            node->apply({}, {Removal{{{Seq(30), 10}}}});
        const std::vector entry{whole.entryOf({}, {Removal{{{Seq(2), 10}}}, Removal{{{Seq(20), 20}}}})};
        const auto expected = whole.machine->apply(entry);

        int slices = 0;
        QVERIFY(sliced.machine->apply(entry, [&] { return ++slices <= 3; })->empty());
        const std::uint64_t kept = sliced.store.applied().kept.messages;
        QVERIFY(kept < 30 && kept > 10);
        Node restarted({.pages = {}, .removalBytes = 10});
        restarted.store = sliced.store;
        QCOMPARE(sliced.machine->apply(entry)->front().removed, expected->front().removed);
        QCOMPARE(sliced.store.applied(), whole.store.applied());
        QVERIFY(restarted.machine->apply(entry).ok());
        QCOMPARE(restarted.store.applied(), whole.store.applied());
    }

    /// The hash of an entry depends on whether the entry itself removes a message.
    void slicesOfAnySizeLeaveTheEntryAMessage()
    {
        for (const std::size_t bytes : {0U, 7U, 1000U}) {
            Node node({.pages = {}, .removalBytes = bytes});
            node.send(3);
            const std::vector entry{node.entryOf({}, {Removal{{{Seq(1), 3}}}})};
            std::uint64_t keptBeforeEntry = 0;
            const auto mayRemove = [&] {
                keptBeforeEntry = node.store.applied().kept.messages;
                return true;
            };
            QVERIFY(node.machine->apply(entry, mayRemove).ok());
            QCOMPARE_GT(keptBeforeEntry, 0U);
            QCOMPARE(node.store.applied().kept.messages, 0U);
        }
    }

    void aSessionThatLeftUnderAWrongClockCountsFromTheCorrection()
    {
        Node node({});
        steps::Connect connect;
        connect.client = "sensor";
        connect.expiry = 1h;
        const auto sessions = [&] { return node.machine->sessions().outlook().counts.sessions; };
        node.apply({}, {SessionSteps{7, 0, {}, noon + 720h}});
        node.apply({}, {SessionSteps{7, 1, {{1, connect}, {1, steps::Disconnect{}}}, noon + 720h}});
        node.apply({}, {SessionUpkeep{{}, noon, {}, true}});
        node.apply({}, {SessionUpkeep{{}, noon + 59min}});
        QCOMPARE(sessions(), 1U);
        node.apply({}, {SessionUpkeep{{}, noon + 61min}});
        QCOMPARE(sessions(), 0U);
    }

    void aSessionEndsOnlyByTimeThatHasCertainlyPassed()
    {
        Node node({});
        steps::Connect connect;
        connect.client = "sensor";
        connect.expiry = 1h;
        const auto sessions = [&] { return node.machine->sessions().outlook().counts.sessions; };
        node.apply({}, {SessionSteps{7, 0, {}, noon}});
        node.apply({}, {SessionSteps{7, 1, {{1, connect}, {1, steps::Disconnect{}}}, noon}});
        node.apply({}, {SessionUpkeep{{}, noon + 720h, 720h}});
        QCOMPARE(sessions(), 1U);
        node.apply({}, {SessionUpkeep{{}, noon + 1min, {}, true}});
        QCOMPARE(sessions(), 1U);
        node.apply({}, {SessionUpkeep{{}, noon + 61min}});
        QCOMPARE(sessions(), 0U);
    }
};

} // namespace dsmsg::messaging::longWork

DSMSG_SUITE(dsmsg::messaging::longWork::TestLongWork)
#include "tst_long_work.moc"

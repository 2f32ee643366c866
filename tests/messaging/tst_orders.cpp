// SPDX-License-Identifier: GPL-3.0-or-later
//
// Commands in the log: cursors of inboxes go back only when told so, removals leave what dedup and delivery
// need, rules are replaced, and a snapshot of all of it makes the same state.
#include <QTest>

#include "core/state/snapshots/RecentRemovals.h"
#include "core/state/snapshots/Snapshot.h"
#include "tests/messaging/OrderSubject.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::messaging;
using namespace dsmsg::messaging::testing;
using namespace std::chrono_literals;
using dsmsg::testing::MemoryStore;

class TestOrders : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void ordersSurviveTheirEncoding()
    {
        const std::vector<Order> orders{
            MoveCursor{"bob", Seq(7)},       RetentionRule{"bob", {1h, 5, 0}},
            SetCursor{"bob", Seq(3)},        SetCursor{"bob", std::nullopt},
            RetentionRule{std::nullopt, {}}, Removal{{{Seq(1), 2}, {Seq(5), 4000}}}};
        const std::string command = encodeBatch({}, start, orders);
        QVERIFY(splitBatch(command).ok());
        QVERIFY(readBatch(command)->orders == orders);
        QCOMPARE(watermarkOf(command), start);
    }

    void removalsOutOfBoundsAreRefused_data()
    {
        QTest::addColumn<Pairs>("ranges");
        QTest::newRow("too many") << Pairs{{1, removalsMax + 1}};
        QTest::newRow("too many together") << Pairs{{1, removalsMax}, {9999, 1}};
        QTest::newRow("none") << Pairs{{1, 0}};
        QTest::newRow("seq 0") << Pairs{{0, 1}};
        QTest::newRow("overlapping") << Pairs{{5, 3}, {7, 1}};
        QTest::newRow("beyond the last number") << Pairs{{UINT64_MAX, 2}};
    }
    void removalsOutOfBoundsAreRefused()
    {
        QFETCH(const Pairs, ranges);
        Removal removal;
        for (const auto& [first, count] : ranges)
            removal.ranges.push_back({Seq(first), count});
        QVERIFY(!splitBatch(encodeBatch({}, start, std::vector<Order>{removal})).ok());
    }

    void bridgesOutliveTheProcessAndHaveABound()
    {
        Subject node;
        Bridge bridge{"postgresql", false, true, Seq(), 5, 7, 11, 13, "it is down", UnixTime(Duration(17))};
        for (std::size_t i = 0; i < bridgesMax; ++i)
            QVERIFY(node.order(SetBridge{"b" + std::to_string(i), bridge}).orders.at(0).done);
        QCOMPARE(node.order(SetBridge{"more", bridge}).orders.at(0), (OrderOutcome{false, {}, true}));
        QVERIFY(node.order(SetBridge{"b7", std::nullopt}).orders.at(0).done);
        node.order(SetBridge{"b2", bridge});
        QCOMPARE(node.machine.bridges().all()->at("b2").moved, 2 * bridge.moved);
        StateMachine restarted(node.store);
        QVERIFY(restarted.load().ok());
        QCOMPARE(restarted.bridges().all()->size(), bridgesMax - 1);
        QCOMPARE(restarted.bridges().all()->at("b1"), bridge);
        QVERIFY(restarted.queues().ledger().all().empty());
    }

    /// A bridge that cannot reach the other side cannot count what lies there.
    void whatIsSetAsideIsCountedAsLastSeen()
    {
        Subject node;
        const auto countAfter = [&](std::uint64_t setAside, const char* trouble) {
            node.order(SetBridge{
                "b", Bridge{.engine = "nats", .through = {}, .trouble = trouble, .setAside = setAside}});
            StateMachine restarted(node.store);
            return restarted.load().ok() ? restarted.bridges().all()->at("b").setAside : 99;
        };
        QCOMPARE(countAfter(3, ""), 3);
        QCOMPARE(countAfter(0, "it is down"), 3);
        QCOMPARE(countAfter(2, ""), 2);
        QCOMPARE(countAfter(0, ""), 0);
    }

    void aLossStaysUntilItIsAccepted()
    {
        Subject node;
        const auto after = [&](const Bridge& report) {
            node.order(SetBridge{"b", report});
            StateMachine restarted(node.store);
            return restarted.load().ok() ? restarted.bridges().all()->at("b") : Bridge();
        };
        const Bridge calm{.engine = "nats", .through = Seq(4), .trouble = {}};
        Bridge losing = calm;
        losing.lost = 3;
        losing.loss = "removed";
        after(losing);
        after(losing);
        QCOMPARE(after(calm).lost, 6);
        QCOMPARE(after(calm).loss, "removed");
        QCOMPARE(after({.engine = {}, .through = {}, .trouble = {}, .acceptsLoss = true}), calm);
    }

    /// As the first version with bridges left it in state.db.
    void aStoredBridgeIsFound()
    {
        const std::vector<StatePart> parts{{QByteArray::fromHex("816161").toStdString(),
                                            QByteArray::fromHex("8a6165f5f50700010203617409").toStdString()}};
        BridgeRegistry book;
        QVERIFY(book.load(parts).ok());
        QCOMPARE(book.all()->at("a"),
                 (Bridge{"e", true, true, Seq(7), 0, 1, 2, 3, "t", UnixTime(Duration(9))}));
        QVERIFY(queues::LegacyQueues().load(parts).ok());
        QVERIFY(book.load({{parts[0].key, QByteArray::fromHex("8b6165f5f5070001020361740904").toStdString()}})
                    .ok());
        QCOMPARE(book.all()->at("a").setAside, 4);
    }

    void anAcknowledgementNeverGoesBack()
    {
        Subject node;
        node.apply({messageOf("1"), messageOf("2"), messageOf("3")});
        QCOMPARE(node.order(MoveCursor{"bob", Seq(2)}).orders.at(0), (OrderOutcome{true, Seq(2)}));
        QCOMPARE(node.order(MoveCursor{"bob", Seq(1)}).orders.at(0), (OrderOutcome{true, Seq(2)}));
        QCOMPARE(node.order(MoveCursor{"bob", Seq(4)}).orders.at(0), (OrderOutcome{false, Seq(2)}));
        QCOMPARE(*node.store.findCursor("bob"), std::optional(Seq(2)));
        QCOMPARE(*node.store.findCursor("eve"), std::optional<Seq>());
    }

    void aCursorIsSetAnywhereThereIs()
    {
        Subject node;
        node.apply({messageOf("1"), messageOf("2"), messageOf("3")});
        node.order(MoveCursor{"bob", Seq(2)});
        QCOMPARE(node.order(SetCursor{"bob", Seq(1)}).orders.at(0), (OrderOutcome{true, Seq(1)}));
        QCOMPARE(node.order(SetCursor{"bob", Seq(4)}).orders.at(0), (OrderOutcome{false, Seq(1)}));
        QCOMPARE(*node.store.findCursor("bob"), std::optional(Seq(1)));
        QCOMPARE(node.order(SetCursor{"eve", Seq(3)}).orders.at(0), (OrderOutcome{true, Seq(3)}));
        const Bits128 before = node.store.applied().hash;
        QCOMPARE(node.order(SetCursor{"bob", std::nullopt}).orders.at(0), (OrderOutcome{true, Seq()}));
        QCOMPARE(*node.store.findCursor("bob"), std::optional<Seq>());
        QVERIFY(node.store.applied().hash != before);
        QCOMPARE(node.order(SetCursor{"nobody", std::nullopt}).orders.at(0), (OrderOutcome{true, Seq()}));
    }

    void cursorsHaveABound()
    {
        Subject node;
        std::vector<Order> orders;
        for (std::size_t n = 0; n < cursorsMax; ++n)
            orders.push_back(MoveCursor{std::to_string(n), Seq()});
        node.apply({}, orders);
        QVERIFY(!node.order(MoveCursor{"one more", Seq()}).orders.at(0).done);
        QVERIFY(node.order(SetCursor{"one more", Seq()}).orders.at(0).full);
        QVERIFY(node.order(MoveCursor{"17", Seq()}).orders.at(0).done);
        node.order(SetCursor{"17", std::nullopt});
        QVERIFY(node.order(MoveCursor{"one more", Seq()}).orders.at(0).done);
    }

    void aRemovedMessageKeepsItsIdAndItsPlace()
    {
        Subject node;
        node.apply({messageOf("1"), messageOf("2"), messageOf("3")});
        const AppliedEntry removal = node.order(Removal{{{Seq(1), 2}}});
        QCOMPARE(removal.removed.size(), std::size_t(2));
        QCOMPARE(removal.removed.at(0).bytes, contentBytes(messageOf("1")));
        QCOMPARE(node.shown(), Seqs{3});
        QCOMPARE(node.store.applied().kept, (KeptMessages{Seq(3), 1, contentBytes(messageOf("3"))}));
        const AppliedEntry again = node.apply({messageOf("2"), messageOf("4")});
        QCOMPARE(again.messages.at(0).seq, Seq(2));
        QVERIFY(again.messages.at(0).duplicate);
        QCOMPARE(again.messages.at(1).seq, Seq(4));
        const auto left = node.store.message(Seq(2));
        QVERIFY(left->expired && left->message.payload.empty());
        QCOMPARE(left->message.receiveTs, start);
        QVERIFY(left->delivery);
    }

    void removingTwiceRemovesOnce()
    {
        Subject node;
        node.apply({messageOf("1"), messageOf("2")});
        node.order(Removal{{{Seq(1), 1}}});
        QCOMPARE(node.order(Removal{{{Seq(1), 2}}}).removed.size(), std::size_t(1));
        QCOMPARE(node.store.applied().kept, (KeptMessages{Seq(3), 0, 0}));
        QVERIFY(!node.order(Removal{{{Seq(2), 2}}}).orders.at(0).done);
    }

    void aSnapshotCarriesAllOfIt()
    {
        Subject node;
        Message brief = messageOf("3");
        brief.ttl = 1h;
        node.apply({messageOf("1"), messageOf("2"), messageOf("2"), brief});
        node.apply({messageOf("4")});
        node.apply({}, {MoveCursor{"bob", Seq(2)}, MoveCursor{"eve", Seq(0)},
                        RetentionRule{"bob", {1h, 0, 0}}, Removal{{{Seq(1), 1}, {Seq(4), 1}}}});
        MemoryStore copy;
        SnapshotBuilder builder(copy);
        for (bool more = true; more;) {
            const auto chunk = node.store.readChunk(copy.applied().lastSeq, 1);
            const auto decoded = decodeChunk(encodeChunk(*chunk));
            QVERIFY(decoded.ok());
            more = !decoded->finished;
            const auto added = builder.add(*decoded);
            QVERIFY2(added.ok(), added.ok() ? "" : added.error().text.c_str());
        }
        QCOMPARE(copy.applied(), node.store.applied());
        QCOMPARE(*copy.rules(), *node.store.rules());
        QCOMPARE(copy.cursor("bob"), std::optional(Seq(2)));
        QCOMPARE(copy.cursor("eve"), std::optional(Seq(0)));
        QCOMPARE(*copy.expired(start + 1h, 10), std::vector{Seq(3)});
        QCOMPARE(copy.message(Seq(4)), node.store.message(Seq(4)));
        QCOMPARE(*copy.findId(hashMessageId("4")), std::optional(Seq(4)));
    }

    /// The receiver had reached the end of the snapshot once, and missed the changes after that.
    void aSnapshotThatGoesOnForgetsRemovedCursors()
    {
        Subject node;
        node.apply({messageOf("1")}, {MoveCursor{"bob", Seq(1)}, MoveCursor{"eve", Seq(1)}});
        MemoryStore copy;
        SnapshotBuilder builder(copy);
        QVERIFY(builder.add(*node.store.readChunk(Seq(), 1000)).ok());
        node.apply({messageOf("2")}, {SetCursor{"bob", std::nullopt}});
        QVERIFY(builder.add(*node.store.readChunk(Seq(1), 1000)).ok());
        QCOMPARE(copy.applied(), node.store.applied());
        QCOMPARE(copy.cursors(), (std::vector<InboxCursor>{{"eve", Seq(1)}}));
    }

    /// Between its pieces messages are removed that pieces before had.
    void aSnapshotFollowsRemovalsMeanwhile()
    {
        Subject node;
        for (int n = 1; n <= 9; ++n)
            node.apply({messageOf(std::to_string(n))});
        MemoryStore copy;
        SnapshotBuilder builder(copy);
        for (const std::uint64_t gone : {1U, 2U, 5U, 6U, 9U}) {
            QVERIFY(builder.add(*node.store.readChunk(copy.applied().lastSeq, 1)).ok());
            node.order(Removal{{{Seq(gone), 1}}});
        }
        while (copy.applied().hash != node.store.applied().hash) {
            const auto decoded = decodeChunk(encodeChunk(*node.store.readChunk(copy.applied().lastSeq, 1)));
            QVERIFY(decoded.ok());
            QVERIFY(builder.add(*decoded).ok());
        }
        QCOMPARE(copy.applied(), node.store.applied());
        QCOMPARE(copy.messages(Seq(), 100), node.store.messages(Seq(), 100));
    }

    void aTransferThatGoesOnAfterItsEndForgetsOldRules()
    {
        Subject node;
        node.apply({messageOf("1")}, {RetentionRule{"bob", {1h, 0, 0}}, RetentionRule{"eve", {2h, 0, 0}}});
        MemoryStore copy;
        SnapshotBuilder builder(copy);
        QVERIFY(builder.add(*node.store.readChunk(Seq(), 1000)).ok());
        node.apply({messageOf("2")}, {RetentionRule{"bob", {}}});
        QVERIFY(builder.add(*node.store.readChunk(copy.applied().lastSeq, 1000)).ok());
        QCOMPARE(*copy.rules(), *node.store.rules());
        QCOMPARE(copy.rules()->size(), std::size_t(1));
    }

    void recentRemovalsAreMergedAndBounded()
    {
        using Ranges = std::vector<SeqRange>;
        RecentRemovals recent(6);
        recent.add(RecentRemovals::Kind::Removed, Ranges{{Seq(30), 2}});
        recent.begin(); // the one before was rolled back
        recent.add(RecentRemovals::Kind::Removed,
                   Ranges{{Seq(5), 2}, {Seq(1), 2}, {Seq(6), 4}, {Seq(20), 1}});
        recent.committed();
        QCOMPARE(recent.since(0, Seq(8)).removed, (Ranges{{Seq(1), 2}, {Seq(5), 4}}));
        const auto seen = recent.serial();
        recent.add(RecentRemovals::Kind::Forgotten, Ranges{{Seq(1), 1}, {Seq(5), 1}, {Seq(7), 1}});
        recent.committed();
        QCOMPARE(recent.since(0, Seq(99)).removed, Ranges());
        QCOMPARE(recent.since(0, Seq(99)).unknown, (Ranges{{Seq(1), 20}}));
        QCOMPARE(recent.since(seen, Seq(99)).unknown, Ranges());
        QCOMPARE(recent.since(seen, Seq(99)).forgotten.size(), std::size_t(3));
    }

    void aSnapshotThatLiesAboutWhatIsKeptIsRefused()
    {
        Subject node;
        node.apply({messageOf("1"), messageOf("2")});
        auto chunk = *node.store.readChunk(Seq(), 1 << 20);
        --chunk.finished->kept.bytes;
        MemoryStore copy;
        QVERIFY(!SnapshotBuilder(copy).add(chunk).ok());
    }

    void aTombstoneInTheLogIsNotApplied()
    {
        const Message message = messageOf("1");
        const std::string whole = encodeBatch({&message, 1});
        const std::string remnant =
            encodeRemnant(*decodeMessage(splitBatch(whole)->front()), TombstoneForm::Plain);
        const std::string_view view = remnant;
        MemoryStore store;
        const raft::EntryPtr entry = std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), LogIndex(1), raft::EntryKind::Command, joinBatch({&view, 1}, start)});
        QVERIFY(!checkCommand(entry->data).ok());
        QCOMPARE(StateMachine(store).apply({&entry, 1}).error().kind, Error::Kind::Invalid); // no damage
    }

    /// A command of version 9 as it is in logs. From then on tombstones are marked, also in a snapshot's
    /// copy.
    void aStoredRemovalLeavesMarks()
    {
        Subject node;
        node.version = 8;
        node.apply({messageOf("1"), messageOf("2")});
        node.order(Removal{{{Seq(2), 1}}});
        const raft::EntryPtr entry = std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), LogIndex(3), raft::EntryKind::Command,
                        QByteArray::fromHex("8509010080818203820101").toStdString()});
        QVERIFY(node.machine.apply({&entry, 1}).ok());
        MemoryStore copy;
        QVERIFY(
            SnapshotBuilder(copy).add(*decodeChunk(encodeChunk(*node.store.readChunk(Seq(), 1 << 20)))).ok());
        for (const MemoryStore* store : {&node.store, &copy}) {
            QVERIFY(store->message(Seq(1))->expired);
            QVERIFY(store->message(Seq(1))->marks() == marksOf(messageOf("1")));
            QVERIFY(!store->message(Seq(2))->marks());
        }
    }

    void aStoredPieceOfVersion6StaysReadable()
    {
        const std::string stored =
            QByteArray::fromHex(
                "83061a0e6cda53583a88008186010101018058298503010881582188502f16bafc6f6c35ea2e6eac"
                "392ff303870707002002f41bf5cbb140d46af5a080f68080808080")
                .toStdString();
        const StateChunk chunk = decodeChunk(stored).value();
        MemoryStore copy;
        QVERIFY(SnapshotBuilder(copy).add(chunk).ok());
        QVERIFY(copy.message(Seq(1))->marks() == marksOf(messageOf("1")));
    }
};

DSMSG_SUITE(TestOrders)
#include "tst_orders.moc"

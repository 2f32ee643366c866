// SPDX-License-Identifier: GPL-3.0-or-later
//
// Forgotten ids: SQLite against the store in memory, which both apply the same entries, through restarts,
// failed transactions and snapshots of a state that goes on changing.
#include <QFile>
#include <QTest>

#include "core/state/retention/ForgettingScan.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/state/snapshots/SnapshotSource.h"
#include "core/state/snapshots/SnapshotTally.h"
#include "tests/storage/Samples.h"
#include "tests/storage/Twins.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::messaging;
using namespace dsmsg::storage::testing;
using namespace dsmsg::storage::testing::twins;

namespace forgetting {

/// Each sample has three messages: a removed one, a forgotten one, and a done job of a queue that drops them.
void verifySample(StateFixture& fixture)
{
    Store& store = fixture.store();
    QCOMPARE(store.rules().value().at(0).limits.forgetIdsAfter, Duration(std::chrono::hours(1)));
    QCOMPARE(store.tombstones({Seq(1), 3}, SIZE_MAX).value().tombstones.at(0).removedAt, someStamp);
    QCOMPARE(store.findId(hashMessageId(makeMessage(1).msgId)).value(), Seq(1));
    QCOMPARE(store.findId(hashMessageId(makeMessage(2).msgId)).value(), std::nullopt);
    QCOMPARE(fixture.reader().bySeq(Seq(3)).value().value().message.payload, makeMessage(3).payload);
    StateMachine machine(store);
    QVERIFY(machine.load().ok());
    const queues::QueueHead* queue = machine.queues().ledger().find("q");
    QVERIFY(queue != nullptr);
    QCOMPARE(queue->rule.keepDone, Duration(std::chrono::hours(2)));
    QCOMPARE(machine.queues().ledger().doneTimes().next(queue->number, {}).value().at, someStamp);
}

class TestForgetting : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void setsOfSeqsAreWhatTheirMembersSay()
    {
        Random random(1);
        SeqSet set;
        std::set<Seq> members;
        for (int round = 0; round < 200; ++round) {
            std::vector<Seq> seqs(random.below(8));
            std::ranges::generate(seqs, [&] { return Seq(1 + random.below(400)); });
            std::vector<Seq> unknown;
            std::ranges::copy_if(seqs, std::back_inserter(unknown),
                                 [&](Seq seq) { return !members.contains(seq); });
            QCOMPARE(set.missing(rangesOf(seqs)), rangesOf(unknown));
            set.add(rangesOf(seqs));
            members.insert(seqs.begin(), seqs.end());
            QVERIFY(std::ranges::equal(set.ranges(), rangesOf({members.begin(), members.end()})));
            const Seq probe(random.below(402));
            QCOMPARE(set.contains(probe), members.contains(probe));
            QCOMPARE(set.countUpTo(probe),
                     std::uint64_t(std::distance(members.begin(), members.upper_bound(probe))));
        }
    }

    void aBriefIdGoesWithoutARuleAMinuteAfterItsArrival()
    {
        StateFixture real;
        std::vector messages{makeMessage(1, "s", "r"), makeMessage(2, "s", "r"), makeMessage(3, "s", "r")};
        for (Message& message : messages)
            message.originalTs = message.receiveTs = someStamp;
        messages[0].briefId = messages[2].briefId = true;
        const UnixTime delivered = someStamp + std::chrono::seconds(10);
        const std::vector<Order> removal{Removal{{{Seq(1), 2}}}};
        const std::vector entries{
            makeEntry(1, 3, encodeBatch(messages, someStamp)),
            makeEntry(2, 3, encodeBatch({}, delivered, removal, stampedVersion, delivered))};
        QVERIFY(StateMachine(real.store()).apply(entries).ok());
        real.reopen();
        ForgettingScan scan(real.store());
        const auto due = [&](Duration age) {
            (void)scan.find(someStamp + age); // the pass
            return scan.find(someStamp + age).value().ranges;
        };
        QVERIFY(due(std::chrono::seconds(59)).empty());
        const std::vector<SeqRange> first{{Seq(1), 1}}; // the second is not brief, and the third is kept
        QCOMPARE(due(std::chrono::seconds(61)), first);
        QCOMPARE(due(std::chrono::minutes(9)), first);
    }

    void aForgottenIdIsNewAndAKeptMessageStays()
    {
        Twins twins;
        twins.watermark = UnixTime::max() - UnixTime::max().time_since_epoch() / 8 * 7;
        twins.apply({makeMessage(1), makeMessage(2), makeMessage(3)},
                    {Removal{{{Seq(1), 2}}}, Forgetting{{{Seq(2), 2}}}});
        QCOMPARE(twins.real.store().applied().forgetting.forgotten, std::uint64_t{1});
        QVERIFY(twins.real.reader().bySeq(Seq(2)).value()->isForgotten());
        twins.apply({makeMessage(1), makeMessage(2), makeMessage(3)}, {});
        QCOMPARE(twins.real.store().applied().lastSeq, Seq(4));
        QCOMPARE(twins.real.store().findId(hashMessageId(makeMessage(2).msgId)).value(), Seq(4));
    }

    void aStoredCommandIsApplied()
    {
        StateFixture fixture;
        const std::vector entries{
            makeEntry(1, 3, QByteArray::fromHex(dsmsg::test::sample("command-14.hex")).toStdString())};
        QVERIFY(StateMachine(fixture.store()).apply(entries).ok());
        verifySample(fixture);
    }

    void aStoredSnapshotIsInstalled()
    {
        StateFixture fixture;
        const auto chunk =
            decodeChunk(QByteArray::fromHex(dsmsg::test::sample("snapshot-9.hex")).toStdString());
        QVERIFY(SnapshotBuilder(fixture.store()).add(chunk.value()).ok());
        verifySample(fixture);
    }

    /// The sample has what the state adds to an empty `state.db`, a statement a line.
    void aStoredStateOpens()
    {
        StateFixture fixture;
        fixture.close();
        dsmsg::test::loadSample(fixture.place().file("state.db"), "state-9.sql");
        fixture.reopen();
        verifySample(fixture);
    }

    void everyReadAgreesWithTheModel()
    {
        Random random(2);
        Twins twins;
        dsmsg::testing::MemoryReader model(twins.model);
        for (int round = 1; round <= 300 && !QTest::currentTestFailed(); ++round) {
            twins.change(random);
            if (random.chance(1, 5))
                twins.real.settle();
            if (random.chance(1, 20))
                twins.restart();
            if (random.chance(1, 10)) {
                const SeqRange all{Seq(1), twins.model.applied().lastSeq.value};
                QVERIFY(twins.real.store().begin().ok() && twins.real.store().forget({&all, 1}).ok());
                twins.real.store().rollback();
            }
            if (round % 60 == 0)
                QVERIFY(everyView(twins.real.reader()) == everyView(model));
        }
        QCOMPARE_GT(twins.model.applied().forgetting.forgotten, std::uint64_t{1000});
        QCOMPARE(twins.real.store().readChunk({}, SIZE_MAX)->segments,
                 twins.model.readChunk({}, SIZE_MAX)->segments);
        twins.machine.reset();
        QCOMPARE(problemsOf(twins.real), std::string());
    }

    void aSnapshotFollowsAStateThatForgets_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 6; ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void aSnapshotFollowsAStateThatForgets()
    {
        QFETCH(const int, seed);
        Random random{std::uint64_t(seed)};
        Twins twins;
        for (int round = 0; round < 80; ++round)
            twins.change(random);
        StateFixture copy;
        SnapshotSource source(twins.real.store(), twins.machine->recentRemovals());
        std::optional<SnapshotBuilder> builder(std::in_place, copy.store());
        SnapshotTally tally;
        for (bool finished = false; !finished;) {
            const StateChunk chunk =
                decodeChunk(encodeChunk(source.read(builder->position(), 2000).value())).value();
            const auto added = builder->add(chunk);
            QVERIFY2(added.ok(), added ? "" : added.error().text.c_str());
            QVERIFY(tally.take(chunk));
            finished = chunk.finished.has_value();
            if (!finished && random.chance(1, 3))
                twins.change(random);
            if (random.chance(1, 15)) {
                builder.reset();
                copy.reopen();
                builder.emplace(copy.store());
            }
        }
        QCOMPARE(copy.store().applied(), twins.model.applied());
        QVERIFY(everyView(copy.reader()) == everyView(twins.real.reader()));
        for (std::uint64_t number = 0; number < 3000; ++number) {
            const IdHash id = hashMessageId(makeMessage(number).msgId);
            QCOMPARE(copy.store().findId(id).value(), twins.model.findId(id).value());
        }
        QVERIFY(StateMachine(copy.store()).load().ok());
        builder.reset();
        QCOMPARE(problemsOf(copy), std::string());
    }

    void aBackupThatMissesARemovalIsFoundOut()
    {
        Twins twins;
        twins.passThrough(1000, 1);
        twins.passThrough(1000, 1);
        SnapshotTally tally;
        const StateChunk first = twins.real.store().readChunk({}, 1).value();
        QVERIFY(tally.take(first));
        const std::vector<Order> removal{Removal{{{Seq(5), 1}}}};
        const std::vector entries{makeEntry(++twins.index, 3, encodeBatch({}, twins.watermark, removal))};
        QVERIFY(twins.machine->apply(entries).ok());
        twins.restart();
        QVERIFY(!tally.take(twins.real.store().readChunk(first.through(), SIZE_MAX).value()));
    }
};

} // namespace forgetting

DSMSG_SUITE(forgetting::TestForgetting)
#include "tst_forgetting.moc"

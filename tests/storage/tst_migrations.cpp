// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <array>

#include <QTest>

#include "core/base/Hash.h"
#include "core/base/Releases.h"
#include "core/queues/state/QueueState.h"
#include "core/state/StateMachine.h"
#include "core/storage/log/LogStore.h"
#include "core/storage/sqlite/Bytes.h"
#include "core/storage/sqlite/Migrations.h"
#include "core/storage/state/StateStore.h"
#include "core/storage/tables/PartTable.h"
#include "tests/storage/StateFixture.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

namespace {

constexpr Migration first{1, QLatin1String("CREATE TABLE a (x INTEGER); INSERT INTO a VALUES (1);")};
constexpr Migration second{2, QLatin1String("ALTER TABLE a ADD COLUMN y INTEGER; UPDATE a SET y = x + 1;")};
constexpr Migration broken{2, QLatin1String("UPDATE a SET x = 99; INSERT INTO nowhere VALUES (1);")};

constexpr const char* tokenTable = "CREATE TABLE token (name BLOB PRIMARY KEY, token BLOB NOT NULL,"
                                   " crc INTEGER NOT NULL) WITHOUT ROWID";
constexpr const char* partTable = "CREATE TABLE part (name BLOB PRIMARY KEY, value BLOB NOT NULL,"
                                  " crc INTEGER NOT NULL) WITHOUT ROWID";

} // namespace

class MigrationsTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<Place> place_;
    std::unique_ptr<Database> database_;

    std::int64_t value(const char* sql) { return database_->integer(QLatin1String(sql)).value(); }
    /// Creates state.db with the first schema, and runs `statements` on it.
    bool writeOldState(std::initializer_list<const char*> statements)
    {
        const auto file = Database::open(place_->file("state.db"), {}).value();
        const auto execute = [&](const char* sql) { return file->execute(QLatin1String(sql)).ok(); };
        return migrate(*file, stateMigrations().first(1)).ok() && std::ranges::all_of(statements, execute);
    }

private Q_SLOTS:
    void init()
    {
        place_ = std::make_unique<Place>();
        place_->open();
        database_ = Database::open(place_->file("test.db"), {}).value();
    }
    void cleanup()
    {
        database_.reset();
        place_.reset();
    }

    void stepsRunOnceAndInOrder()
    {
        QVERIFY(migrate(*database_, std::array{first}).ok());
        QCOMPARE(value("PRAGMA user_version"), 1);
        QVERIFY(migrate(*database_, std::array{first, second}).ok());
        QVERIFY(migrate(*database_, std::array{first, second}).ok());
        QCOMPARE(value("PRAGMA user_version"), 2);
        QCOMPARE(value("SELECT y FROM a"), 2);
    }

    void aFailedStepLeavesNothingBehind()
    {
        QVERIFY(migrate(*database_, std::array{first}).ok());
        QVERIFY(!migrate(*database_, std::array{first, broken}).ok());
        QCOMPARE(value("PRAGMA user_version"), 1);
        QCOMPARE(value("SELECT x FROM a"), 1);
        QVERIFY(migrate(*database_, std::array{first, second}).ok());
    }

    void release10OpensAStateUntilItHasLaterFields()
    {
        const auto known = stateMigrations().first(stateMigrations().size() - 3);
        QCOMPARE(known.back().version, formatsOf(Release::V1_0).state);
        QVERIFY(migrate(*database_, stateMigrations()).ok());
        PartTable parts(*database_);
        QVERIFY(parts.set({"other", "1"}).ok());
        QVERIFY(checkedVersion(*database_, known).ok());
        for (int repeat = 0; repeat < 2; ++repeat)
            QVERIFY(parts.set({std::string(messaging::laterFieldsMark), "1"}).ok());
        QCOMPARE(checkedVersion(*database_, known).error().kind, Error::Kind::Refused);
        QVERIFY(migrate(*database_, stateMigrations()).ok());
        QCOMPARE(value("PRAGMA user_version"), formatsOf(Release::V1_1).state);
    }

    void aReleaseOpensAStateUntilItHasFieldsOfTheNext()
    {
        QVERIFY(migrate(*database_, stateMigrations()).ok());
        PartTable parts(*database_);
        for (const auto& [release, mark] : messaging::releaseMarks) {
            const int layout = formatsOf(release).state;
            const std::span earlier(stateMigrations().begin(),
                                    std::ranges::find(stateMigrations(), layout, &Migration::version));
            QVERIFY(checkedVersion(*database_, earlier).ok());
            QVERIFY(parts.set({std::string(mark), "1"}).ok());
            QVERIFY(parts.set({std::string(messaging::laterFieldsMark), "1"}).ok());
            QCOMPARE(checkedVersion(*database_, earlier).error().kind, Error::Kind::Refused);
            QCOMPARE(checkedVersion(*database_, stateMigrations()).value(), layout);
        }
    }

    /// state.db in layout 14.
    void aStoredRoomIsFound()
    {
        auto file = Database::open(place_->file("state.db"), {}).value();
        QVERIFY(migrate(*file, stateMigrations()).ok());
        for (const char* sql : {"CREATE TABLE later_fields (id INTEGER PRIMARY KEY)",
                                "CREATE TABLE fields_of_1_2 (id INTEGER PRIMARY KEY)",
                                "INSERT INTO part VALUES (x'23726f6f6d', x'a1011a00200000', 1651589643)",
                                "PRAGMA user_version=14"})
            QVERIFY(file->execute(QLatin1String(sql)).ok());
        file.reset();
        const auto store = StateStore::open(place_->directory()).value();
        messaging::StateMachine machine(*store);
        QVERIFY(machine.load().ok());
        QCOMPARE(machine.room().bytes, std::uint64_t{2} << 20);
    }

    void release11OpensALogUntilItsClusterIsUpgraded()
    {
        const auto known = raftMigrations().first(raftMigrations().size() - 1);
        QCOMPARE(known.back().version, formatsOf(Release::V1_1).log);
        std::uint64_t index = 0;
        const auto opensAfter = [&](Release release) {
            raft::Configuration members;
            members.level = levelOf(release);
            raft::Write write;
            write.hardState = raft::HardState{Term(1), {}};
            write.entries = {
                makeEntry(++index, 1, raft::encodeConfiguration(members), raft::EntryKind::Configuration)};
            const auto written = LogStore::open(place_->directory()).value()->write({&write, 1});
            const auto file = Database::open(place_->directory().raftDatabase(), {}).value();
            return written ? checkedVersion(*file, known) : written.error();
        };
        QVERIFY(opensAfter(Release::V1_1).ok());
        for (int repeat = 0; repeat < 2; ++repeat)
            QCOMPARE(opensAfter(Release::V1_2).error().kind, Error::Kind::Refused);
    }

    /// state.db as the first version with tokens left it.
    void aStoredTokenIsFound()
    {
        QVERIFY(writeOldState(
            {tokenTable,
             "INSERT INTO token VALUES (x'726f6f74', x'8664726f6f744168416b07f68205612a', 3688393262)",
             "PRAGMA user_version=4"}));
        const auto tokens = StateStore::open(place_->directory()).value()->tokens().value();
        QCOMPARE(tokens.size(), std::size_t(1));
        QCOMPARE(tokens[0].name, std::string("root"));
        QVERIFY(tokens[0].administers());
    }

    /// state.db as the first version with queues left it.
    void aStoredPartIsFound()
    {
        QVERIFY(writeOldState({tokenTable, partTable, "INSERT INTO part VALUES (x'6b', x'76', 2125886618)",
                               "PRAGMA user_version=5"}));
        const auto parts = StateStore::open(place_->directory()).value()->parts().value();
        QCOMPARE(parts, (std::vector<messaging::StatePart>{{"k", "v"}}));
    }

    /// state.db as the first version with marked tombstones left it.
    void aStoreThatMarksTombstonesGoesOnWithIt()
    {
        QVERIFY(writeOldState({tokenTable, partTable, "CREATE TABLE marked_remnants (id INTEGER PRIMARY KEY)",
                               "PRAGMA user_version=6"}));
        const auto chunk = StateStore::open(place_->directory()).value()->readChunk(Seq(), 1000).value();
        QCOMPARE(chunk.tombstones, messaging::TombstoneForm::Marked);
    }

    /// state.db as the first version with leaves left it: a ledger and its index.
    void aStoreWithLeavesHasItsQueue()
    {
        QVERIFY(writeOldState(
            {tokenTable, partTable, "CREATE TABLE marked_remnants (id INTEGER PRIMARY KEY)",
             "CREATE TABLE leaf (id INTEGER PRIMARY KEY, first_key BLOB NOT NULL, stamp INTEGER NOT NULL,"
             " crc INTEGER NOT NULL, end_key BLOB NOT NULL, entries BLOB NOT NULL)",
             "CREATE UNIQUE INDEX leaf_order ON leaf (first_key)",
             "CREATE INDEX leaf_written ON leaf (stamp) WHERE stamp > 0",
             "INSERT INTO leaf VALUES (1, x'4C', 3, 592211955, x'4D', x'07374C0000000001008A617101"
             "0503891A01C9C38003F4831A000F42401A009896801A03938700F40018641A000F42400001000100821B"
             "00066392A82AC3E7030F174C00000000016A0000000000000001890001010200001AD693A4001B000663"
             "92A82AC3E761770F154C00000000016A000000000000000489000201010000001B00066392A82C974B63"
             "7768790F084C00000000016D00000000000000000000000000000020')",
             "INSERT INTO leaf VALUES (2, x'58', 0, 2178423182, x'59', x'072658000000000100617100F"
             "5F4F61B00066392A82AC3E700010101011B000E35FA931A00001B00066392A8291EC20F0058000000000"
             "101000000000000000117005800000000010280066392A8291EC20000000000000001170058000000000"
             "10280066392A8291EC200000000000000020F005800000000010300000000000000040F0058000000000"
             "1040000000000000002100058000000000105FFFFFFFFFFFFFFFE6B170058000000000106800E35FA931"
             "A000000000000000000030F125800000000010700000000000000010300F500021B00066392A8291EC20"
             "0416B400F125800000000010700000000000000020200F400021B00066392A8291EC200416B400F19580"
             "0000000010700000000000000030100F400021B00066392A8291EC21B0007D267EAF0E13E40400F12580"
             "0000000010700000000000000040400F501031B00066392A8291EC200404167120058000000000108016"
             "B000000000000000001120058000000000108016B0100000000000000020A0858000000000108016B030"
             "000000000000001')",
             "PRAGMA user_version=7"}));
        const auto store = StateStore::open(place_->directory()).value();
        queues::QueueState queues(*store);
        QVERIFY(queues.load({}).ok());
        QCOMPARE(queues.ledger().job(*queues.ledger().find("q"), Seq(4)).value().note, "why");
        const queues::TrackedQueue& queue = *queues.index().find("q");
        QCOMPARE(queue.counts, (std::array<std::uint64_t, 5>{0, 1, 1, 1, 1}));
        QCOMPARE(queues.index().job(queue, Seq(2)).value().key, "k");
        QCOMPARE(store->leavesAfter(0, 1000).value().stamp, std::uint64_t(3));
    }

    /// A token as the first version with id spaces stored it.
    void aTokenWithLimitsMakesEarlierProgramsRefuseTheFile()
    {
        const messaging::Token shop{
            "shop", "h", "k", {{messaging::Act::Send}}, UnixTime(Duration(7)), {}, "shop", {1, 2, 3, 4}};
        {
            const auto store = StateStore::open(place_->directory()).value();
            QVERIFY(store->begin().ok() && store->setToken({"shop", shop}).ok() &&
                    store->commit(store->applied()).ok());
        }
        {
            const auto file = Database::open(place_->file("state.db"), {}).value();
            QVERIFY(
                file
                    ->execute(QStringLiteral(
                        "UPDATE token SET crc = 2747106264, token = x'8c6473686f704168416b07f68201612a6473686f7001020304f6'"))
                    .ok());
        }
        QCOMPARE(StateStore::open(place_->directory()).value()->tokens().value(), std::vector{shop});
    }

    /// A hook as the first version with hooks stored it.
    void aStoredHookIsFound()
    {
        messaging::Token token{"hook:a", "h",     "", {{messaging::Act::Send, "a"}}, UnixTime(Duration(7)),
                               {},       "hook:a"};
        token.hook = messaging::Hook{"github", "other"};
        {
            const auto store = StateStore::open(place_->directory()).value();
            QVERIFY(store->begin().ok() && store->setToken({"hook:a", token}).ok() &&
                    store->commit(store->applied()).ok());
        }
        {
            const auto file = Database::open(place_->file("state.db"), {}).value();
            QVERIFY(
                file
                    ->execute(QStringLiteral(
                        "UPDATE token SET crc = 4030378432, token = x'"
                        "8d66686f6f6b3a6141684007f68201616166686f6f6b3a6100000000f6896667697468756241734170096060"
                        "6066626f64793a6b60"
                        "'"))
                    .ok());
        }
        token.hook = {.from = "github",
                      .secret = "s",
                      .previous = "p",
                      .previousEnds = UnixTime(Duration(9)),
                      .keyFrom = "body:k"};
        QCOMPARE(StateStore::open(place_->directory()).value()->tokens().value(), std::vector{token});
    }

    void aNewerFileIsRefused()
    {
        QVERIFY(migrate(*database_, std::array{first, second}).ok());
        const auto refused = migrate(*database_, std::array{first});
        QCOMPARE(refused.error().kind, Error::Kind::Refused);
        QVERIFY(refused.error().text.find("newer program") != std::string::npos);
    }

    void bothStoresRefuseANewerFile()
    {
        QVERIFY(LogStore::open(place_->directory()).ok());
        QVERIFY(StateStore::open(place_->directory()).ok());
        for (const char* name : {"raft.db", "state.db"}) {
            auto file = Database::open(place_->file(name), {}).value();
            QVERIFY(file->execute(QStringLiteral("PRAGMA user_version=1000")).ok());
        }
        // The tables are those of this version, so the version number is damaged.
        QCOMPARE(LogStore::open(place_->directory()).error().kind, Error::Kind::Corrupt);
        QCOMPARE(StateStore::open(place_->directory()).error().kind, Error::Kind::Corrupt);
        for (const char* name : {"raft.db", "state.db"}) {
            auto file = Database::open(place_->file(name), {}).value();
            QVERIFY(
                file->execute(QStringLiteral("CREATE TABLE of_the_future (id INTEGER PRIMARY KEY)")).ok());
        }
        QCOMPARE(LogStore::open(place_->directory()).error().kind, Error::Kind::Refused);
        QCOMPARE(StateStore::open(place_->directory()).error().kind, Error::Kind::Refused);
    }
};

DSMSG_SUITE(MigrationsTest)
#include "tst_migrations.moc"

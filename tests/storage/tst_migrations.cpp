// SPDX-License-Identifier: GPL-3.0-or-later
#include <array>

#include <QTest>

#include "core/base/Hash.h"
#include "core/storage/Bytes.h"
#include "core/storage/LogStore.h"
#include "core/storage/Migrations.h"
#include "core/storage/StateStore.h"
#include "tests/storage/StateFixture.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

namespace {

constexpr Migration first{1, QLatin1String("CREATE TABLE a (x INTEGER); INSERT INTO a VALUES (1);")};
constexpr Migration second{2, QLatin1String("ALTER TABLE a ADD COLUMN y INTEGER; UPDATE a SET y = x + 1;")};
constexpr Migration broken{2, QLatin1String("UPDATE a SET x = 99; INSERT INTO nowhere VALUES (1);")};

} // namespace

class MigrationsTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<Place> place_;
    std::unique_ptr<Database> database_;

    std::int64_t value(const char* sql) { return database_->integer(QLatin1String(sql)).value(); }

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

    /// Until a feature needs it, the program before can open the file, too.
    void aLaterStepWaitsForWhoNeedsIt()
    {
        Migration later = second;
        later.later = true;
        const std::array steps{first, later};
        QVERIFY(migrate(*database_, steps).ok());
        QCOMPARE(value("PRAGMA user_version"), 1);
        QVERIFY(isCurrent(steps, 1) && isCurrent(steps, 2) && !isCurrent(steps, 3));
        QVERIFY(database_->begin().ok() && extend(*database_, steps, 2).ok());
        database_->rollback();
        QCOMPARE(value("PRAGMA user_version"), 1);
        QVERIFY(database_->begin().ok() && extend(*database_, steps, 2).ok() && database_->commit().ok());
        QCOMPARE(value("PRAGMA user_version"), 2);
        QVERIFY(migrate(*database_, steps).ok());
        QCOMPARE(value("SELECT y FROM a"), 2);
    }

    /// state.db as the first version with tokens left it.
    void aStoredTokenIsFound()
    {
        QVERIFY(StateStore::open(place_->directory()).ok());
        {
            auto file = Database::open(place_->file("state.db"), {}).value();
            for (const char* sql :
                 {"CREATE TABLE token (name BLOB PRIMARY KEY, token BLOB NOT NULL,"
                  " crc INTEGER NOT NULL) WITHOUT ROWID",
                  "INSERT INTO token VALUES (x'726f6f74', x'8664726f6f744168416b07f68205612a', 3688393262)",
                  "PRAGMA user_version=4"})
                QVERIFY(file->execute(QLatin1String(sql)).ok());
        }
        const auto tokens = StateStore::open(place_->directory()).value()->tokens().value();
        QCOMPARE(tokens.size(), std::size_t(1));
        QCOMPARE(tokens[0].name, std::string("root"));
        QVERIFY(tokens[0].administers());
    }

    /// And as the first with queues did.
    void aStoredPartIsFound()
    {
        QVERIFY(StateStore::open(place_->directory()).ok());
        {
            auto file = Database::open(place_->file("state.db"), {}).value();
            for (const char* sql :
                 {"CREATE TABLE token (name BLOB PRIMARY KEY, token BLOB NOT NULL,"
                  " crc INTEGER NOT NULL) WITHOUT ROWID",
                  "CREATE TABLE part (name BLOB PRIMARY KEY, value BLOB NOT NULL,"
                  " crc INTEGER NOT NULL) WITHOUT ROWID",
                  "INSERT INTO part VALUES (x'6b', x'76', 2125886618)", "PRAGMA user_version=5"})
                QVERIFY(file->execute(QLatin1String(sql)).ok());
        }
        const auto parts = StateStore::open(place_->directory()).value()->parts().value();
        QCOMPARE(parts, (std::vector<messaging::StatePart>{{"k", "v"}}));
    }

    /// And as the first that marks remnants did.
    void aStoreThatMarksRemnantsGoesOnWithIt()
    {
        QVERIFY(StateStore::open(place_->directory()).ok());
        {
            auto file = Database::open(place_->file("state.db"), {}).value();
            for (const char* sql :
                 {"CREATE TABLE token (name BLOB PRIMARY KEY, token BLOB NOT NULL,"
                  " crc INTEGER NOT NULL) WITHOUT ROWID",
                  "CREATE TABLE part (name BLOB PRIMARY KEY, value BLOB NOT NULL,"
                  " crc INTEGER NOT NULL) WITHOUT ROWID",
                  "CREATE TABLE marked_remnants (id INTEGER PRIMARY KEY)", "PRAGMA user_version=6"})
                QVERIFY(file->execute(QLatin1String(sql)).ok());
        }
        const auto chunk = StateStore::open(place_->directory()).value()->readChunk(Seq(), 1000).value();
        QCOMPARE(chunk.remnants, messaging::RemnantForm::Marked);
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
        // Its tables are ours: the number is wrong.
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

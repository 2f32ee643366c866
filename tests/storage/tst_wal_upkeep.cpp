// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checkpoints run while the database is written. All that is reported durable must be in the file, and the
// WAL must stay bounded.
#include <QFile>
#include <QFileInfo>
#include <QTest>

#include "core/storage/faults/FaultVfs.h"
#include "core/storage/sqlite/WalUpkeep.h"
#include "tests/storage/StorageFixtures.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

namespace {
constexpr std::uint64_t enough = 256 * 1024;
}

class TestWalUpkeep : public QObject
{
    Q_OBJECT

    std::unique_ptr<Place> place_;
    std::unique_ptr<FaultVfs> vfs_;
    std::unique_ptr<Database> database_;
    std::unique_ptr<WalUpkeep> wal_;
    std::uint64_t committed_ = 0;

    QString file() const { return place_->file("numbers.db"); }

    /// Commits the next number, with some ballast.
    void write(std::size_t bytes = 20'000)
    {
        ++committed_;
        const QString row = QStringLiteral("INSERT INTO number VALUES (%1, zeroblob(%2))");
        QVERIFY(database_->execute(row.arg(committed_).arg(bytes)).ok());
        wal_->grew(bytes + 8192);
    }
    Result<void> step() { return wal_->step(LogIndex(committed_)); }

private Q_SLOTS:
    void init()
    {
        place_ = std::make_unique<Place>();
        place_->open();
        vfs_ = FaultVfs::install(place_->path()).value();
        database_ = Database::open(file(), {}).value();
        QVERIFY(database_->execute(QStringLiteral("CREATE TABLE number (n INTEGER PRIMARY KEY, b)")).ok());
        wal_ = std::make_unique<WalUpkeep>(WalUpkeep::open(*database_, enough).value());
        committed_ = 0;
    }
    void cleanup()
    {
        wal_.reset();
        database_.reset();
        vfs_.reset();
        place_.reset();
    }

    void whatIsDurableIsInTheFile()
    {
        LogIndex durable;
        for (int copies = 0; copies < 10;) {
            write();
            QVERIFY(step().ok());
            if (wal_->durable() == durable)
                continue;
            durable = wal_->durable();
            ++copies;
            QVERIFY(durable <= LogIndex(committed_));
            const QString copy = file() + QStringLiteral(".%1").arg(copies);
            QVERIFY(QFile::copy(file(), copy));
            const auto left = Database::open(copy, {}).value();
            const auto last = left->integer(QStringLiteral("SELECT max(n) FROM number")).value();
            QVERIFY2(last >= qint64(durable.value), qPrintable(QString::number(last)));
        }
    }

    void aSlowDiskDoesNotLetItGrowForEver()
    {
        vfs_->faults()->delaySyncs(Milliseconds(100));
        for (int i = 0; i < 400; ++i) {
            write(100'000);
            QVERIFY(step().ok());
        }
        QVERIFY(QFileInfo(file() + QStringLiteral("-wal")).size() < 20 << 20);
    }

    /// Much was written during a pass, and too little afterwards to start the next one.
    void theBoundHoldsBetweenTwoPasses()
    {
        constexpr std::uint64_t megabyte = 1u << 20;
        wal_ = std::make_unique<WalUpkeep>(WalUpkeep::open(*database_, 8 * megabyte).value());
        write(9 * megabyte);
        QVERIFY(step().ok());
        wal_->grew(2 * megabyte);
        QTRY_VERIFY(step().ok() && !wal_->due());
        write(5 * megabyte + megabyte / 2);
        QVERIFY(wal_->overdue());
        QVERIFY(step().ok());
        QVERIFY(!wal_->overdue());
        QCOMPARE(wal_->durable(), LogIndex(committed_));
    }

    void aFailureOfTheDiskIsTold()
    {
        vfs_->faults()->failSyncs(true);
        Result<void> stepped;
        for (int i = 0; i < 1000 && stepped.ok(); ++i) {
            write();
            stepped = step();
        }
        QCOMPARE(stepped.error().kind, Error::Kind::Io);
        QCOMPARE(wal_->durable(), LogIndex());
    }

    void atTheEndEverythingIsCopied()
    {
        for (int i = 0; i < 100; ++i) {
            write();
            QVERIFY(step().ok());
        }
        QVERIFY(wal_->finish(LogIndex(committed_)).ok());
        QCOMPARE(wal_->durable(), LogIndex(100));
        QVERIFY(!wal_->due());
    }
};

DSMSG_SUITE(TestWalUpkeep)
#include "tst_wal_upkeep.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A commit may come at any moment of another connection's checkpoint (sqlite.org/wal.html#walresetbug). The
// tests commit from within the checkpoint's own calls to the disk, so they need no threads.
#include <functional>
#include <memory>
#include <utility>

#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

#include <sqlite3.h>

#include "core/storage/faults/FaultVfs.h"
#include "core/storage/sqlite/Database.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;

namespace {

/// The machine's disk, which can do something else before one call about the WAL index.
struct InterruptedDisk
{
    static inline const sqlite3_io_methods* usual = nullptr;
    static inline sqlite3_io_methods methods{};
    static inline int callsLeft = 0;
    static inline std::function<void()> interruption;

    static void count()
    {
        if (callsLeft == 0)
            return;
        --callsLeft;
        if (callsLeft == 0)
            interruption();
    }

    static int open(sqlite3_vfs*, const char* name, sqlite3_file* file, int flags, int* flagsOut)
    {
        sqlite3_vfs* real = FaultVfs::machine().vfs;
        const int code = real->xOpen(real, name, file, flags, flagsOut);
        if (code != SQLITE_OK || (flags & SQLITE_OPEN_MAIN_DB) == 0)
            return code;
        usual = file->pMethods;
        methods = *usual;
        methods.xShmLock = [](sqlite3_file* own, int offset, int locks, int how) {
            count();
            return usual->xShmLock(own, offset, locks, how);
        };
        // A checkpoint calls this right after it has read a changed header.
        methods.xUnfetch = [](sqlite3_file* own, sqlite3_int64 at, void* page) {
            count();
            return usual->xUnfetch(own, at, page);
        };
        file->pMethods = &methods;
        return code;
    }
};

struct SharedDatabase
{
    QTemporaryDir folder;
    QString file = folder.filePath(QStringLiteral("numbers.db"));
    sqlite3_vfs disk = *FaultVfs::machine().vfs;
    std::unique_ptr<FaultVfs> vfs;
    std::unique_ptr<Database> writer;
    std::unique_ptr<Database> copier;
    std::int64_t rows = 0;

    explicit SharedDatabase(Database::Synchronous synchronous)
    {
        disk.xOpen = InterruptedDisk::open;
        vfs = FaultVfs::install(folder.path(), {&disk, FaultVfs::machine().calls}).value();
        writer = Database::open(file, {.synchronous = synchronous}).value();
        QVERIFY(writer->execute(QStringLiteral("CREATE TABLE number (n INTEGER PRIMARY KEY, b)")).ok());
        copier = Database::open(file, {}).value();
    }

    void write(int bytes)
    {
        const QString row = QStringLiteral("INSERT INTO number VALUES (%1, randomblob(%2))");
        QVERIFY(writer->execute(row.arg(++rows).arg(bytes)).ok());
    }
    qint64 walBytes() const { return QFileInfo(file + QStringLiteral("-wal")).size(); }
};

} // namespace

class TestWalReset : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noCommitIsLostWheneverItComes_data()
    {
        QTest::addColumn<bool>("syncs");
        QTest::newRow("as the state") << false;
        QTest::newRow("as the log") << true;
    }
    void noCommitIsLostWheneverItComes()
    {
        QFETCH(const bool, syncs);
        int moment = 1;
        for (;; ++moment) {
            SharedDatabase shared(syncs ? Database::Synchronous::Full : Database::Synchronous::Normal);
            shared.write(100'000);
            QVERIFY(shared.writer->checkpoint()->isComplete());
            InterruptedDisk::interruption = [&shared] { shared.write(20'000); };
            InterruptedDisk::callsLeft = moment;
            QVERIFY(shared.copier->checkpoint().ok());
            if (std::exchange(InterruptedDisk::callsLeft, 0) > 0)
                break;
            shared.write(200'000);
            QVERIFY(shared.writer->checkpoint()->isComplete());

            const QString withoutWal = shared.file + QStringLiteral(".copy");
            QVERIFY(QFile::copy(shared.file, withoutWal));
            const auto copy = Database::open(withoutWal, {}).value();
            QVERIFY2(copy->quickCheck(QLatin1String("1")).empty(), QByteArray::number(moment).constData());
            QCOMPARE(copy->integer(QStringLiteral("SELECT count(*) FROM number")).value(), shared.rows);
        }
        QVERIFY2(moment > 3, "a checkpoint takes its lock, reads the header, and releases the lock");
    }

    void theLogIsStillReusedAndCut()
    {
        SharedDatabase shared(Database::Synchronous::Normal);
        for (int round = 0; round < 10; ++round) {
            shared.write(100'000);
            QVERIFY((round % 2 == 0 ? shared.copier : shared.writer)->checkpoint()->isComplete());
        }
        QVERIFY(shared.walBytes() < 200'000);
        shared.writer->cutWal(0);
        QCOMPARE(shared.walBytes(), 0);
        shared.write(100);
        QVERIFY(shared.copier->checkpoint()->isComplete());
    }

    void aResetThatAReaderPreventsLeavesCheckpointsPossible()
    {
        SharedDatabase shared(Database::Synchronous::Normal);
        shared.write(100);
        const auto reader = Database::open(shared.file, {.sharing = Database::Sharing::ReadOnly}).value();
        QVERIFY(reader->beginRead().ok() && reader->integer(QStringLiteral("SELECT n FROM number")).ok());
        QVERIFY(shared.copier->checkpoint()->isComplete());
        shared.write(100);
        reader->rollback();
        QVERIFY(shared.copier->checkpoint()->isComplete());
    }
};

DSMSG_SUITE(TestWalReset)
#include "tst_wal_reset.moc"

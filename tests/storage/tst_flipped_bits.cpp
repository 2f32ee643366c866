// SPDX-License-Identifier: GPL-3.0-or-later
//
// One flipped bit in the header of a database, or in a small file of a data directory, is harmless or is
// reported as damage at the start. Any other error would keep the node down for good. The directory of a
// later program is refused, and stays as it is.
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTest>

#include "core/storage/log/MarkFile.h"
#include "core/storage/repair/Verify.h"
#include "core/storage/snapshots/SnapshotInstall.h"
#include "core/storage/sqlite/Migrations.h"
#include "core/storage/state/StateStore.h"
#include "tests/storage/StorageFixtures.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

namespace {

constexpr int sqliteHeaderBytes = 100;
constexpr int userVersionAt = 60;

/// The stores of a node, opened in the order of its start.
struct StartedStores
{
    std::unique_ptr<DataDirectory> directory;
    std::unique_ptr<LogStore> log;
    std::unique_ptr<StateStore> state;

    Result<void> start(const Place& place)
    {
        auto opened = DataDirectory::open(place.path(), "n1");
        if (!opened)
            return opened.error();
        directory = std::move(*opened);
        auto logOpened = LogStore::open(*directory);
        if (!logOpened)
            return logOpened.error();
        log = std::move(*logOpened);
        if (auto completed = completeInstall(*directory, log->takeRestored().base); !completed)
            return completed;
        auto stateOpened = StateStore::open(*directory);
        if (!stateOpened)
            return stateOpened.error();
        state = std::move(*stateOpened);
        return {};
    }

    /// Writes and applies one more entry, which needs new pages.
    Result<void> addEntry()
    {
        const std::uint64_t index = state->applied().index.value + 1;
        std::vector<messaging::Message> messages;
        for (std::uint64_t number = 0; number < 40; ++number)
            messages.push_back(makeMessage(100 * index + number));
        const raft::Write write = makeWrite(1, {makeCommand(index, 1, messages)});
        if (auto written = log->write({&write, 1}); !written)
            return written;
        const auto applied = messaging::StateMachine(*state).apply(write.entries);
        return applied ? Result<void>() : applied.error();
    }
};

void executeIn(const QString& file, std::initializer_list<const char*> statements)
{
    const auto database = Database::open(file, {}).value();
    for (const char* sql : statements)
        QVERIFY2(database->execute(QLatin1String(sql)).ok(), sql);
}

/// Makes the directory of a stopped node with two entries, and with free pages in both databases.
void fillDirectory(const Place& place)
{
    {
        StartedStores stores;
        QVERIFY(stores.start(place).ok() && stores.addEntry().ok() && stores.addEntry().ok());
    }
    for (const char* name : {"raft.db", "state.db"})
        executeIn(place.file(name), {"CREATE TABLE filler AS SELECT zeroblob(10000)", "DROP TABLE filler"});
}

void flipBit(const QString& path, int bit)
{
    QFile file(path);
    char byte = 0;
    QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(bit / 8) && file.getChar(&byte) &&
            file.seek(bit / 8) && file.putChar(static_cast<char>(byte ^ (1 << bit % 8))));
}

/// "damaged" when the start and the verification both say so, "harmless" when the node goes on and the
/// directory is sound afterwards, else what went wrong.
std::string fateOf(const Place& place)
{
    auto stores = std::make_unique<StartedStores>();
    const auto started = stores->start(place);
    if (!started && started.error().kind != Error::Kind::Corrupt)
        return "the start fails: " + started.error().text;
    if (const auto added = started ? stores->addEntry() : Result<void>(); !added)
        return "a write fails: " + added.error().text;
    stores.reset();
    const auto found = verifyDirectory(place.path());
    if (!found && found.error().kind != Error::Kind::Corrupt)
        return "the verification fails: " + found.error().text;
    if (!found || !found->sound())
        return started ? "the start overlooks damage" : "damaged";
    if (!started)
        return "the verification overlooks damage";
    return found->applied.lastSeq == Seq(120) && found->lastIndex == LogIndex(3) ? "harmless"
                                                                                 : "data is lost";
}

/// The bits of the bytes [first, end) of a file whose flipping has a fate that is not `allowed`.
QString bitsWithOtherFate(const Place& place, const QString& name, int first, int end,
                          const QStringList& allowed)
{
    QStringList wrong;
    for (int bit = 8 * first; bit < 8 * end; ++bit) {
        const auto copy = place.copy();
        flipBit(copy->path() + QLatin1Char('/') + name, bit);
        if (const QString fate = QString::fromStdString(fateOf(*copy)); !allowed.contains(fate))
            wrong << QStringLiteral("byte %1 bit %2: %3").arg(bit / 8).arg(bit % 8).arg(fate);
    }
    return wrong.join(QLatin1Char('\n'));
}

/// The directory's files, except the lock and the empty files that SQLite makes beside a database.
QMap<QString, QByteArray> storedFiles(const Place& place)
{
    QMap<QString, QByteArray> files;
    for (const QFileInfo& info : QDir(place.path()).entryInfoList(QDir::Files)) {
        QFile file(info.filePath());
        if (info.size() > 0 && info.fileName() != QLatin1String("lock") &&
            !info.fileName().endsWith(QLatin1String("-shm")) && file.open(QIODevice::ReadOnly))
            files[info.fileName()] = file.readAll();
    }
    return files;
}

} // namespace

class FlippedBitsTest : public QObject
{
    Q_OBJECT

    const QStringList databases_{QStringLiteral("raft.db"), QStringLiteral("state.db")};
    const QString damaged_ = QStringLiteral("damaged");
    const QString harmless_ = QStringLiteral("harmless");

private Q_SLOTS:
    void everyBitOfAHeaderIsHarmlessOrDamage()
    {
        const Place place;
        fillDirectory(place);
        for (const QString& name : databases_)
            QCOMPARE(bitsWithOtherFate(place, name, 0, sqliteHeaderBytes, {harmless_, damaged_}), QString());
    }

    /// A mark that is behind the log is legal.
    void everyBitOfTheMarkLeavesOneOfItsSlots()
    {
        Place place;
        const QString path = place.open().markFile();
        const Mark older{Term(1), ServerId(7), LogIndex(1), Term(1)};
        const Mark newer{Term(2), ServerId(8), LogIndex(2), Term(2)};
        QVERIFY(MarkFile::create(path).ok());
        for (const Mark& mark : {older, newer})
            QVERIFY(MarkFile::open(path).value().write(mark).ok());
        for (int bit = 0, bits = 8 * int(QFileInfo(path).size()); bit < bits; ++bit) {
            flipBit(path, bit);
            const auto file = MarkFile::open(path);
            QVERIFY2(file && (file->mark() == older || file->mark() == newer), QByteArray::number(bit));
            flipBit(path, bit);
        }
    }

    void everyBitOfTheIdentityIsDamage()
    {
        const Place place;
        fillDirectory(place);
        for (const bool joinsOnly : {false, true}) { // each has a format of its own
            if (joinsOnly)
                QVERIFY(DataDirectory::open(place.path(), "n1").value()->setJoinsOnly().ok());
            const int bytes = int(QFileInfo(place.file("identity")).size());
            QCOMPARE(bitsWithOtherFate(place, QStringLiteral("identity"), 0, bytes, {damaged_}), QString());
        }
    }

    /// The result may be the number of another version that exists.
    void everyBitOfAVersionIsDamage()
    {
        const Place place;
        fillDirectory(place);
        for (const QString& name : databases_)
            QCOMPARE(bitsWithOtherFate(place, name, userVersionAt, userVersionAt + 4, {damaged_}), QString());
    }

    void statisticsOfSqliteAreNoDamage()
    {
        const Place place;
        fillDirectory(place);
        executeIn(place.file("state.db"), {"ANALYZE"});
        QCOMPARE(QString::fromStdString(fateOf(place)), harmless_);
    }

    void aLaterDirectoryIsRefusedAndUntouched_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("change");
        QTest::newRow("log") << QByteArray("raft.db") << QByteArray("ALTER TABLE entry RENAME TO record");
        QTest::newRow("state") << QByteArray("state.db") << QByteArray("ALTER TABLE applied RENAME TO done");
    }

    void aLaterDirectoryIsRefusedAndUntouched()
    {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, change);
        const Place place;
        fillDirectory(place);
        executeIn(place.file(name.constData()),
                  {change.constData(), "PRAGMA user_version=1000", "PRAGMA auto_vacuum=FULL", "VACUUM"});
        const auto before = storedFiles(place);
        QCOMPARE(StartedStores().start(place).error().kind, Error::Kind::Refused);
        QCOMPARE(verifyDirectory(place.path()).error().kind, Error::Kind::Refused);
        QVERIFY(storedFiles(place) == before);
    }
};

DSMSG_SUITE(FlippedBitsTest)
#include "tst_flipped_bits.moc"

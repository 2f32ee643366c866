// SPDX-License-Identifier: GPL-3.0-or-later
//
// Files that are deleted or replaced under a running node: it must not go on as if it stored anything.
#include <QDir>
#include <QFile>
#include <QTest>

#include "core/storage/state/StateStore.h"
#include "tests/storage/StorageFixtures.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

Q_DECLARE_METATYPE(std::function<void(const Place&)>)

class TestDirectoryWatch : public QObject
{
    Q_OBJECT

    static Result<void> append(LogStore& log, std::uint64_t index)
    {
        const raft::Write write = makeWrite(1, {makeEntry(index, 1)});
        return log.write({&write, 1});
    }
    static void copyOver(const Place& place, const Place& older, const char* name)
    {
        QFile from(older.file(name));
        QFile to(place.file(name));
        QVERIFY(from.open(QIODevice::ReadOnly) && to.open(QIODevice::WriteOnly | QIODevice::Truncate));
        to.write(from.readAll());
    }

private Q_SLOTS:
    void itIsNoticed_data()
    {
        using Harm = std::function<void(const Place&)>;
        QTest::addColumn<Harm>("harm");
        QTest::newRow("the directory is deleted")
            << Harm([](const Place& place) { QVERIFY(QDir(place.path()).removeRecursively()); });
        for (const char* name : {"identity", "mark", "raft.db", "raft.db-wal", "state.db"})
            QTest::newRow(name) << Harm(
                [name](const Place& place) { QVERIFY(QFile::remove(place.file(name))); });
        QTest::newRow("a file is replaced") << Harm([](const Place& place) {
            const QString file = place.file("raft.db");
            QVERIFY(QFile::copy(file, file + QStringLiteral(".copy")) && QFile::remove(file) &&
                    QFile::rename(file + QStringLiteral(".copy"), file));
        });
    }

    void itIsNoticed()
    {
        QFETCH(std::function<void(const Place&)>, harm);
        Place place;
        const auto log = place.openLog();
        const auto state = StateStore::open(place.directory()).value();
        QVERIFY(append(*log, 1).ok());
        QVERIFY(log->checkFiles().ok());
        harm(place);
        const auto checked = log->checkFiles();
        QVERIFY(!checked.ok());
        QCOMPARE(checked.error().kind, Error::Kind::Io);
        QVERIFY(checked.error().text.find("was deleted or replaced") != std::string::npos);
        QVERIFY2(!append(*log, 2).ok(), "nothing more is taken");
    }

    /// Like `cp`, this keeps the names and inodes, and replaces the content with an older one.
    void anOlderCopyOverItIsNoticedAtTheNextWrite()
    {
        Place place;
        const auto log = place.openLog();
        QVERIFY(append(*log, 1).ok());
        const auto older = place.copy();
        for (std::uint64_t index = 2; index < 6; ++index)
            QVERIFY(append(*log, index).ok());
        copyOver(place, *older, "mark");
        QCOMPARE(append(*log, 6).error().kind, Error::Kind::Io);
    }
};

DSMSG_SUITE(TestDirectoryWatch)
#include "tst_directory_watch.moc"

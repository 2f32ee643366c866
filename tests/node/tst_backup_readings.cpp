// SPDX-License-Identifier: GPL-3.0-or-later
//
// A backup that is read more slowly than the cluster writes: a piece a second, while three arrive.
#include <QTemporaryDir>
#include <QTest>

#include "core/node/BackupReadings.h"
#include "core/state/snapshots/Snapshot.h"
#include "tests/support/Suite.h"

namespace dsmsg::node::slowBackup {

struct Subject
{
    /// A gap of one seq stands for a piece.
    Result<messaging::StateChunk> pieceAfter(std::uint64_t position) const
    {
        messaging::StateChunk chunk;
        chunk.after = Seq(position);
        chunk.forgetsSince = UnixTime(std::chrono::hours(1));
        chunk.segments = {messaging::StateSegment::gap({Seq(position + 1), 1})};
        if (chunk.through() == last)
            chunk.finished = messaging::AppliedState{.index = LogIndex(1),
                                                     .term = {},
                                                     .lastSeq = last,
                                                     .hash = {},
                                                     .forgetting = {chunk.forgetsSince}};
        return chunk;
    }

    /// The last seq of the backup.
    Result<Seq> read()
    {
        for (std::uint64_t position = 0; position < 200; ++position) {
            now += std::chrono::seconds(1);
            last = last + 3;
            const auto piece = readings.read(position, 7);
            const auto chunk = piece ? messaging::decodeChunk(*piece) : piece.error();
            if (!chunk)
                return chunk.error();
            if (chunk->after != Seq(position))
                break;
            if (chunk->finished)
                return chunk->through();
            QCoreApplication::processEvents();
            mostSpooled = std::max(mostSpooled, readings.spooledBytes());
        }
        return Error{Error::Kind::Busy, "it does not end"};
    }

    QTemporaryDir directory;
    Seq last{5};
    bool hasRoom = true;
    Instant now{};
    int finished = 0;
    std::uint64_t mostSpooled = 0;
    BackupReadings readings{
        directory.path(),
        {[this](std::uint64_t position, const messaging::SnapshotReader&) { return pieceAfter(position); },
         [this] { return last; }, [this] { return hasRoom; }, [this] { return now; }, [this] { ++finished; }},
        nullptr};
};

class TestBackupReadings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void itEndsAndLeavesNoFile()
    {
        Subject subject;
        const auto end = subject.read();
        QVERIFY2(end.ok(), end ? "" : end.error().text.c_str());
        QVERIFY(*end < subject.last);
        QCOMPARE(subject.finished, 1);
        QVERIFY(QDir(subject.directory.path()).isEmpty());
        QCOMPARE_LT(subject.readings.spooledBytes() * 5, subject.mostSpooled);
    }

    void withoutRoomItIsGivenUpWithAdvice()
    {
        Subject subject;
        subject.hasRoom = false;
        QVERIFY(subject.read().error().text.find("free space on its disk") != std::string::npos);
        QCOMPARE(subject.finished, 0);
    }
};

} // namespace dsmsg::node::slowBackup

DSMSG_SUITE(dsmsg::node::slowBackup::TestBackupReadings)
#include "tst_backup_readings.moc"

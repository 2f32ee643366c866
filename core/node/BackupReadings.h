// SPDX-License-Identifier: GPL-3.0-or-later
//
// The backups that clients read from this node. A reading ends when it reaches the end of the state, which
// keeps growing. So for a client that is not catching up with the writers, the node reads ahead at disk speed
// into an unnamed file, the spool. The client then gets the rest from there, however long that takes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include <QString>
#include <QTimer>

#include "core/base/Clock.h"
#include "core/base/Result.h"
#include "core/state/snapshots/SnapshotSource.h"
#include "core/storage/directory/SystemFiles.h"

namespace dsmsg::node {

/// This class is used only in the apply thread.
class BackupReadings
{
public:
    /// A reading's progress is checked after this long. It is dropped after `idleMax` without a request.
    static constexpr Duration window = std::chrono::seconds(5);
    static constexpr Duration idleMax = std::chrono::minutes(2);

    struct Surroundings
    {
        std::function<Result<messaging::StateChunk>(std::uint64_t position, const messaging::SnapshotReader&)>
            read;
        std::function<Seq()> lastSeq;
        std::function<bool()> hasRoom; ///< whether the disk has space to spare
        std::function<Instant()> now;
        std::function<void()> finished; ///< called when a client gets its last piece
    };

    /// The spools are created in `directory`. `parent` lives in the apply thread.
    BackupReadings(QString directory, Surroundings surroundings, QObject* parent);

    /// The encoded piece that continues `position`. `id`: see ReadState.
    Result<std::string> read(std::uint64_t position, std::uint64_t id);
    /// The disk space that the spools take. They give it up when the disk runs short.
    std::uint64_t spooledBytes() const;
    void close();

private:
    /// A place in the file.
    struct Record
    {
        std::uint64_t position = 0;
        std::uint64_t offset = 0;
    };
    struct Spool
    {
        storage::Descriptor file;
        Record asked; ///< the record that was requested last
        Record next;  ///< follows `asked`
        Record end;   ///< not written yet
        std::uint64_t freed = 0; ///< the bytes before this offset are a hole
        bool isComplete = false;
    };
    struct Reading
    {
        Instant askedAt;
        Instant judgedAt;
        Seq through;      ///< how far the client had read at `judgedAt`
        Seq lastSeq;      ///< same
        int roomless = 0; ///< spools that were given up
        std::optional<Spool> spool{};
    };

    void judge(Reading& reading, const messaging::StateChunk& chunk);
    /// The piece that continues `position`; none: the spool does not have it.
    std::optional<std::string> fromSpool(std::uint64_t id, Spool& spool, std::uint64_t position) const;
    bool readAhead(std::uint64_t id, Spool& spool) const;
    void tend();

    const QString directory_;
    const Surroundings surroundings_;
    std::map<std::uint64_t, Reading> readings_;
    QTimer timer_;
};

} // namespace dsmsg::node

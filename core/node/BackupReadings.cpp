// SPDX-License-Identifier: GPL-3.0-or-later
//
// A record in the file: the position after its piece u64, the length of the piece u64, the piece.
#include "core/node/BackupReadings.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/state/snapshots/Snapshot.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::node {

namespace {

constexpr std::size_t readingsMax = 16;
constexpr int piecesPerTurn = 32;
constexpr int roomlessMax = 3;
constexpr std::size_t recordHeadBytes = 2 * sizeof(std::uint64_t);

} // namespace

BackupReadings::BackupReadings(QString directory, Surroundings surroundings, QObject* parent)
    : directory_(std::move(directory))
    , surroundings_(std::move(surroundings))
    , timer_(parent)
{
    timer_.setSingleShot(true);
    timer_.callOnTimeout([this] { tend(); });
}

void BackupReadings::close()
{
    timer_.stop();
    readings_.clear();
}

std::uint64_t BackupReadings::spooledBytes() const
{
    std::uint64_t bytes = 0;
    for (const auto& [id, reading] : readings_)
        bytes += reading.spool ? reading.spool->end.offset - reading.spool->freed : 0;
    return bytes;
}

Result<std::string> BackupReadings::read(std::uint64_t position, std::uint64_t id)
{
    const Instant now = surroundings_.now();
    if (id != 0 && readings_.size() < readingsMax)
        readings_.try_emplace(id, Reading{now, now, Seq(position), surroundings_.lastSeq()});
    const auto known = readings_.find(id);
    Reading* reading = known != readings_.end() ? &known->second : nullptr;
    if (reading != nullptr) {
        reading->askedAt = now;
        if (!timer_.isActive())
            timer_.start(0);
        if (auto piece = reading->spool ? fromSpool(id, *reading->spool, position) : std::nullopt)
            return std::move(*piece);
        reading->spool.reset();
        if (reading->roomless >= roomlessMax)
            return Error{
                Error::Kind::LimitReached,
                "The cluster writes about as fast as this backup is read, and the node has no space to "
                "buffer the difference. Run the backup closer to the node, or free space on its disk"};
    }
    const Release client = id == 0 ? Release::V1_0 : Release::V1_1;
    const auto chunk = surroundings_.read(position, {id, client});
    if (!chunk)
        return chunk.error();
    if (chunk->finished)
        surroundings_.finished();
    if (reading != nullptr && chunk->finished)
        readings_.erase(known);
    else if (reading != nullptr && now - reading->judgedAt >= window && !chunk->rewinds())
        judge(*reading, *chunk);
    return messaging::encodeChunk(*chunk, client);
}

void BackupReadings::judge(Reading& reading, const messaging::StateChunk& chunk)
{
    const Seq lastSeq = surroundings_.lastSeq();
    const std::uint64_t read = chunk.through() - std::exchange(reading.through, chunk.through());
    const std::uint64_t arrived = lastSeq - std::exchange(reading.lastSeq, lastSeq);
    reading.judgedAt = surroundings_.now();
    if (read > 2 * arrived)
        return;
    const QString path = directory_ + QLatin1String("/backup.spool");
    storage::Descriptor file(path, O_RDWR | O_CREAT | O_TRUNC);
    if (!file.valid() || !storage::removeFile(path)) {
        ++reading.roomless;
        return;
    }
    const Record first{chunk.nextPosition(), 0};
    reading.spool = Spool{std::move(file), first, first, first};
    timer_.start(0);
}

std::optional<std::string> BackupReadings::fromSpool(std::uint64_t id, Spool& spool,
                                                     std::uint64_t position) const
{
    const Record record = position == spool.next.position ? spool.next : spool.asked;
    if (record.position != position || (record.offset == spool.end.offset && !readAhead(id, spool)))
        return std::nullopt;
    std::array<char, recordHeadBytes> head{};
    const auto at = static_cast<off_t>(record.offset);
    if (spool.file.readAll(head.data(), head.size(), at) != ssize_t{recordHeadBytes})
        return std::nullopt;
    std::string piece(storage::loadLittle<std::uint64_t>(&head[sizeof(std::uint64_t)]), '\0');
    if (spool.file.readAll(piece.data(), piece.size(), at + off_t{recordHeadBytes}) != std::ssize(piece))
        return std::nullopt;
    spool.asked = record;
    // A client repeats only its last request.
    if (at > 0 && spool.file.punch(0, at) == 0)
        spool.freed = record.offset;
    if (const std::uint64_t end = record.offset + recordHeadBytes + piece.size();
        spool.isComplete && end == spool.end.offset) {
        spool.next = record;
        surroundings_.finished();
    } else {
        spool.next = {storage::loadLittle<std::uint64_t>(head.data()), end};
    }
    return piece;
}

bool BackupReadings::readAhead(std::uint64_t id, Spool& spool) const
{
    const auto chunk = surroundings_.read(spool.end.position, {id});
    if (!chunk || chunk->rewinds())
        return false;
    const std::string piece = messaging::encodeChunk(*chunk);
    std::string record;
    storage::appendLittle(record, chunk->nextPosition());
    storage::appendLittle(record, std::uint64_t{piece.size()});
    if (!spool.file.writeAll(record.append(piece), static_cast<off_t>(spool.end.offset)))
        return false;
    spool.end = {chunk->nextPosition(), spool.end.offset + record.size()};
    spool.isComplete = chunk->finished.has_value();
    return true;
}

void BackupReadings::tend()
{
    const Instant now = surroundings_.now();
    std::erase_if(readings_, [now](const auto& known) { return now - known.second.askedAt > idleMax; });
    bool more = false;
    for (auto& [id, reading] : readings_) {
        if (!reading.spool)
            continue;
        bool works = surroundings_.hasRoom();
        for (int pieces = 0; works && !reading.spool->isComplete && pieces < piecesPerTurn; ++pieces)
            works = readAhead(id, *reading.spool);
        more = more || (works && !reading.spool->isComplete);
        if (!works) {
            reading.spool.reset();
            ++reading.roomless;
        }
    }
    if (!readings_.empty())
        timer_.start(more ? Milliseconds(1) : Milliseconds(250));
}

} // namespace dsmsg::node

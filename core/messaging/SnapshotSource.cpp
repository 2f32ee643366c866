// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/SnapshotSource.h"

#include <algorithm>

#include "core/base/Cbor.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t bookmarkBit = std::uint64_t{1} << 62; // no seq has it
constexpr std::size_t bookmarksMax = 16'384;
/// The last piece must take all leaves that workers have changed since the piece before it.
constexpr std::size_t leafBytesPerMessageByte = 4;

/// Follows from all that the receiver was sent, so that two sources agree on it only if they agree on that.
std::uint64_t bookmarkAfter(const StateChunk& chunk, std::uint64_t stamp)
{
    CborWriter writer;
    for (const std::uint64_t number : {chunk.fromBookmark, chunk.through().value, stamp})
        writer.unsignedInteger(number);
    for (const Leaf& leaf : chunk.leaves)
        writer.unsignedInteger(crc32(leaf.entries, crc32(leaf.end, crc32(leaf.first))));
    return hashOf(writer.buffer()) % bookmarkBit + bookmarkBit;
}

} // namespace

Result<StateChunk> SnapshotSource::read(std::uint64_t position, std::size_t bytesMax)
{
    Bookmark from{0, Seq(position), 0};
    if (position >= bookmarkBit) {
        const auto known = std::ranges::find(bookmarks_, position, &Bookmark::position);
        if (known == bookmarks_.end()) {
            StateChunk rewinding;
            rewinding.fromBookmark = position;
            return rewinding;
        }
        from = *known;
    }
    auto chunk = store_.readChunk(from.through, bytesMax);
    if (!chunk)
        return chunk;
    chunk->fromBookmark = from.position;
    if (chunk->finished) {
        const std::size_t leafBytes = std::min(bytesMax, SIZE_MAX / leafBytesPerMessageByte);
        auto written = store_.leavesAfter(from.stamp, leafBytes * leafBytesPerMessageByte);
        if (!written)
            return written.error();
        if (written->more) {
            StateChunk unfinished;
            unfinished.after = chunk->after;
            unfinished.segments = std::move(chunk->segments);
            unfinished.remnants = chunk->remnants;
            unfinished.fromBookmark = from.position;
            *chunk = std::move(unfinished);
        }
        chunk->leaves = std::move(written->leaves);
        from.stamp = written->stamp;
    }
    if (!chunk->finished && from.stamp != 0) {
        chunk->toBookmark = bookmarkAfter(*chunk, from.stamp);
        bookmarks_.push_front({chunk->toBookmark, chunk->through(), from.stamp});
        bookmarks_.resize(std::min(bookmarks_.size(), bookmarksMax));
    }
    return chunk;
}

} // namespace dsmsg::messaging

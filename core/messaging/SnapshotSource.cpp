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
constexpr std::size_t bytesPerRun = 4;

/// Follows from all that the receiver was sent, so that two sources agree on it only if they agree on that.
std::uint64_t bookmarkAfter(const StateChunk& chunk, std::uint64_t stamp, DeliverySeq delivered)
{
    CborWriter writer;
    for (const std::uint64_t number : {chunk.fromBookmark, chunk.through().value, stamp, delivered.value})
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
        if (auto added = addChanging(*chunk, from, bytesMax); !added)
            return added.error();
    }
    if (!chunk->finished && (from.stamp != 0 || from.delivered)) {
        chunk->toBookmark = bookmarkAfter(*chunk, from.stamp, from.delivered);
        bookmarks_.push_front({chunk->toBookmark, chunk->through(), from.stamp, from.delivered});
        bookmarks_.resize(std::min(bookmarks_.size(), bookmarksMax));
    }
    return chunk;
}

Result<void> SnapshotSource::addChanging(StateChunk& chunk, Bookmark& from, std::size_t bytesMax)
{
    const std::size_t leafBytes = std::min(bytesMax, SIZE_MAX / leafBytesPerMessageByte);
    auto written = store_.leavesAfter(from.stamp, leafBytes * leafBytesPerMessageByte);
    if (!written)
        return written.error();
    chunk.leaves = std::move(written->leaves);
    from.stamp = written->stamp;
    bool more = written->more;

    if (const AppliedState state = store_.applied(); state.forgetting.hasBegun()) {
        auto runs = store_.deliveredAfter(from.delivered, bytesMax / bytesPerRun + 1);
        if (!runs)
            return runs.error();
        chunk.deliveredAfter = from.delivered;
        chunk.deliveries = std::move(*runs);
        for (const DeliveryRun& run : chunk.deliveries)
            from.delivered = from.delivered + run.count;
        more = more || from.delivered < state.delivery.last;
    }
    if (more) {
        chunk.finished.reset();
        chunk.cursors.clear();
        chunk.rules.clear();
        chunk.tokens.clear();
        chunk.parts.clear();
        chunk.removed.clear();
        chunk.forgotten.clear();
    }
    return {};
}

} // namespace dsmsg::messaging

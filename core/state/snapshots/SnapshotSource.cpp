// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/snapshots/SnapshotSource.h"

#include <algorithm>
#include <utility>

#include "core/base/Cbor.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t bookmarkBit = std::uint64_t{1} << 62; // tells a bookmark from a seq
constexpr std::size_t placesMax = 4096;
constexpr std::size_t placesPerReaderMax = 64; // requests may be repeated, or come late
constexpr std::size_t uncheckedRangesMax = 64;
constexpr std::size_t growthMax = 32; // the largest factor by which a piece may grow
constexpr std::size_t grownBytesMax = std::size_t{4} << 20;
/// A piece may check this many times its size in rows for removals, since checking sends almost nothing.
constexpr std::size_t checkedBytesPerMessageByte = 8;
/// Fewer removals than this are deferred to a later piece. So the reader rewrites its rows less often, and a
/// short backup needs no later format.
constexpr std::uint64_t removalsPerPieceLeast = 4096;
/// Leaves get this many times a piece's size: the last piece must hold all that changed since the one before.
constexpr std::size_t leafBytesPerMessageByte = 4;
constexpr std::size_t bytesPerRun = 4;

std::size_t timesOrMost(std::size_t bytes, std::size_t factor)
{
    return std::min(bytes, SIZE_MAX / factor) * factor;
}

/// The next bookmark: a hash of all that was sent, so two sources agree on it only if they sent the same.
std::uint64_t bookmarkAfter(const StateChunk& chunk, std::uint64_t stamp, DeliverySeq delivered)
{
    CborWriter writer;
    for (const std::uint64_t number : {chunk.fromBookmark, chunk.through().value, stamp, delivered.value})
        writer.unsignedInteger(number);
    for (const Leaf& leaf : chunk.leaves)
        writer.unsignedInteger(crc32(leaf.entries, crc32(leaf.end, crc32(leaf.first))));
    writeRanges(writer, chunk.removed);
    writeRanges(writer, chunk.forgotten);
    return hashOf(writer.buffer()) % bookmarkBit + bookmarkBit;
}

void addUnchecked(std::vector<SeqRange>& unchecked, std::span<const SeqRange> more)
{
    unchecked.insert(unchecked.end(), more.begin(), more.end());
    normalise(unchecked);
    if (unchecked.size() > uncheckedRangesMax)
        unchecked = {hullOf(unchecked.front(), unchecked.back())};
}

void leaveUnfinished(StateChunk& chunk)
{
    chunk.finished.reset();
    chunk.cursors.clear();
    chunk.rules.clear();
    chunk.tokens.clear();
    chunk.parts.clear();
}

} // namespace

std::optional<SnapshotSource::Place> SnapshotSource::placeOf(std::uint64_t position,
                                                             const SnapshotReader& reader) const
{
    for (const Place& known : places_) {
        if (known.reader == reader.id && known.position == position)
            return known;
    }
    if (position >= bookmarkBit)
        return std::nullopt;
    Place place{
        .reader = reader.id, .position = position, .through = Seq(position), .appliedBytes = appliedBytes_};
    if (position > 0 && reader.release < Release::V1_1)
        return place; // what this reader has missed is unknown, so it gets all recent removals
    place.serial = recent_.serial();
    if (const AppliedState state = store_.applied();
        position > 0 && state.kept.messages < state.lastSeq.value)
        place.unchecked = {{Seq(1), position}};
    return place;
}

void SnapshotSource::remember(Place place)
{
    std::size_t ofReader = 0;
    std::erase_if(places_, [&](const Place& known) {
        if (known.reader != place.reader)
            return false;
        if (known.position != place.position)
            return ++ofReader >= placesPerReaderMax;
        // Two pieces end here, and the reader may have either.
        place.serial = std::min(place.serial, known.serial);
        addUnchecked(place.unchecked, known.unchecked);
        return true;
    });
    places_.push_front(std::move(place));
    if (places_.size() > placesMax)
        places_.pop_back();
}

Result<StateChunk> SnapshotSource::read(std::uint64_t position, std::size_t bytesMax,
                                        const SnapshotReader& reader)
{
    std::optional<Place> place = placeOf(position, reader);
    if (!place) {
        StateChunk rewinding;
        rewinding.fromBookmark = position;
        return rewinding;
    }
    if (const std::uint64_t arrived = appliedBytes_ - std::exchange(place->appliedBytes, appliedBytes_);
        reader.keepsUp)
        bytesMax = std::min(bytesMax + 2 * arrived,
                            std::max(bytesMax, std::min(timesOrMost(bytesMax, growthMax), grownBytesMax)));
    auto chunk = store_.readChunk(place->through, bytesMax);
    if (!chunk)
        return chunk;
    chunk->fromBookmark = position >= bookmarkBit ? position : 0;

    const bool hasAllMessages = chunk->finished.has_value();
    const auto moreChanging = hasAllMessages ? addChanging(*chunk, *place, bytesMax) : Result<bool>(false);
    if (!moreChanging)
        return moreChanging.error();
    if (*moreChanging)
        leaveUnfinished(*chunk);
    if (reader.release >= Release::V1_1) {
        const auto moreRemovals = addRemovals(*chunk, *place, bytesMax);
        if (!moreRemovals)
            return moreRemovals.error();
        if (*moreRemovals)
            leaveUnfinished(*chunk);
    } else if (chunk->finished) {
        RecentRemovals::Changes changes = recent_.since(place->serial, chunk->after);
        chunk->removed = std::move(changes.removed);
        chunk->forgotten = std::move(changes.forgotten);
    }

    if (chunk->finished)
        return chunk;
    if (hasAllMessages || chunk->fromBookmark != 0)
        chunk->toBookmark = bookmarkAfter(*chunk, place->stamp, place->delivered);
    place->through = chunk->through();
    place->position = chunk->nextPosition();
    remember(std::move(*place));
    return chunk;
}

Result<bool> SnapshotSource::addChanging(StateChunk& chunk, Place& place, std::size_t bytesMax)
{
    // The store reads all tokens for each of these pieces, so many users call for fewer, larger pieces.
    const std::size_t leafBytes = std::max(timesOrMost(bytesMax, leafBytesPerMessageByte),
                                           chunk.tokens.size() / tokensMax * grownBytesMax / 10);
    auto written = store_.leavesAfter(place.stamp, leafBytes);
    if (!written)
        return written.error();
    chunk.leaves = std::move(written->leaves);
    place.stamp = written->stamp;
    bool more = written->more;
    if (const AppliedState state = store_.applied(); state.forgetting.hasBegun()) {
        auto runs = store_.deliveredAfter(place.delivered, bytesMax / bytesPerRun + 1);
        if (!runs)
            return runs.error();
        chunk.deliveredAfter = place.delivered;
        chunk.deliveries = std::move(*runs);
        for (const DeliveryRun& run : chunk.deliveries)
            place.delivered = place.delivered + run.count;
        more = more || place.delivered < state.delivery.last;
    }
    return more;
}

Result<bool> SnapshotSource::addRemovals(StateChunk& chunk, Place& place, std::size_t bytesMax)
{
    RecentRemovals::Changes changes = recent_.since(place.serial, chunk.after);
    addUnchecked(place.unchecked, changes.unknown);
    const std::uint64_t count = countOf(changes.removed) + countOf(changes.forgotten);
    if (count > 0 && count < removalsPerPieceLeast && place.unchecked.empty() && !chunk.finished)
        return false;
    place.serial = recent_.serial();

    std::vector<SeqRange>& unchecked = place.unchecked;
    for (std::size_t left = timesOrMost(bytesMax, checkedBytesPerMessageByte);
         left > 0 && !unchecked.empty();) {
        const auto page = store_.tombstones(unchecked.front(), left);
        if (!page)
            return page.error();
        for (const Tombstone& tombstone : page->tombstones)
            changes.removed.push_back({tombstone.seq, 1});
        changes.forgotten.insert(changes.forgotten.end(), page->gaps.begin(), page->gaps.end());
        left -= std::min(left, page->bytes);
        unchecked.front() = {page->end, unchecked.front().end() - page->end};
        if (unchecked.front().count == 0)
            unchecked.erase(unchecked.begin());
    }
    chunk.removed = std::move(changes.removed);
    chunk.forgotten = std::move(changes.forgotten);
    normalise(chunk.removed);
    normalise(chunk.forgotten);
    if (chunk.namesRemovals() && (!chunk.finished || !unchecked.empty()))
        chunk.lastRemoval = store_.applied().forgetting.lastRemoval;
    return !unchecked.empty();
}

} // namespace dsmsg::messaging

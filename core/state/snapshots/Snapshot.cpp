// SPDX-License-Identifier: GPL-3.0-or-later
//
// A chunk is [version, CRC of the body, body]; the body [after, [segment ...], finished or null, [recipient,
// seq, ...] of the cursors, [rule ...], [first, count ...] of what was removed lately, and in version 4
// [token ...], and in version 5 [key, value, ...] of the parts, and in version 7 whether tombstones are
// marked, the two bookmarks and [first, end, entries, ...] of the leaves; a segment [firstSeq, count, term,
// index, [skipped ...], command]; finished [index, term, lastSeq, hash, newestReceive, watermark, last
// delivery, highest delivered, late, reordered, orderHash, first kept, messages kept, bytes kept]. Version 9
// goes on with the three numbers of ForgettingState, of which the last is 0 unless it is finished, the
// delivery seq before its runs, [first, count, late, ...] of the runs, and [first, count
// ...] of what was forgotten lately.
#include "core/state/snapshots/Snapshot.h"

#include <algorithm>
#include <utility>

#include "core/base/Cbor.h"
#include "core/messaging/compat/ChunkVersions.h"
#include "core/state/snapshots/SnapshotPieces.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t chunkVersion = formatsOf(thisRelease).snapshot;
constexpr std::uint64_t stateFields = 14;
constexpr Seq seqMax(std::uint64_t{1} << 62);

std::uint64_t bodyFields(std::uint64_t version)
{
    return 3 + std::min(version, partChunkVersion) + (version >= leafChunkVersion ? 4 : 0) +
           (version >= forgettingChunkVersion ? 6 : 0) + (version >= taggedChunkVersion ? 1 : 0);
}

void write(CborWriter& writer, const StateSegment& segment)
{
    writer.array(6);
    writer.unsignedInteger(segment.firstSeq.value);
    writer.unsignedInteger(segment.count);
    writer.unsignedInteger(segment.term.value);
    writer.unsignedInteger(segment.index.value);
    writer.array(segment.skipped.size());
    for (const std::uint32_t position : segment.skipped)
        writer.unsignedInteger(position);
    writer.bytes(segment.command);
}

void write(CborWriter& writer, const AppliedState& state)
{
    writer.array(stateFields);
    writer.unsignedInteger(state.index.value);
    writer.unsignedInteger(state.term.value);
    writer.unsignedInteger(state.lastSeq.value);
    writer.bytes(state.hash.view());
    writer.integer(state.newestReceive.time_since_epoch().count());
    writer.integer(state.delivery.watermark.time_since_epoch().count());
    writer.unsignedInteger(state.delivery.last.value);
    writer.unsignedInteger(state.delivery.highest.value);
    writer.unsignedInteger(state.delivery.late);
    writer.unsignedInteger(state.delivery.reordered);
    writer.unsignedInteger(state.delivery.orderHash);
    writer.unsignedInteger(state.kept.first.value);
    writer.unsignedInteger(state.kept.messages);
    writer.unsignedInteger(state.kept.bytes);
}

std::uint32_t readWord(CborReader& reader)
{
    const std::uint64_t value = reader.unsignedInteger();
    if (value > UINT32_MAX)
        reader.fail();
    return static_cast<std::uint32_t>(value);
}

StateSegment readSegment(CborReader& reader)
{
    StateSegment segment;
    if (reader.array() != 6)
        reader.fail();
    segment.firstSeq = Seq(reader.unsignedInteger());
    segment.count = reader.unsignedInteger();
    segment.term = Term(reader.unsignedInteger());
    segment.index = LogIndex(reader.unsignedInteger());
    for (std::uint64_t n = reader.array(); n > 0 && reader.ok(); --n)
        segment.skipped.push_back(readWord(reader));
    segment.command = reader.bytes();
    return segment;
}

AppliedState readState(CborReader& reader)
{
    AppliedState state;
    if (reader.array() != stateFields)
        reader.fail();
    state.index = LogIndex(reader.unsignedInteger());
    state.term = Term(reader.unsignedInteger());
    state.lastSeq = Seq(reader.unsignedInteger());
    const std::string_view hash = reader.bytes();
    if (hash.size() == state.hash.bytes.size())
        std::ranges::copy(hash, reinterpret_cast<char*>(state.hash.bytes.data()));
    else
        reader.fail();
    state.newestReceive = UnixTime(Duration(reader.integer()));
    state.delivery.watermark = UnixTime(Duration(reader.integer()));
    state.delivery.last = DeliverySeq(reader.unsignedInteger());
    state.delivery.highest = Seq(reader.unsignedInteger());
    state.delivery.late = reader.unsignedInteger();
    state.delivery.reordered = reader.unsignedInteger();
    state.delivery.orderHash = reader.unsignedInteger();
    state.kept.first = Seq(reader.unsignedInteger());
    state.kept.messages = reader.unsignedInteger();
    state.kept.bytes = reader.unsignedInteger();
    return state;
}

void write(CborWriter& writer, const std::vector<InboxCursor>& cursors)
{
    writer.array(2 * cursors.size());
    for (const InboxCursor& cursor : cursors) {
        writer.text(cursor.recipient);
        writer.unsignedInteger(cursor.seq.value);
    }
}

std::vector<InboxCursor> readCursors(CborReader& reader)
{
    std::vector<InboxCursor> cursors;
    const std::uint64_t values = reader.array();
    if (values % 2 != 0 || values / 2 > cursorsMax)
        reader.fail();
    for (std::uint64_t n = 0; n < values && reader.ok(); n += 2) {
        std::string recipient(reader.text());
        cursors.push_back({std::move(recipient), Seq(reader.unsignedInteger())});
    }
    return cursors;
}

std::vector<RetentionRule> readRules(CborReader& reader)
{
    std::vector<RetentionRule> rules;
    const std::uint64_t count = reader.array();
    if (count > retentionRulesMax)
        reader.fail();
    for (std::uint64_t n = 0; n < count && reader.ok(); ++n)
        rules.push_back(readRecord<RetentionRule>(reader));
    return rules;
}

std::vector<Token> readTokens(CborReader& reader)
{
    std::vector<Token> tokens;
    const std::uint64_t count = reader.array();
    if (count > tokensMax + hooksMax + usersMax)
        reader.fail();
    for (std::uint64_t n = 0; n < count && reader.ok(); ++n)
        tokens.push_back(readRecord<Token>(reader));
    return tokens;
}

std::vector<StatePart> readParts(CborReader& reader)
{
    std::vector<StatePart> parts;
    for (std::uint64_t n = reader.array(); n > 1 && reader.ok(); n -= 2) {
        std::string key(reader.bytes());
        parts.push_back({std::move(key), std::string(reader.bytes())});
    }
    return parts;
}

void writeLeaves(CborWriter& writer, const StateChunk& chunk)
{
    writer.boolean(chunk.tombstones == TombstoneForm::Marked);
    writer.unsignedInteger(chunk.fromBookmark);
    writer.unsignedInteger(chunk.toBookmark);
    writer.array(3 * chunk.leaves.size());
    for (const Leaf& leaf : chunk.leaves) {
        writer.bytes(leaf.first);
        writer.bytes(leaf.end);
        writer.bytes(leaf.entries);
    }
}

void readLeaves(CborReader& reader, StateChunk& chunk)
{
    chunk.tombstones = reader.boolean() ? TombstoneForm::Marked : TombstoneForm::Plain;
    chunk.fromBookmark = reader.unsignedInteger();
    chunk.toBookmark = reader.unsignedInteger();
    for (std::uint64_t n = reader.array(); n > 2 && reader.ok(); n -= 3) {
        Leaf& leaf = chunk.leaves.emplace_back();
        for (std::string* field : {&leaf.first, &leaf.end, &leaf.entries})
            *field = reader.bytes();
    }
}

void writeForgetting(CborWriter& writer, const StateChunk& chunk)
{
    const ForgettingState state =
        chunk.finished ? chunk.finished->forgetting : ForgettingState{{}, chunk.lastRemoval};
    writer.integer(chunk.forgetsSince.time_since_epoch().count());
    writer.integer(state.lastRemoval.time_since_epoch().count());
    writer.unsignedInteger(state.forgotten);
    writer.unsignedInteger(chunk.deliveredAfter.value);
    writer.array(3 * chunk.deliveries.size());
    for (const DeliveryRun& run : chunk.deliveries) {
        writer.unsignedInteger(run.firstSeq.value);
        writer.unsignedInteger(run.count);
        writer.boolean(run.late);
    }
    writeRanges(writer, chunk.forgotten);
}

void readForgetting(CborReader& reader, std::uint64_t version, StateChunk& chunk)
{
    const ForgettingState state{UnixTime(readDuration(reader, timeMax)),
                                UnixTime(readDuration(reader, timeMax)), reader.unsignedInteger()};
    chunk.forgetsSince = state.since;
    if (chunk.finished)
        chunk.finished->forgetting = state;
    else
        chunk.lastRemoval = state.lastRemoval;
    chunk.deliveredAfter = DeliverySeq(reader.unsignedInteger());
    for (std::uint64_t n = reader.array(); n > 2 && reader.ok(); n -= 3)
        chunk.deliveries.push_back(
            {Seq(reader.unsignedInteger()), reader.unsignedInteger(), reader.boolean()});
    chunk.forgotten = readRanges(reader, UINT64_MAX);
    const bool isBlank = state == ForgettingState() && !chunk.deliveredAfter && chunk.deliveries.empty() &&
                         chunk.forgotten.empty();
    if (!state.hasBegun() && (version == forgettingChunkVersion || !isBlank))
        reader.fail();
}

/// Whether the runs and the forgotten ranges name only messages up to the end of the chunk.
bool hasOrderedForgetting(const StateChunk& chunk)
{
    const Seq end = chunk.through().next();
    std::uint64_t left = chunk.through() - Seq(chunk.deliveredAfter.value);
    for (const DeliveryRun& run : chunk.deliveries) {
        if (run.count == 0 || run.count > left || (run.firstSeq ? run.count > end - run.firstSeq : run.late))
            return false;
        left -= run.count;
    }
    return chunk.forgotten.empty() || chunk.forgotten.back().end() <= end;
}

bool hasOrderedLeaves(const StateChunk& chunk)
{
    if (chunk.toBookmark == 0 && !chunk.finished)
        return chunk.leaves.empty() &&
               (!chunk.rewinds() || (chunk.segments.empty() && !chunk.namesRemovals()));
    return (chunk.toBookmark == 0 || !chunk.finished) &&
           std::ranges::all_of(chunk.leaves, [](const Leaf& leaf) {
               return leaf.isShared() && leaf.first < leaf.end && leaf.end <= spaceEnd(sharedSpace);
           });
}

/// The version in which to encode a chunk: one that release 1.0 reads, unless the content needs a later one.
/// A backup by 1.0 decodes only tokens and rules, and copies the rest unread, so only their fields count.
std::uint64_t versionOf(const StateChunk& chunk, Release reader)
{
    Need need;
    for (const Token& token : chunk.tokens)
        need.add(needOf(RecordView(token)));
    for (const RetentionRule& rule : chunk.rules)
        need.add(needOf(RecordView(rule)));
    for (const ReleaseMark& mark : releaseMarks) {
        if (reader >= Release::V1_1 && std::ranges::count(chunk.parts, mark.key, &StatePart::key) > 0)
            need.add({mark.release});
    }
    if (!chunk.finished && chunk.namesRemovals())
        need.add({Release::V1_1});
    if (need.release > Release::V1_0)
        return formatsOf(need.release).snapshot;
    return chunk.withTopics || std::ranges::any_of(chunk.parts, isAboutTopics) ? topicsChunkVersion
                                                                               : hookChunkVersion;
}

} // namespace

Error invalidPiece(const std::string& what)
{
    return {Error::Kind::Invalid, "A piece of a snapshot " + what};
}

bool SegmentOrder::take(const StateSegment& segment, const StateChunk& chunk)
{
    const bool forgets = chunk.forgetsSince != UnixTime();
    if (segment.isGap())
        return forgets;
    if (segment.index < (forgets && index ? index : index.next()) || segment.term < term)
        return false;
    index = segment.index;
    term = segment.term;
    return true;
}

bool isOrdered(const StateChunk& chunk)
{
    Seq next = chunk.after.next();
    SegmentOrder order;
    for (const StateSegment& segment : chunk.segments) {
        if (segment.firstSeq != next || segment.count == 0 || segment.count > seqMax - next ||
            !order.take(segment, chunk))
            return false;
        next = segment.endSeq();
    }
    if (!hasOrderedLeaves(chunk) || !hasOrderedForgetting(chunk) ||
        (!chunk.removed.empty() && chunk.removed.back().end() > next))
        return false;
    const auto& finished = chunk.finished;
    if (!finished)
        return chunk.cursors.empty() && chunk.rules.empty() && chunk.tokens.empty() && chunk.parts.empty();
    if (finished->kept.first > finished->lastSeq.next())
        return false;
    const auto beyond = [&](const InboxCursor& cursor) { return cursor.seq > finished->lastSeq; };
    return std::ranges::none_of(chunk.cursors, beyond) &&
           (finished->lastSeq == chunk.through() && finished->index >= order.index &&
            finished->term >= order.term);
}

std::string encodeChunk(const StateChunk& chunk, Release reader)
{
    std::size_t bytes = 128;
    for (const StateSegment& segment : chunk.segments)
        bytes += 64 + segment.command.size() + 5 * segment.skipped.size();
    for (const StatePart& part : chunk.parts)
        bytes += 8 + part.key.size() + part.value.size();
    for (const Leaf& leaf : chunk.leaves)
        bytes += 16 + leaf.bytes();
    const std::uint64_t version = versionOf(chunk, reader);
    CborWriter body(bytes);
    body.array(bodyFields(version));
    body.unsignedInteger(chunk.after.value);
    body.array(chunk.segments.size());
    for (const StateSegment& segment : chunk.segments)
        write(body, segment);
    if (chunk.finished)
        write(body, *chunk.finished);
    else
        body.null();
    write(body, chunk.cursors);
    body.array(chunk.rules.size());
    for (const RetentionRule& rule : chunk.rules)
        writeRecord(body, rule);
    writeRanges(body, chunk.removed);
    body.array(chunk.tokens.size());
    for (const Token& token : chunk.tokens)
        writeRecord(body, token);
    body.array(2 * chunk.parts.size());
    for (const StatePart& part : chunk.parts) {
        body.bytes(part.key);
        body.bytes(part.value);
    }
    writeLeaves(body, chunk);
    writeForgetting(body, chunk);
    if (version >= taggedChunkVersion)
        body.boolean(chunk.withTopics);
    CborWriter writer(body.buffer().size() + 32);
    writer.array(3);
    writer.unsignedInteger(version);
    writer.unsignedInteger(crc32(body.buffer()));
    writer.bytes(body.buffer());
    return writer.take();
}

Result<StateChunk> decodeChunk(std::string_view encoded)
{
    CborReader outer(encoded);
    if (outer.array() != 3)
        return invalidPiece("is damaged");
    const std::uint64_t version = outer.unsignedInteger();
    if (outer.ok() && (version < formatsOf(Release::V0_1).snapshot || version > chunkVersion))
        return invalidPiece("has version " + std::to_string(version) +
                            ", which this program does not know: upgrade it");
    const std::uint64_t crc = outer.unsignedInteger();
    const std::string_view body = outer.bytes();
    if (!outer.finished() || crc != crc32(body))
        return invalidPiece("is damaged");

    CborReader reader(body);
    StateChunk chunk;
    if (reader.array() != bodyFields(version))
        reader.fail();
    chunk.after = Seq(reader.unsignedInteger());
    for (std::uint64_t n = reader.array(); n > 0 && reader.ok(); --n)
        chunk.segments.push_back(readSegment(reader));
    if (!reader.skipNull())
        chunk.finished = readState(reader);
    chunk.cursors = readCursors(reader);
    chunk.rules = readRules(reader);
    chunk.removed = readRanges(reader, UINT64_MAX);
    if (version >= tokenChunkVersion)
        chunk.tokens = readTokens(reader);
    if (version >= partChunkVersion)
        chunk.parts = readParts(reader);
    if (version == markedChunkVersion)
        chunk.tombstones = TombstoneForm::Marked;
    if (version >= leafChunkVersion)
        readLeaves(reader, chunk);
    if (version >= forgettingChunkVersion)
        readForgetting(reader, version, chunk);
    chunk.withTopics = version >= taggedChunkVersion ? reader.boolean() : version == topicsChunkVersion;
    if (!reader.finished())
        return invalidPiece("is damaged");
    if (!isOrdered(chunk) || (version < taggedChunkVersion && !chunk.finished && chunk.namesRemovals()))
        return invalidPiece("is not in order");
    return chunk;
}

} // namespace dsmsg::messaging

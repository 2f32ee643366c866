// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/TwinStore.h"

#include <algorithm>

#include "app/sim/world/Text.h"

namespace dsmsg::sim {

using testing::MemoryStore;

/// Runs `call` on the product's store, and compares the result with `expected` from the memory store.
template <class Value, class Call>
Result<Value> TwinStore::both(const char* what, Result<Value> expected, const Call& call) const
{
    if (real_ == nullptr)
        return expected;
    Result<Value> answer = call(real_->state());
    if (!answer && expected)
        complain_(text("the state store cannot ", what, ": ", answer.error().text));
    else if (answer && !expected)
        complain_(text("the state store can ", what, ", which it must refuse"));
    if constexpr (!std::is_void_v<Value>) {
        if (answer && expected && *answer != *expected)
            complain_(text("the state store gives another answer when it is to ", what));
    }
    return answer;
}

void TwinStore::compare() const
{
    if (real_ != nullptr && real_->state().applied() != applied())
        complain_(text("the state store holds another state after entry ", real_->state().applied().index,
                       " than it should after entry ", applied().index));
}

Result<void> TwinStore::begin()
{
    return both("begin", MemoryStore::begin(), [](auto& store) { return store.begin(); });
}

Result<std::vector<std::optional<Seq>>> TwinStore::findIds(std::span<const messaging::IdHash> ids)
{
    return both("find ids", MemoryStore::findIds(ids), [&](auto& store) { return store.findIds(ids); });
}

Result<void> TwinStore::addBatch(const messaging::BatchRecord& batch)
{
    return both("add messages", MemoryStore::addBatch(batch),
                [&](auto& store) { return store.addBatch(batch); });
}

Result<void> TwinStore::addDeliveries(std::span<const messaging::DeliveryRun> runs)
{
    return both("deliver messages", MemoryStore::addDeliveries(runs),
                [&](auto& store) { return store.addDeliveries(runs); });
}

Result<std::vector<messaging::RemovedMessage>> TwinStore::remove(std::span<const messaging::SeqRange> ranges)
{
    return both("remove messages", MemoryStore::remove(ranges),
                [&](auto& store) { return store.remove(ranges); });
}

Result<void> TwinStore::markTombstones()
{
    return both("mark remnants", MemoryStore::markTombstones(),
                [](auto& store) { return store.markTombstones(); });
}

void TwinStore::stampTombstones(UnixTime removedAt)
{
    MemoryStore::stampTombstones(removedAt);
    if (real_ != nullptr)
        real_->state().stampTombstones(removedAt);
}

Result<std::vector<messaging::SeqRange>> TwinStore::forget(std::span<const messaging::SeqRange> ranges)
{
    return both("forget ids", MemoryStore::forget(ranges), [&](auto& store) { return store.forget(ranges); });
}

Result<void> TwinStore::addGap(messaging::SeqRange seqs)
{
    return both("add a gap", MemoryStore::addGap(seqs), [&](auto& store) { return store.addGap(seqs); });
}

Result<messaging::TombstonePage> TwinStore::tombstones(messaging::SeqRange range, std::size_t bytesMax)
{
    if (real_ == nullptr)
        return MemoryStore::tombstones(range, bytesMax);
    auto page = real_->state().tombstones(range, bytesMax);
    const auto expected =
        page ? MemoryStore::tombstones({range.first, page->end - range.first}, SIZE_MAX) : page;
    if (!page || page->tombstones != expected->tombstones || page->gaps != expected->gaps)
        complain_(text("the state store has other remnants from seq ", range.first, " on"));
    return page;
}

Result<std::vector<messaging::DeliveryRun>> TwinStore::deliveredAfter(DeliverySeq after, std::size_t runsMax)
{
    return both("read the order of delivery", MemoryStore::deliveredAfter(after, runsMax),
                [&](auto& store) { return store.deliveredAfter(after, runsMax); });
}

Result<Seq> TwinStore::nextKept(Seq from)
{
    return both("find what is kept", MemoryStore::nextKept(from),
                [&](auto& store) { return store.nextKept(from); });
}

Result<std::optional<Seq>> TwinStore::findCursor(const std::string& recipient)
{
    return both("find a cursor", MemoryStore::findCursor(recipient),
                [&](auto& store) { return store.findCursor(recipient); });
}

Result<std::size_t> TwinStore::cursorCount()
{
    return both("count cursors", MemoryStore::cursorCount(), [](auto& store) { return store.cursorCount(); });
}

Result<void> TwinStore::setCursor(const messaging::InboxCursor& cursor)
{
    return both("set a cursor", MemoryStore::setCursor(cursor),
                [&](auto& store) { return store.setCursor(cursor); });
}

Result<void> TwinStore::removeCursors(const std::optional<std::string>& recipient)
{
    return both("remove cursors", MemoryStore::removeCursors(recipient),
                [&](auto& store) { return store.removeCursors(recipient); });
}

Result<void> TwinStore::setRule(const messaging::RetentionRule& rule)
{
    return both("set a rule", MemoryStore::setRule(rule), [&](auto& store) { return store.setRule(rule); });
}

Result<std::vector<messaging::RetentionRule>> TwinStore::rules()
{
    return both("list its rules", MemoryStore::rules(), [](auto& store) { return store.rules(); });
}

Result<void> TwinStore::setToken(const messaging::SetToken& order)
{
    return both("set a token", MemoryStore::setToken(order),
                [&](auto& store) { return store.setToken(order); });
}

Result<std::vector<messaging::Token>> TwinStore::tokens()
{
    return both("list its tokens", MemoryStore::tokens(), [](auto& store) { return store.tokens(); });
}

Result<void> TwinStore::setPart(const messaging::StatePart& part)
{
    return both("set a part", MemoryStore::setPart(part), [&](auto& store) { return store.setPart(part); });
}

Result<std::vector<messaging::StatePart>> TwinStore::parts()
{
    return both("list its parts", MemoryStore::parts(), [](auto& store) { return store.parts(); });
}

Result<std::optional<messaging::Leaf>> TwinStore::leafAt(std::string_view key)
{
    return real_ != nullptr ? real_->state().leafAt(key) : MemoryStore::leafAt(key);
}

Result<void> TwinStore::putLeaf(const messaging::Leaf& leaf)
{
    return real_ != nullptr ? real_->state().putLeaf(leaf) : MemoryStore::putLeaf(leaf);
}

Result<void> TwinStore::removeLeaves(std::string_view from, std::string_view end)
{
    return real_ != nullptr ? real_->state().removeLeaves(from, end) : MemoryStore::removeLeaves(from, end);
}

Result<messaging::WrittenLeaves> TwinStore::leavesAfter(std::uint64_t stamp, std::size_t bytesMax)
{
    return real_ != nullptr ? real_->state().leavesAfter(stamp, bytesMax)
                            : MemoryStore::leavesAfter(stamp, bytesMax);
}

Result<std::vector<Seq>> TwinStore::expired(UnixTime now, std::size_t limit)
{
    return both("find what has expired", MemoryStore::expired(now, limit),
                [&](auto& store) { return store.expired(now, limit); });
}

Result<void> TwinStore::commit(const messaging::AppliedState& state)
{
    return both("commit", MemoryStore::commit(state), [&](auto& store) { return store.commit(state); });
}

void TwinStore::rollback()
{
    MemoryStore::rollback();
    if (real_ != nullptr)
        real_->state().rollback();
}

Result<messaging::StateChunk> TwinStore::readChunk(Seq after, std::size_t bytesMax)
{
    auto expected = MemoryStore::readChunk(after, bytesMax);
    if (real_ == nullptr)
        return expected;
    auto chunk = real_->state().readChunk(after, bytesMax);
    if (chunk.ok() != expected.ok())
        complain_(text("a piece of a snapshot after ", after, " is read by one store alone"));
    else if (chunk)
        compare(*chunk, *expected);
    return chunk;
}

/// Compares the snapshot chunks of both stores as far as both go: removals may end one of them sooner.
void TwinStore::compare(const messaging::StateChunk& chunk, const messaging::StateChunk& expected) const
{
    const auto [segment, other] = std::ranges::mismatch(chunk.segments, expected.segments);
    if (segment != chunk.segments.end() && other != expected.segments.end())
        complain_(text("a piece of a snapshot differs at seq ", segment->firstSeq, ": ", segment->count,
                       " messages of entry ", segment->index, " in ", segment->command.size(), " bytes, not ",
                       other->count, " of entry ", other->index, " in ", other->command.size()));
    else if (chunk.finished && expected.finished &&
             (chunk.finished != expected.finished || chunk.cursors != expected.cursors ||
              chunk.rules != expected.rules || chunk.tokens != expected.tokens ||
              chunk.parts != expected.parts))
        complain_("the end of a snapshot has another state, or other cursors, rules, tokens or parts");
}

Result<std::vector<messaging::HeldMessage>> TwinStore::undelivered()
{
    const auto sorted = [](Result<std::vector<messaging::HeldMessage>> held) {
        if (held)
            std::ranges::sort(*held);
        return held;
    };
    return both("say what is not delivered", sorted(MemoryStore::undelivered()),
                [&](auto& store) { return sorted(store.undelivered()); });
}

} // namespace dsmsg::sim

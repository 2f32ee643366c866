// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/memory/MemoryStore.h"

#include <algorithm>

#include "core/base/Assert.h"
#include "core/messaging/Command.h"

namespace dsmsg::testing {

Result<void> MemoryStore::begin()
{
    DSMSG_ASSERT(!inTransaction_, "one transaction at a time");
    inTransaction_ = true;
    lastSeq_ = committed_.state.lastSeq;
    removedAt_.reset();
    return {};
}

Result<std::vector<std::optional<Seq>>> MemoryStore::findIds(std::span<const messaging::IdHash> ids)
{
    std::vector<std::optional<Seq>> seqs;
    for (const messaging::IdHash& id : ids) {
        const auto found = ids_.find(id);
        const Seq seq = found == ids_.end() || found->second.empty() ? Seq() : found->second.back();
        seqs.push_back(seq && !now_->forgotten.contains(seq) ? std::optional(seq) : std::nullopt);
    }
    return seqs;
}

Result<void> MemoryStore::addBatch(const messaging::BatchRecord& batch)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    DSMSG_ASSERT(batch.firstSeq == lastSeq_.next(), "seqs have no gap");
    DSMSG_ASSERT(batch.count > 0 && batch.ids.size() == batch.count && batch.senders.size() <= batch.count &&
                     batch.recipients.size() == batch.senders.size(),
                 "a batch names every message it keeps");
    for (const messaging::IdHash& id : batch.ids) {
        ++lastSeq_;
        ids_[id].push_back(lastSeq_);
    }
    auto kept = std::make_shared<Batch>();
    kept->firstSeq = batch.firstSeq;
    kept->term = batch.term;
    kept->index = batch.index;
    kept->command = batch.command;
    kept->skipped = batch.skipped;
    kept->ids = batch.ids;
    kept->count = batch.count;
    const auto split = messaging::splitBatch(kept->command);
    DSMSG_ASSERT(split.ok(), "only decodable commands are applied");
    for (std::uint32_t position = 0; position < split->size(); ++position) {
        if (!std::binary_search(batch.skipped.begin(), batch.skipped.end(), position))
            kept->kept.push_back((*split)[position]);
    }
    DSMSG_ASSERT(kept->kept.size() == batch.count, "a batch holds as many messages as it counts");
    batches_.push_back(std::move(kept));
    for (const messaging::Expiry& expiry : batch.expiries)
        change().expiries.emplace(expiry.at, expiry.seq);
    for (Seq seq = batch.firstSeq; seq <= lastSeq_; ++seq) {
        if (whole(seq).remnantOf) // of a snapshot
            change().removed.insert(seq);
    }
    return {};
}

MemoryStore::Mutable& MemoryStore::change()
{
    if (now_.use_count() > 1)
        now_ = std::make_shared<Mutable>(*now_);
    return *now_;
}

Result<std::vector<messaging::RemovedMessage>>
MemoryStore::remove(std::span<const messaging::SeqRange> ranges)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    std::vector<messaging::RemovedMessage> removed;
    for (const messaging::SeqRange& range : ranges) {
        DSMSG_ASSERT(range.first && range.end() <= lastSeq_.next(), "only messages are removed");
        for (Seq seq = range.first; seq < range.end(); ++seq) {
            if (isRemoved(seq))
                continue;
            const messaging::MessageView message = whole(seq);
            removed.push_back({seq, std::string(message.recipient), messaging::contentBytes(message),
                               message.idNeededUntil(), messaging::isOwedToSessions(message),
                               static_cast<std::uint32_t>(message.key.size())});
            if (const auto expiry = message.expiry())
                change().expiries.erase({*expiry, seq});
            change().removed.insert(seq);
            if (now_->tombstones == messaging::TombstoneForm::Marked || removedAt_)
                change().marked.insert(seq);
            if (removedAt_)
                change().removedAt[seq] = *removedAt_;
        }
    }
    return removed;
}

Result<void> MemoryStore::markTombstones()
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    change().tombstones = messaging::TombstoneForm::Marked;
    return {};
}

Result<Seq> MemoryStore::nextKept(Seq from)
{
    while (from <= lastSeq_ && isRemoved(from))
        from = now_->forgotten.around(from).value_or(messaging::SeqRange{from, 1}).end();
    return std::min(from, lastSeq_.next());
}

Result<std::optional<Seq>> MemoryStore::findCursor(const std::string& recipient)
{
    const auto found = now_->cursors.find(recipient);
    return found == now_->cursors.end() ? std::optional<Seq>() : found->second;
}

std::optional<Seq> MemoryStore::cursor(const std::string& recipient) const
{
    const auto& cursors = committed_.rest->cursors;
    const auto found = cursors.find(recipient);
    return found == cursors.end() ? std::optional<Seq>() : found->second;
}

std::vector<messaging::InboxCursor> MemoryStore::cursors() const
{
    std::vector<messaging::InboxCursor> all;
    for (const auto& [recipient, seq] : committed_.rest->cursors)
        all.push_back({recipient, seq});
    return all;
}

Result<void> MemoryStore::setCursor(const messaging::InboxCursor& cursor)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    change().cursors.insert_or_assign(cursor.recipient, cursor.seq);
    return {};
}

Result<void> MemoryStore::removeCursors(const std::optional<std::string>& recipient)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    if (recipient)
        change().cursors.erase(*recipient);
    else
        change().cursors.clear();
    return {};
}

Result<void> MemoryStore::setRule(const messaging::RetentionRule& rule)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    change().rules.erase(rule.scope());
    if (!rule.limits.none())
        change().rules.emplace(rule.scope(), rule);
    return {};
}

Result<std::vector<messaging::RetentionRule>> MemoryStore::rules()
{
    std::vector<messaging::RetentionRule> rules;
    for (const auto& [scope, rule] : now_->rules)
        rules.push_back(rule);
    return rules;
}

Result<void> MemoryStore::setToken(const messaging::SetToken& order)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    change().tokens.erase(order.name);
    if (order.token)
        change().tokens.emplace(order.name, *order.token);
    return {};
}

Result<std::vector<messaging::Token>> MemoryStore::tokens()
{
    std::vector<messaging::Token> tokens;
    for (const auto& [name, token] : now_->tokens)
        tokens.push_back(token);
    return tokens;
}

Result<void> MemoryStore::setPart(const messaging::StatePart& part)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    if (part.value.empty())
        change().parts.erase(part.key);
    else
        change().parts.insert_or_assign(part.key, part.value);
    return {};
}

Result<std::vector<messaging::StatePart>> MemoryStore::parts()
{
    std::vector<messaging::StatePart> parts;
    for (const auto& [key, value] : now_->parts)
        parts.push_back({key, value});
    return parts;
}

Result<std::optional<messaging::Leaf>> MemoryStore::leafAt(std::string_view key)
{
    const auto after = now_->leaves.upper_bound(key);
    return after == now_->leaves.begin() ? std::nullopt : std::optional(std::prev(after)->second->leaf);
}

Result<void> MemoryStore::putLeaf(const messaging::Leaf& leaf)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    const std::uint64_t stamp = leaf.isShared() ? ++change().stamp : 0;
    change().leaves[leaf.first] = std::make_shared<const StampedLeaf>(StampedLeaf{leaf, stamp});
    return {};
}

Result<void> MemoryStore::removeLeaves(std::string_view from, std::string_view end)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    auto& leaves = change().leaves;
    leaves.erase(leaves.lower_bound(from), leaves.lower_bound(end));
    return {};
}

Result<messaging::WrittenLeaves> MemoryStore::leavesAfter(std::uint64_t stamp, std::size_t bytesMax)
{
    DSMSG_ASSERT(!inTransaction_, "a snapshot is read between transactions");
    std::map<std::uint64_t, const messaging::Leaf*> later;
    for (const auto& [first, stamped] : now_->leaves) {
        if (stamped->stamp > stamp)
            later[stamped->stamp] = &stamped->leaf;
    }
    messaging::WrittenLeaves written{{}, stamp, false};
    std::size_t bytes = 0;
    for (const auto& [next, leaf] : later) {
        written.more = bytes > bytesMax;
        if (written.more)
            break;
        bytes += leaf->bytes();
        written.stamp = next;
        written.leaves.push_back(*leaf);
    }
    return written;
}

Result<std::vector<Seq>> MemoryStore::expired(UnixTime now, std::size_t limit)
{
    std::vector<Seq> seqs;
    for (const auto& [at, seq] : now_->expiries) {
        if (at > now || seqs.size() == limit)
            break;
        seqs.push_back(seq);
    }
    return seqs;
}

Result<void> MemoryStore::addDeliveries(std::span<const messaging::DeliveryRun> runs)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    for (const messaging::DeliveryRun& run : runs)
        DSMSG_ASSERT(run.count > 0 && run.endSeq() <= lastSeq_.next(), "only messages are delivered");
    runs_.insert(runs_.end(), runs.begin(), runs.end());
    return {};
}

Result<void> MemoryStore::commit(const messaging::AppliedState& state)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    DSMSG_ASSERT(state.lastSeq == lastSeq_,
                 "the applied state counts exactly the batches of its transaction");
    inTransaction_ = false;
    committed_ = {state, batches_.size(), runs_.size(), now_};
    std::uint64_t delivered = 0;
    for (const messaging::DeliveryRun& run : runs_)
        delivered += run.count;
    DSMSG_ASSERT(state.delivery.last == DeliverySeq(delivered),
                 "the applied state counts exactly what is delivered");
    DSMSG_ASSERT(state.kept.messages + now_->removed.size() + now_->forgotten.size() == state.lastSeq.value,
                 "the applied state counts exactly what is kept");
    since_.push_back(committed_);
    return {};
}

void MemoryStore::rollback()
{
    if (!inTransaction_)
        return;
    inTransaction_ = false;
    revertTo(committed_);
}

void MemoryStore::checkpoint()
{
    DSMSG_ASSERT(!inTransaction_, "a checkpoint covers whole transactions");
    durable_ = committed_;
    since_.clear();
}

void MemoryStore::cutPower()
{
    inTransaction_ = false;
    revertTo(durable_);
    committed_ = durable_;
    since_.clear();
}

bool MemoryStore::cutPower(const messaging::AppliedState& kept)
{
    const auto commit = std::ranges::find(since_, kept, &Position::state);
    if (commit != since_.end())
        durable_ = *commit;
    cutPower();
    return committed_.state == kept;
}

void MemoryStore::revertTo(const Position& position)
{
    while (batches_.size() > position.batches) {
        for (const messaging::IdHash& id : batches_.back()->ids)
            ids_[id].pop_back();
        batches_.pop_back();
    }
    runs_.resize(position.runs);
    now_ = position.rest;
}

std::vector<Seq> MemoryStore::deliveryOrder() const
{
    std::vector<Seq> order;
    for (std::size_t i = 0; i < committed_.runs; ++i) {
        for (std::uint64_t n = 0; n < runs_[i].count; ++n)
            order.push_back(runs_[i].after(n).firstSeq);
    }
    return order;
}

Result<std::vector<messaging::HeldMessage>> MemoryStore::undelivered()
{
    DSMSG_ASSERT(!inTransaction_, "what waits is read between transactions");
    std::vector<bool> delivered(committed_.state.lastSeq.value + 1);
    for (const Seq seq : deliveryOrder())
        delivered[seq.value] = true;
    std::vector<messaging::HeldMessage> held;
    for (Seq seq(1); seq <= committed_.state.lastSeq; ++seq) {
        if (!delivered[seq.value] && !now_->forgotten.contains(seq))
            held.push_back({whole(seq).orderTs(), seq});
    }
    return held;
}

Result<messaging::StateChunk> MemoryStore::readChunk(Seq after, std::size_t bytesMax)
{
    DSMSG_ASSERT(!inTransaction_, "a snapshot is read between transactions");
    if (after > committed_.state.lastSeq)
        return Error{Error::Kind::NotFound, "The state does not reach seq " + std::to_string(after.value)};
    messaging::StateChunk chunk;
    chunk.after = after;
    chunk.tombstones = now_->tombstones;
    chunk.forgetsSince = committed_.state.forgetting.since;
    std::size_t bytes = 0;
    for (Seq next = after.next(); next <= committed_.state.lastSeq;) {
        const Batch& batch = batchOf(next);
        for (messaging::StateSegment& segment : segmentsOf(batch)) {
            if (segment.endSeq() <= next)
                continue;
            if (segment.isGap())
                segment = messaging::StateSegment::gap({next, segment.endSeq() - next});
            if (segment.firstSeq != next)
                return Error{Error::Kind::Invalid, "Seq " + std::to_string(after.value) + " ends no batch"};
            bytes += segment.command.size();
            if (bytes > bytesMax && !chunk.segments.empty() && !segment.isGap())
                return chunk;
            next = segment.endSeq();
            chunk.append(std::move(segment));
        }
    }
    chunk.finished = committed_.state;
    chunk.cursors = cursors();
    chunk.rules = *rules();
    chunk.tokens = *tokens();
    chunk.parts = *parts();
    return chunk;
}

const MemoryStore::Batch& MemoryStore::batchOf(Seq seq) const
{
    const auto after = std::upper_bound(batches_.begin(), batches_.end(), seq,
                                        [](Seq value, const auto& batch) { return value < batch->firstSeq; });
    return **std::prev(after);
}

messaging::MessageView MemoryStore::whole(Seq seq) const
{
    const Batch& batch = batchOf(seq);
    const auto view = messaging::decodeMessage(batch.kept[seq - batch.firstSeq]);
    DSMSG_ASSERT(view.ok(), "only decodable messages are applied");
    return *view;
}

std::optional<messaging::StoredMessage> MemoryStore::message(Seq seq) const
{
    if (!seq || seq > committed_.state.lastSeq)
        return std::nullopt;
    if (committed_.rest->forgotten.contains(seq))
        return messaging::StoredMessage::forgotten(seq);
    const Batch& batch = batchOf(seq);
    messaging::StoredMessage stored{whole(seq).toMessage(), seq, batch.term, batch.index, {}, false};
    stored.expired = committed_.rest->removed.contains(seq);
    if (stored.expired) {
        stored.tombstoneMarks = committed_.rest->marked.contains(seq) ? messaging::marksOf(stored.message)
                                                                      : whole(seq).tombstoneMarks;
        for (std::string* gone : {&stored.message.msgId, &stored.message.sender, &stored.message.recipient,
                                  &stored.message.payload})
            gone->clear();
        stored.message.ttl.reset();
    }
    DeliverySeq next(1);
    for (std::size_t i = 0; i < committed_.runs; next = next + runs_[i++].count) {
        if (runs_[i].firstSeq && seq >= runs_[i].firstSeq && seq < runs_[i].endSeq()) {
            stored.delivery = next + (seq - runs_[i].firstSeq);
            stored.late = runs_[i].late;
        }
    }
    return stored;
}

std::vector<messaging::StoredMessage> MemoryStore::messages(Seq after, std::size_t limit) const
{
    std::vector<messaging::StoredMessage> found;
    for (Seq seq = after.next(); seq <= committed_.state.lastSeq && found.size() < limit; ++seq)
        if (!committed_.rest->removed.contains(seq) && !committed_.rest->forgotten.contains(seq))
            found.push_back(*message(seq));
    return found;
}

} // namespace dsmsg::testing

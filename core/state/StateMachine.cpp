// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/StateMachine.h"

#include <algorithm>
#include <bit>
#include <iterator>

#include "core/base/ShortHashes.h"
#include "core/messaging/Command.h"
#include "core/state/BackupPart.h"
#include "core/state/StateHash.h"
#include "core/state/room/RoomPart.h"
#include "core/state/sessions/RemovedTopics.h"

namespace dsmsg::messaging {

namespace {

/// Notes that the state has a field of `release`, so that earlier ones refuse it as too new.
Result<void> markFieldsOf(Release release, Store& store)
{
    Result<void> marked;
    for (const ReleaseMark& mark : releaseMarks) {
        if (marked && mark.release <= release)
            marked = store.setPart({std::string(mark.key), "1"});
    }
    return marked;
}

struct ReadMessages
{
    std::vector<MessageView> messages;
    std::vector<IdHash> ids;
};

Result<ReadMessages> readMessages(const std::vector<std::string_view>& encoded)
{
    ReadMessages read;
    read.messages.resize(encoded.size());
    ShortHashes ids(encoded.size());
    for (std::size_t i = 0; i < encoded.size(); ++i) {
        MessageView& message = read.messages[i];
        if (auto decoded = decodeMessage(encoded[i], message); !decoded)
            return decoded.error();
        if (message.remnantOf)
            return Error{Error::Kind::Corrupt, "The log holds the remnant of a message."};
        hashMessageId(message.msgId, message.idSpace, ids);
    }
    read.ids = ids.take();
    return read;
}

/// For each id, the position of its first occurrence.
std::vector<std::uint32_t> firstPositions(std::span<const IdHash> ids)
{
    constexpr std::uint32_t none = UINT32_MAX;
    std::vector<std::uint32_t> table(std::bit_ceil(4 * ids.size()), none); // open-addressed
    const std::size_t mask = table.size() - 1;
    std::vector<std::uint32_t> firsts(ids.size());
    for (std::uint32_t position = 0; position < ids.size(); ++position) {
        std::size_t slot = HashOfId()(ids[position]) & mask;
        while (table[slot] != none && ids[table[slot]] != ids[position])
            slot = (slot + 1) & mask;
        firsts[position] = table[slot] = std::min(table[slot], position);
    }
    return firsts;
}

/// Turns Corrupt into Invalid for an entry that cannot be applied. The log has verified its checksum, so
/// every node has these bytes. Reported as damage, the entry would make all nodes set their data aside.
Error cannotApply(const raft::Entry& entry, const Error& why)
{
    if (why.kind != Error::Kind::Corrupt)
        return why;
    return {Error::Kind::Invalid,
            "Entry " + std::to_string(entry.index.value) +
                " of the log is intact, but this version cannot apply it. Keep the data, "
                "and upgrade this node."};
}

/// `messages` are views into `entry`, at least one. `command` is the entry itself, or its messages encoded
/// again.
BatchRecord::Shared sharedBy(std::string_view command, std::string_view entry,
                             std::span<const std::string_view> messages)
{
    if (command.data() == entry.data())
        return {0, 0, entry.size()};
    const std::string_view inEntry(messages.front().data(), messages.back().data() + messages.back().size());
    if (!command.substr(0, command.size() - joinedTrailerBytes).ends_with(inEntry))
        return {};
    return {command.size() - joinedTrailerBytes - inEntry.size(),
            static_cast<std::size_t>(inEntry.data() - entry.data()), inEntry.size()};
}

} // namespace

StateMachine::StateMachine(Store& store, const queues::QueueLimits& limits, SharedTail* shown)
    : store_(store)
    , shown_(shown)
    , queues_(store, limits)
    , recentRemovals_(limits.recentRemovals)
    , removalBytes_(limits.removalBytes)
{
    showTail();
}

Result<void> StateMachine::load()
{
    auto held = store_.undelivered();
    if (!held)
        return held.error();
    const auto tokens = store_.tokens();
    if (!tokens)
        return tokens.error();
    const auto parts = store_.parts();
    if (!parts)
        return parts.error();
    if (auto queues = queues_.load(*parts); !queues)
        return queues;
    if (auto bridges = bridges_.load(*parts); !bridges)
        return bridges;
    const auto room = roomIn(*parts);
    if (!room)
        return room.error();
    room_ = room->value_or(Room());
    isRoomDecided_ = room->has_value();
    const auto backup = backupNoteIn(*parts);
    if (!backup)
        return backup.error();
    backup_ = *backup;
    loadTopics(*parts);
    keepingHooks_.load(*parts);
    ownership_.load();
    accounts_.load(store_.applied());
    if (auto health = queues_.health(); !health)
        return health;
    order_.load(std::move(*held));
    access_ = std::make_shared<const Access>(*tokens);
    loaded_ = true;
    return {};
}

Result<std::vector<AppliedEntry>> StateMachine::apply(std::span<const raft::EntryPtr> entries,
                                                      const MayRemove& mayRemove)
{
    if (!loaded_) {
        if (auto loaded = load(); !loaded)
            return loaded.error();
    }
    const auto removes = [](const raft::EntryPtr& entry) {
        return entry->kind == raft::EntryKind::Command && beginsWithRemoval(entry->data);
    };
    std::vector<AppliedEntry> outcomes;
    outcomes.reserve(entries.size());
    while (outcomes.size() < entries.size()) {
        const auto rest = entries.subspan(outcomes.size());
        const auto before = static_cast<std::size_t>(std::ranges::find_if(rest, removes) - rest.begin());
        if (before == 0 && mayRemove && !mayRemove())
            break;
        const auto sliced = before == 0 ? removeSlice(*rest.front()) : Result<bool>(false);
        const Result<void> done = !sliced ? sliced.error()
                                  : *sliced
                                      ? Result<void>()
                                      : applyTogether(rest.first(std::max<std::size_t>(before, 1)), outcomes);
        if (done)
            continue;
        if (Error error = recover(done.error()); error.kind != Error::Kind::DiskFull || outcomes.empty())
            return error;
        break;
    }
    return outcomes;
}

Result<void> StateMachine::applyTogether(std::span<const raft::EntryPtr> entries,
                                         std::vector<AppliedEntry>& outcomes)
{
    const std::size_t first = outcomes.size();
    auto done = transact([&](AppliedState& state) -> Result<void> {
        for (const raft::EntryPtr& entry : entries) {
            DSMSG_ASSERT(entry->index == state.index.next(), "entries must be applied one after another");
            auto outcome = applyOne(entry, state);
            if (!outcome)
                return outcome.error();
            outcomes.push_back(std::move(*outcome));
        }
        return {};
    });
    if (!done) {
        outcomes.resize(first);
    } else if (std::exchange(slicedBefore_, {})) {
        std::ranges::move(outcomes[first].removed, std::back_inserter(sliced_));
        outcomes[first].removed = std::exchange(sliced_, {});
    }
    return done;
}

bool StateMachine::needsStore(const Batch& batch) const
{
    const auto canWait = [this](const Order& order) {
        if (const auto* change = std::get_if<JobChange>(&order))
            return change->reopened.empty();
        return std::holds_alternative<JobOffer>(order) || std::holds_alternative<FlowChange>(order) ||
               (std::holds_alternative<SessionSteps>(order) && hasTopicsMark_ &&
                needOfRecord(order).release <= Release::V1_0); // else markFieldsOf() writes
    };
    return (batch.rules.indexesTopics && store_.lacksTopicIndex()) ||
           !std::ranges::all_of(batch.orders, canWait);
}

Result<void> StateMachine::beginCommand(const Batch& batch)
{
    if (auto opened = needsStore(batch) ? openStore() : Result<void>(); !opened)
        return opened;
    marksHooks_ = batch.rules.marksHooks;
    queues_.beginCommand(batch.rules, batch.stamp, *access_);
    ownership_.beginCommand(batch.rules, batch.stamp);
    if (auto indexed = batch.rules.indexesTopics && isStoreOpen_ ? store_.indexTopics() : Result<void>();
        !indexed)
        return indexed;
    const auto removes = [](const Order& order) { return std::holds_alternative<Removal>(order); };
    return batch.rules.marksTombstones && std::ranges::any_of(batch.orders, removes) ? store_.markTombstones()
                                                                                     : Result<void>();
}

Result<AppliedEntry> StateMachine::applyOne(const raft::EntryPtr& entry, AppliedState& state)
{
    AppliedEntry outcome;
    outcome.index = entry->index;
    outcome.term = entry->term;
    auto added = std::make_shared<TailEntry>();
    added->entry = entry;
    added->deliveredBefore = state.delivery.last;
    if (auto applied =
            entry->kind == raft::EntryKind::Command ? applyBatch(*added, state, outcome) : openStore();
        !applied)
        return applied.error();
    state.index = entry->index;
    state.term = entry->term;
    outcome.lastDelivery = state.delivery.last;
    outcome.delivered = state.delivery.last - added->deliveredBefore;
    state.hash = nextHash(state, *entry, outcome);
    outcome.stateHash = state.hash;
    added->state = state;
    if (!isStoreOpen_)
        tail_.add(std::move(added));
    return outcome;
}

Result<void> StateMachine::applyBatch(TailEntry& added, AppliedState& state, AppliedEntry& out)
{
    const raft::Entry& entry = *added.entry;
    auto batch = readBatch(entry.data);
    if (!batch)
        return cannotApply(entry, batch.error());
    out.stamp = batch->stamp;
    if (auto begun = beginCommand(*batch); !begun)
        return begun;
    queues_.formerConsumers().beginCommand(state, batch->rules.keepsOwed);
    const auto effect = applySessions(*batch, state, out);
    order_.advance(watermarkOf(entry.data), state.delivery);
    queues_.flowJobs().beginFlows(batch->orders);
    Result<void> done = addMessages(*batch, effect ? &*effect : nullptr, added, state, out);
    added.deliveries = order_.takeRuns();
    // The tail refers to the entry's bytes, which do not include wills. So wills go straight to the store.
    if (done && (!tail_.hasRoomFor(added) || (effect && !effect->wills.empty())))
        done = openStore();
    if (done && isStoreOpen_)
        done = added.writeTo(store_);
    if (done)
        done = applyOrders(std::move(batch->orders), state, out);
    if (done)
        queues_.endCommand(out);
    return done;
}

Result<void> StateMachine::addMessages(const Batch& batch, const SessionState::Effect* effect,
                                       TailEntry& added, AppliedState& state, AppliedEntry& out)
{
    const raft::Entry& entry = *added.entry;
    const std::vector<std::string_view>& messages = effect != nullptr ? effect->messages : batch.messages;
    BatchRecord& record = added.batch;
    record.firstSeq = state.lastSeq.next();
    if (messages.empty())
        return {};
    record.term = entry.term;
    record.index = entry.index;
    // The state keeps only the messages of a command, in a version that every member reads.
    added.command = batch.rules.isSummed ? joinBatch(messages, watermarkOf(entry.data)) : "";
    record.command = added.command.empty() ? entry.data : added.command;
    if (effect == nullptr || (effect->wills.empty() && messages.size() == batch.messages.size()))
        record.shared = sharedBy(record.command, entry.data, messages);
    out.messages.reserve(messages.size());

    added.messages.reserve(messages.size());
    record.ids.reserve(messages.size());
    record.senders.reserve(messages.size());
    record.recipients.reserve(messages.size());
    record.times.reserve(messages.size());

    auto read = readMessages(messages);
    if (!read)
        return cannotApply(entry, read.error());
    auto found = findIds(read->ids);
    if (!found)
        return found.error();
    const std::vector<std::uint32_t> firsts = firstPositions(read->ids);
    std::vector<std::size_t> successors;

    for (std::uint32_t position = 0; position < messages.size(); ++position) {
        const MessageView& message = read->messages[position];
        if (message.receiveTs > state.newestReceive ||
            isFromWrongClock(state.newestReceive, message.receiveTs))
            state.newestReceive = message.receiveTs;
        const IdHash& id = read->ids[position];
        std::optional<Seq> known = (*found)[position];
        bool yielded = false;
        if (firsts[position] != position) {
            known = out.messages[firsts[position]].seq;
            yielded = out.messages[firsts[position]].yielded;
        } else if (const Seq holder = known || message.job.empty()
                                          ? Seq()
                                          : queues_.holderOfName(message, position, batch.orders)) {
            known = holder;
            yielded = true;
        }
        if (known) {
            out.messages.push_back({*known, true, marksOf(message), yielded});
            record.skipped.push_back(position);
            continue;
        }
        ++state.lastSeq;
        out.messages.emplace_back().seq = state.lastSeq;
        if (message.briefId)
            state.forgetting.begin(std::max(out.stamp, message.receiveTs));
        order_.add({message.orderTs(), state.lastSeq}, state.delivery);
        ++state.kept.messages;
        state.kept.bytes += contentBytes(message);
        accounts_.added(message.recipient, state.lastSeq, contentBytes(message) + message.key.size());
        queues_.added(message, state.lastSeq);
        if (!message.job.empty() &&
            queues_.takeName(message, state.lastSeq, position, batch.orders, out.jobs))
            successors.push_back(position);
        if (const std::string* owner = effect != nullptr ? effect->retainerOf(position) : nullptr)
            sessions_.retain(message, state.lastSeq, *owner, *access_);
        if (const auto expiry = message.expiry())
            record.expiries.push_back({state.lastSeq, *expiry});
        added.messages.push_back(messages[position]);
        record.ids.push_back(id);
        record.senders.push_back(message.sender);
        record.recipients.push_back(message.recipient);
        record.times.push_back(message.correctedTs());
        ++record.count;
    }
    for (const std::size_t position : successors)
        queues_.link(read->messages, out.messages, position);
    queues_.flowJobs().joinFlows(read->messages, out.messages, batch.orders);
    for (std::size_t position = 0; queues_.options().wasUsed() && position < messages.size(); ++position) {
        if (!read->messages[position].job.empty() && !out.messages[position].duplicate)
            accounts_.addedOptions(read->messages[position].recipient, out.messages[position].seq);
    }
    return {};
}

Result<void> StateMachine::applyOrders(std::vector<Order> orders, AppliedState& state, AppliedEntry& out)
{
    changedAccess_.reset();
    for (Order& order : orders) {
        if (setsForgetting(order))
            state.forgetting.begin(out.stamp);
        if (auto marked = needsTopics(order) ? markTopics() : Result<void>(); !marked)
            return marked;
        if (auto marked = markFieldsOf(needOfRecord(order).release, store_); !marked)
            return marked;
        auto outcome = std::visit([&](auto& one) { return carryOut(one, state, out); }, order);
        if (!outcome)
            return outcome.error();
        accounts_.followHistories();
        out.orders.push_back(*outcome);
    }
    return {};
}

Result<OrderOutcome> StateMachine::carryOut(const MoveCursor& order, AppliedState& state, AppliedEntry& out)
{
    return cursors_.carryOut(order, {*access_, state.lastSeq, out.stamp});
}

Result<OrderOutcome> StateMachine::carryOut(const SetCursor& order, AppliedState& state, AppliedEntry& out)
{
    return cursors_.carryOut(order, {*access_, state.lastSeq, out.stamp});
}

Result<OrderOutcome> StateMachine::carryOut(const RetentionRule& order, AppliedState&, AppliedEntry&)
{
    const auto rules = store_.rules();
    if (!rules)
        return rules.error();
    const auto known = std::ranges::find(*rules, order.scope(), &RetentionRule::scope);
    // A client that omits the flag, or does not know it, would remove what the quota has kept.
    if (known != rules->end() && known->limits.isQuota && !order.limits.isQuota && !order.limits.none())
        return OrderOutcome{};
    if (known == rules->end() && !order.limits.none() && rules->size() >= retentionRulesMax)
        return OrderOutcome{false, {}, true};
    unstoredAt_.reset();
    if (auto set = store_.setRule(order); !set)
        return set.error();
    return OrderOutcome{true, {}};
}

Result<OrderOutcome> StateMachine::carryOut(const Room& order, AppliedState&, AppliedEntry&)
{
    if (auto set = store_.setPart(partOfRoom(order)); !set)
        return set.error();
    room_ = order;
    isRoomDecided_ = true;
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(const BackupNote& order, AppliedState&, AppliedEntry&)
{
    if (auto set = store_.setPart(partOfBackupNote(order)); !set)
        return set.error();
    backup_ = order.isSet() ? order : BackupNote();
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(const Removal& order, AppliedState& state, AppliedEntry& out)
{
    if (!order.ranges.empty() && order.ranges.back().end() > state.lastSeq.next())
        return OrderOutcome{false, {}};
    if (state.forgetting.hasBegun()) {
        state.forgetting.lastRemoval = out.stamp;
        store_.stampTombstones(out.stamp);
    }
    auto removed = store_.remove(order.ranges);
    if (!removed)
        return removed.error();
    state.kept.subtract(*removed);
    recentRemovals_.add(RecentRemovals::Kind::Removed, order.ranges);
    auto first = store_.nextKept(state.kept.first);
    if (!first)
        return first.error();
    state.kept.first = *first;
    for (const RemovedMessage& message : *removed) {
        accounts_.removed(message);
        queues_.removed(message);
        sessions_.removed(message);
    }
    if (sessions_.outlook().counts.sessions > 0)
        noteRemovedTopics(queues_.localRows(), *removed);
    std::ranges::move(*removed, std::back_inserter(out.removed));
    return OrderOutcome{true, {}};
}

Result<OrderOutcome> StateMachine::carryOut(const Forgetting& order, AppliedState& state, AppliedEntry&)
{
    if (!state.forgetting.hasBegun() ||
        (!order.ranges.empty() && order.ranges.back().end() > state.lastSeq.next()))
        return OrderOutcome{false};
    const auto forgotten = store_.forget(order.ranges);
    if (!forgotten)
        return forgotten.error();
    state.forgetting.forgotten += countOf(*forgotten);
    recentRemovals_.add(RecentRemovals::Kind::Forgotten, *forgotten);
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(const SetToken& order, AppliedState& state, AppliedEntry&)
{
    if (access_->objection(order))
        return OrderOutcome{};
    if (auto set = store_.setToken(order); !set)
        return set.error();
    if (auto marked = keepingHooks_.follow(order, *access_, marksHooks_, store_); !marked)
        return marked.error();
    const TokenPtr revoked = order.token ? nullptr : access_->named(order.name);
    if (!changedAccess_)
        access_ = changedAccess_ = std::make_shared<Access>(*access_);
    changedAccess_->change(order);
    if (revoked)
        ownership_.revoked(*revoked, state.lastSeq);
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(const Claim& order, AppliedState&, AppliedEntry&)
{
    return OrderOutcome{ownership_.claim(order)};
}

Result<OrderOutcome> StateMachine::carryOut(const Departure& order, AppliedState& state, AppliedEntry& out)
{
    if (auto why = ownership_.depart(order, state.lastSeq))
        return OrderOutcome::refused(std::move(*why));
    return order.token.empty() ? OrderOutcome{true}
                               : carryOut(SetToken{order.token, std::nullopt}, state, out);
}

Result<OrderOutcome> StateMachine::carryOut(const OwnerUpkeep& order, AppliedState& state, AppliedEntry& out)
{
    const auto done = ownership_.upkeep(order, state.lastSeq, out.jobs);
    return done ? Result<OrderOutcome>(OrderOutcome{true}) : done.error();
}

Result<OrderOutcome> StateMachine::carryOut(const SetQueue& order, AppliedState&, AppliedEntry& out)
{
    const bool done = ownership_.setQueue(order);
    if (!order.rule)
        out.jobs.push_back({order.queue, {}, true, {}, {}, {}});
    return OrderOutcome{done, {}, !done};
}

Result<OrderOutcome> StateMachine::carryOut(JobChange& order, AppliedState&, AppliedEntry& out)
{
    for (auto job = order.reopened.begin(); job != order.reopened.end();) {
        const auto kept = store_.nextKept(job->seq); // an administrator may have removed it since
        if (!kept)
            return kept.error();
        job = *kept == job->seq ? std::next(job) : order.reopened.erase(job);
    }
    std::vector<JobChange> replaced = queues_.followNames(order);
    if (!queues_.carryOut(order))
        return OrderOutcome{false, {}, true};
    for (const Seq seq : queues_.voided()) {
        std::erase_if(order.jobs, [seq](const Job& job) { return job.seq == seq; });
        out.voided.emplace_back(order.queue, seq);
    }
    out.jobs.push_back(std::move(order));
    for (JobChange& change : replaced)
        queues_.carryOut(out.jobs.emplace_back(std::move(change)));
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(JobOffer& order, AppliedState& state, AppliedEntry& out)
{
    JobChange change{std::move(order.queue), {}, false, {}, {}, {}};
    for (Job& job : order.leases) {
        const std::uint64_t position = job.seq.value - 1;
        if (position >= out.messages.size() || out.messages[position].duplicate)
            continue;
        job.seq = out.messages[position].seq;
        change.jobs.push_back(std::move(job));
    }
    return carryOut(change, state, out);
}

Result<OrderOutcome> StateMachine::carryOut(const SetSchedule& order, AppliedState&, AppliedEntry&)
{
    const bool done = queues_.carryOut(order);
    return OrderOutcome{done, {}, !done};
}

Result<OrderOutcome> StateMachine::carryOut(const FlowChange& order, AppliedState&, AppliedEntry&)
{
    queues_.carryOut(order);
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(const OutputStep& order, AppliedState&, AppliedEntry&)
{
    queues_.carryOut(order);
    return OrderOutcome{true};
}

Result<OrderOutcome> StateMachine::carryOut(const SetBridge& order, AppliedState&, AppliedEntry&)
{
    return ownership_.setBridge(order);
}

} // namespace dsmsg::messaging

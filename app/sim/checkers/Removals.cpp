// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/Removals.h"

#include <algorithm>
#include <ranges>

namespace dsmsg::sim {

namespace {

/// Whether `time` has passed since `received`, at `latest`. No simulation lasts an hour, whatever its clocks
/// say.
bool isOver(UnixTime received, Duration time, UnixTime latest)
{
    return time < std::chrono::hours(1) && received + time <= latest;
}

} // namespace

void Removals::onWrite(const ClusterView&, const NodeView& node, const raft::Write& write)
{
    // An entry's first writer is the leader that made it, even if it steps down in the same step.
    for (const raft::EntryPtr& entry : write.entries) {
        if (entry->kind != raft::EntryKind::Command || written_.contains({entry->index, entry->term}))
            continue;
        if (const auto batch = messaging::readBatch(entry->data); !batch || batch->orders.empty())
            continue;
        const UnixTime latest = node.time.cluster + node.time.bound.value_or(Duration{});
        written_[{entry->index, entry->term}] = {std::max(latest, node.time.stamped),
                                                 node.state.applied.index, node.state.applied.index};
    }
}

void Removals::onBatch(const ClusterView&, const BatchView& batch)
{
    if (const auto written = written_.find({batch.index, batch.term}); written != written_.end())
        written->second.searched = batch.applied;
}

void Removals::onStep(const ClusterView&, const NodeView&)
{
    while (LogIndex(reached_.size()) < committed_.last()) {
        const raft::EntryPtr& entry = committed_.at(LogIndex(reached_.size()).next()).effect;
        if (entry->kind == raft::EntryKind::Command)
            applyCommand(entry);
        const Seq first = all_.seqs.empty() ? Seq(messages_.size()).next() : *all_.seqs.begin();
        reached_.push_back({first, all_.seqs.size(), all_.bytes});
    }
}

void Removals::applyCommand(const raft::EntryPtr& entry)
{
    watermark_ = std::max(watermark_, messaging::watermarkOf(entry->data));
    const auto batch = messaging::readBatch(entry->data);
    const std::vector<Seq>& seqs = committed_.seqsAt(entry->index);
    for (std::size_t i = 0; batch && i < batch->messages.size(); ++i) {
        if (seqs[i].value > messages_.size())
            add(*messaging::decodeMessage(batch->messages[i]), seqs[i]);
    }
    for (const messaging::Order& order : batch->orders) {
        room_.follow(order, entry->index, Seq(messages_.size()));
        if (const auto* rule = std::get_if<messaging::RetentionRule>(&order))
            rules_[rule->recipient] = rule->limits;
        else if (const auto* removal = std::get_if<messaging::Removal>(&order))
            remove(*removal, *entry);
        else if (const auto* forgetting = std::get_if<messaging::Forgetting>(&order))
            forget(*forgetting, *entry);
        if (messaging::setsForgetting(order) || std::holds_alternative<messaging::Removal>(order))
            stamps_[entry->index] = batch->stamp;
    }
}

void Removals::add(const messaging::MessageView& message, Seq seq)
{
    if (!messages_.empty() && message.receiveTs < messages_.back().received)
        setBackAt_.push_back(seq);
    // As sent: not by the message's own idea of when it ends.
    messages_.push_back({std::string(message.recipient),
                         messaging::contentBytes(message),
                         message.receiveTs,
                         message.orderTs(),
                         message.ttl,
                         message.at,
                         message.briefId,
                         {}});
    for (Kept* kept : {&all_, &of_[messages_.back().recipient]}) {
        kept->seqs.insert(seq);
        kept->bytes += messages_.back().bytes;
    }
}

void Removals::remove(const messaging::Removal& removal, const raft::Entry& entry)
{
    const auto written = written_.find({entry.index, entry.term});
    if (written == written_.end())
        return fail("no leader wrote the removal in entry ", entry.index);
    for (const messaging::SeqRange& range : removal.ranges) {
        for (Seq seq = range.first; seq < range.end(); ++seq) {
            if (seq.value > messages_.size())
                return fail("entry ", entry.index, " removes seq ", seq, ", which there is not");
            Known& message = messages_[seq.value - 1];
            if (message.removedAt)
                continue;
            if (message.orderTs > watermark_)
                return fail("entry ", entry.index, " removes seq ", seq, ", which is not delivered");
            if (const Seq successor = committed_.queues().successorThatNeeds(seq, entry.index.previous());
                successor && !(message.ttl && isOver(message.received, *message.ttl, written->second.latest)))
                return fail("entry ", entry.index, " removes seq ", seq, ", whose successor seq ", successor,
                            " is open");
            if (!allowed(message, seq, written->second))
                return fail("entry ", entry.index, " removes seq ", seq, " to '", message.recipient,
                            "': no ttl has ended (received ", message.received.time_since_epoch().count(),
                            ", ttl ", message.ttl ? message.ttl->count() : 0, ", at most ",
                            written->second.latest.time_since_epoch().count(), ") and no rule says so",
                            message.at > written->second.latest ? ", and it is not due" : "",
                            "; room: ", whyRoomKeeps(seq, written->second),
                            "; cluster: ", describe(std::nullopt, all_),
                            "; recipient: ", describe(message.recipient, of_[message.recipient]));
            message.removedAt = entry.index;
            for (Kept* kept : {&all_, &of_[message.recipient]}) {
                kept->seqs.erase(seq);
                kept->bytes -= message.bytes;
            }
        }
    }
}

void Removals::forget(const messaging::Forgetting& forgetting, const raft::Entry& entry)
{
    const UnixTime latest = written_[{entry.index, entry.term}].latest;
    for (Seq seq(1); seq.value <= messages_.size(); ++seq) {
        if (!isAmong(forgetting.ranges, seq))
            continue;
        const Known& message = messages_[seq.value - 1];
        const std::optional<Duration> own = rules_[message.recipient].forgetIdsAfter;
        const std::optional<Duration> after = own ? own : rules_[std::nullopt].forgetIdsAfter;
        // A tombstone has the stamp of its removal or of a later entry, whose leader's clock may be behind.
        UnixTime removed = UnixTime::max();
        for (auto stamp = stamps_.lower_bound(message.removedAt); stamp != stamps_.end(); ++stamp)
            removed = std::min(removed, stamp->second);
        const bool byRule = after && isOver(removed, *after, latest);
        const bool asBrief = message.briefId && isOver(message.received, std::chrono::minutes(1), latest);
        if (!message.removedAt || !(byRule || asBrief))
            return fail("entry ", entry.index, " forgets the id of seq ", seq, ", and no rule says so yet");
        ++causes_.forgotten;
    }
}

/// Whether the stamps were later set back to before the stamp of this message.
bool Removals::isStampedAhead(Seq seq, const Written& written) const
{
    const UnixTime received = messages_[seq.value - 1].received;
    return received > written.latest || std::ranges::any_of(setBackAt_, [&](Seq later) {
               return later > seq && messages_[later.value - 1].received < received;
           });
}

/// Whether the job's `keepDone` was over in any state of its queue that the leader may have searched.
bool Removals::isDoneLongEnough(const Known& message, Seq seq, const Written& written) const
{
    constexpr std::uint64_t entriesDuringSearch = 50;
    // A job that came while the clocks were ahead may have been done at any time after they were set back.
    const UnixTime earliestDone = isStampedAhead(seq, written) ? UnixTime() : message.received;
    const Placed* placed = committed_.find(committed_.idAt(seq), seq);
    LogIndex index = std::max(placed->index, LogIndex(written.applied - LogIndex(entriesDuringSearch)));
    for (; index <= written.applied; ++index) {
        const ModelQueue& queue = queueOf(seq, index);
        if (queue.rule.keepDone && !queue.open.contains(seq) &&
            isOver(earliestDone, *queue.rule.keepDone, written.latest))
            return true;
    }
    return false;
}

bool Removals::allowed(const Known& message, Seq seq, const Written& written)
{
    const ModelJob* job = queueOf(seq).find(seq);
    if (job != nullptr && job->is(messaging::JobState::Leased))
        return false;
    if (message.ttl && isOver(message.received, *message.ttl, written.latest)) {
        ++causes_.ttl;
        return true;
    }
    if (job != nullptr && job->isRerun) // even if the leader saw it as done
        return false;
    if (isDoneLongEnough(message, seq, written)) {
        ++causes_.done;
        return true;
    }
    if (allowedBy(rules_[std::nullopt], all_, message, seq, written) ||
        allowedBy(rules_[message.recipient], of_[message.recipient], message, seq, written))
        return true;
    const bool isTrimmed = whyRoomKeeps(seq, written).empty();
    causes_.room += isTrimmed ? 1U : 0U;
    return isTrimmed;
}

std::string Removals::whyRoomKeeps(Seq seq, const Written& written) const
{
    // The room before this entry counts: a search is void if the room has changed since.
    const std::uint64_t room = room_.bytesAt(LogIndex(reached_.size()));
    if (room == 0)
        return "there is none";
    const std::uint64_t used = room_.usedAtMost(keptAt(written.searched), written.searched);
    if (used <= room / 100 * 85)
        return text("at most ", used, " of ", room, " bytes are used");
    return room_.needOf(seq, written.searched, written.latest);
}

bool Removals::allowedBy(const messaging::RetentionLimits& limits, const Kept& kept, const Known& message,
                         Seq seq, const Written& written)
{
    // The oldest message goes first, except those that a queue still needs, that are retained, stamped by a
    // wrong clock or not due, now or when the leader scanned them. A queue that is created or forgotten in
    // between may count or not.
    const auto isOfQueue = [&](Seq s) { return queueOf(s).exists || queueOf(s, written.applied).exists; };
    const auto& retained = committed_.sessions().tenures();
    const auto hadQueue = [&](const std::string& recipient) {
        return std::ranges::any_of(committed_.queues().all().at(recipient) | std::views::values,
                                   &ModelQueue::exists);
    };
    // If the leader's time has just jumped ahead, it may have been behind any stamp during the search.
    const bool hasJumped = written.latest > messages_.back().received + std::chrono::hours(1);
    const auto mayStay = [&](Seq s) {
        const Known& older = messages_[s.value - 1];
        return hadQueue(older.recipient) || older.at || retained.contains(committed_.idAt(s)) ||
               (limits.age > Duration{} && (hasJumped || isStampedAhead(s, written)));
    };
    if (const auto tenure = retained.find(committed_.idAt(seq));
        tenure != retained.end() && tenure->second.until > written.applied)
        return false;
    const auto needs = [&](const ModelQueue& queue) {
        return queue.exists ? queue.open.contains(seq) : message.at > written.latest;
    };
    const bool isNeeded = needs(queueOf(seq)) && needs(queueOf(seq, written.searched));
    const auto place = kept.seqs.find(seq);
    if (isNeeded || !std::all_of(kept.seqs.begin(), place, mayStay))
        return false;
    const bool age = limits.age > Duration{} && isOver(message.received, limits.age, written.latest);
    const bool count = limits.messages > 0 && kept.seqs.size() > limits.messages;
    const bool bytes = limits.bytes > 0 && kept.bytes > limits.bytes;
    causes_.age += age ? 1u : 0u;
    causes_.count += count ? 1u : 0u;
    causes_.bytes += bytes ? 1u : 0u;
    const bool goes = age || count || bytes;
    causes_.pastNotDue += goes && !std::all_of(kept.seqs.begin(), place, isOfQueue) ? 1u : 0u;
    return goes;
}

std::string Removals::describe(const std::optional<std::string>& recipient, const Kept& kept)
{
    const messaging::RetentionLimits& limits = rules_[recipient];
    return text("keeps ", kept.seqs.size(), " messages of ", kept.bytes, " bytes from seq ",
                *kept.seqs.begin(), " on, the rule allows ", limits.messages, ", ", limits.bytes, " and ",
                limits.age.count() / 1000, " ms");
}

const ModelQueue& Removals::queueOf(Seq seq, std::optional<LogIndex> index) const
{
    return committed_.queues().at(messages_[seq.value - 1].recipient,
                                  index.value_or(LogIndex(reached_.size())));
}

bool Removals::removedBy(Seq seq, LogIndex index) const
{
    const LogIndex at =
        seq && seq.value <= messages_.size() ? messages_[seq.value - 1].removedAt : LogIndex{};
    return at && at <= index;
}

bool Removals::isAmidRemoval(const NodeView& node) const
{
    const LogIndex index = node.state.applied.index;
    if (!index || index >= LogIndex(reached_.size()))
        return false;
    const std::uint64_t kept = node.state.applied.kept.messages;
    return kept < reached_[index.value - 1].messages && kept > reached_[index.value].messages;
}

void Removals::compare(const NodeView& node)
{
    const LogIndex index = node.state.applied.index;
    if (!index || index > LogIndex(reached_.size()) || isAmidRemoval(node))
        return;
    const messaging::KeptMessages& expected = reached_[index.value - 1];
    const messaging::KeptMessages& is = node.state.applied.kept;
    if (is != expected)
        fail(nameOfSlot(node.slot), " keeps ", is.messages, " messages of ", is.bytes, " bytes from seq ",
             is.first, " on after entry ", index, ", it should be ", expected.messages, " of ",
             expected.bytes, " from ", expected.first, " on");
}

void Removals::onAcknowledge(const ClusterView&, const NodeView& node, const Acknowledgement& told)
{
    if (!told.duplicate)
        return;
    const bool wrong = told.expired ? !removedBy(told.seq, node.state.applied.index)
                                    : told.asOf && removedBy(told.seq, told.asOf);
    if (wrong)
        fail(nameOfSlot(node.slot), " says of ", told.msgId, ", seq ", told.seq, ", that it is ",
             told.expired ? "removed" : "kept", ", and it is not");
}

} // namespace dsmsg::sim

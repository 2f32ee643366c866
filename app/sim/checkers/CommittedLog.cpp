// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts seqs in the simplest way there is, a map from id to number, so that a fault of the state machine and
// of its stores cannot hide here.
#include "app/sim/checkers/CommittedLog.h"

#include <algorithm>

#include "core/messaging/Command.h"

namespace dsmsg::sim {

namespace {

messaging::JobChange leasesOf(const messaging::JobOffer& offer, const std::map<Seq, Seq>& stored)
{
    messaging::JobChange change{offer.queue, {}, false, {}, {}, {}};
    for (const messaging::Job& lease : offer.leases) {
        if (stored.contains(lease.seq))
            change.jobs.emplace_back(lease).seq = stored.at(lease.seq);
    }
    return change;
}

} // namespace

void CommittedLog::onStart(const ClusterView&, const NodeView& node)
{
    checked_[node.slot] = LogIndex{};
}

void CommittedLog::onStep(const ClusterView&, const NodeView& node)
{
    LogIndex& checked = checked_[node.slot];
    if (node.commit > node.disk->written.lastIndex()) {
        fail(nameOfSlot(node.slot), " has commit index ", node.commit, " but its log ends at ",
             node.disk->written.lastIndex());
        return;
    }
    const DiskImage& log = node.disk->written;
    if (log.base.index > last() || log.base.term != termAt(log.base.index))
        return fail(nameOfSlot(node.slot), "'s log begins after entry ", log.base.index, " of term ",
                    log.base.term, ", committed there is one of term ", termAt(log.base.index));
    checked = std::max(checked, log.base.index);
    while (checked < node.commit) {
        ++checked;
        const raft::EntryPtr& entry = log.log[checked - log.base.index - 1];
        if (checked > last()) {
            add(node, entry);
        } else if (at(checked).entry != entry && *at(checked).entry != *entry) {
            fail(nameOfSlot(node.slot), " committed at index ", checked, " an entry of term ", entry->term,
                 ", but committed there is one of term ", termAt(checked), " with other content or term");
            return;
        }
    }
}

void CommittedLog::add(const NodeView& node, const raft::EntryPtr& entry)
{
    entries_.push_back({entry, node.term, sessions_.apply(entry, lastSeq_)});
    std::vector<Seq>& seqs = seqs_.emplace_back();
    if (entry->kind == raft::EntryKind::Form || entry->kind == raft::EntryKind::Configuration) {
        auto decoded = raft::decodeConfiguration(entry->data);
        if (!decoded)
            return fail("the committed entry ", entry->index, " cannot be decoded: ", decoded.error().text);
        configuration_ = std::move(*decoded);
    }
    if (entry->kind != raft::EntryKind::Command)
        return;
    auto batch = messaging::readBatch(entries_.back().effect->data);
    if (!batch)
        return fail("the committed entry ", entry->index, " cannot be decoded: ", batch.error().text);
    queues_.beginFlows(*batch, entry->index);
    std::map<std::string, Seq> yielded;
    std::map<Seq, Seq> stored; // the seq of each stored message, by its position in the entry
    for (const std::string_view encoded : batch->messages) {
        const auto message = messaging::decodeMessage(encoded);
        if (!message)
            return fail("a message of entry ", entry->index, " cannot be decoded: ", message.error().text);
        const Seq next = lastSeq_.next();
        seqs.push_back(place(message->toMessage(), seqs.size(), *batch, entry->index, yielded));
        if (seqs.back() == next)
            stored[Seq(seqs.size())] = next;
    }
    for (const auto& [position, seq] : stored)
        link(seq, entry->index, yielded);
    queues_.joinFlows(*batch, stored, entry->index);
    for (messaging::Order& order : batch->orders) {
        if (const auto* offer = std::get_if<messaging::JobOffer>(&order))
            order = leasesOf(*offer, stored);
    }
    queues_.applyOrders(*batch, entry->index);
    forget(*messaging::readBatch(entry->data));
}

Seq CommittedLog::place(messaging::Message message, std::size_t position, const messaging::Batch& batch,
                        LogIndex index, std::map<std::string, Seq>& yielded)
{
    if (const Placed* known = find(message.msgId); known != nullptr && !known->forgotten)
        return known->seq;
    if (const auto repeated = yielded.find(message.msgId); repeated != yielded.end())
        return repeated->second;
    if (const Seq holder = queues_.holderOfName(message, position, batch, index)) {
        yields_[message.msgId].insert(holder);
        return yielded[message.msgId] = holder;
    }
    places_[message.msgId].push_back({++lastSeq_, index});
    ids_.push_back(message.msgId);
    queues_.add(std::move(message), index);
    return lastSeq_;
}

void CommittedLog::link(Seq seq, LogIndex index, const std::map<std::string, Seq>& yielded)
{
    const messaging::Message& message = queues_.message(seq);
    if (!message.hasPredecessors())
        return;
    std::vector<Seq> predecessors;
    for (const std::string& id : message.job->after) {
        const Placed* known = find(id);
        predecessors.push_back(yielded.contains(id)   ? yielded.at(id)
                               : known != nullptr     ? known->seq
                               : yields_.contains(id) ? *yields_.at(id).begin()
                                                      : Seq());
    }
    queues_.link(seq, predecessors, index);
}

std::set<Seq> CommittedLog::yieldedTo(const std::string& msgId) const
{
    const auto found = yields_.find(msgId);
    return found != yields_.end() ? found->second : std::set<Seq>();
}

void CommittedLog::forget(const messaging::Batch& batch)
{
    for (const messaging::Order& order : batch.orders) {
        const auto* forgetting = std::get_if<messaging::Forgetting>(&order);
        if (forgetting == nullptr)
            continue;
        for (auto& [msgId, copies] : places_)
            copies.back().forgotten =
                copies.back().forgotten || isAmong(forgetting->ranges, copies.back().seq);
    }
}

const Placed* CommittedLog::find(const std::string& msgId, Seq seq) const
{
    const auto copies = places_.find(msgId);
    if (copies == places_.end())
        return nullptr;
    const auto copy = std::ranges::find(copies->second, seq, &Placed::seq);
    return copy != copies->second.end() ? &*copy : &copies->second.back();
}

bool CommittedLog::wasForgotten(const std::string& msgId) const
{
    const auto copies = places_.find(msgId);
    return copies != places_.end() && copies->second.front().forgotten;
}

const std::string& CommittedLog::idAt(Seq seq) const
{
    static const std::string none;
    return seq && seq <= lastSeq_ ? ids_[seq.value - 1] : none;
}

} // namespace dsmsg::sim

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/RoomModel.h"

#include "core/messaging/room/Room.h"

namespace dsmsg::sim {

void RoomModel::follow(const messaging::Order& order, LogIndex index, Seq last)
{
    if (const auto* room = std::get_if<messaging::Room>(&order)) {
        edit(index).room = room->bytes;
        wasEverSet_ = wasEverSet_ || room->bytes > 0;
    } else if (const auto* move = std::get_if<messaging::MoveCursor>(&order); move && move->seq <= last) {
        Seq& cursor = edit(index).cursors[move->recipient];
        cursor = std::max(cursor, move->seq);
    } else if (const auto* set = std::get_if<messaging::SetCursor>(&order); set && set->seq <= last) {
        const auto before = edit(index).cursors.extract(set->recipient);
        if (Seq& read = edit(index).read[set->recipient]; before && !set->seq)
            read = std::max(read, before.mapped());
        if (const std::optional<Seq> seq = set->seq)
            edit(index).cursors[set->recipient] = *seq;
    }
}

std::string RoomModel::needOf(Seq seq, LogIndex index, UnixTime latest) const
{
    const messaging::Message& message = committed_.queues().message(seq);
    const ModelQueue& queue = committed_.queues().at(message.recipient, index);
    if (queue.exists && queue.open.contains(seq))
        return "its job is open";
    const messaging::JobHistory& history = committed_.queues().history(seq, index);
    if (queue.exists && !history.result.empty() &&
        history.attempts.back().ended + std::chrono::minutes(10) > latest)
        return "its result is fresh";
    if (!queue.exists && message.at > latest)
        return "it is not due";
    const auto& retained = committed_.sessions().tenures();
    if (const auto tenure = retained.find(committed_.idAt(seq));
        tenure != retained.end() && tenure->second.until > index)
        return "it is retained";
    bool hasConsumer = queue.exists || seq <= queue.position;
    for (const auto& [inbox, cursor] : at(index).cursors) {
        if (message.recipient != inbox && message.recipient != "all")
            continue;
        if (cursor < seq)
            return text("the cursor of ", inbox, " is at ", cursor);
        hasConsumer = true;
    }
    const auto read = at(index).read.find(message.recipient);
    hasConsumer = hasConsumer || (read != at(index).read.end() && seq <= read->second);
    return message.idSpace != messaging::mqttIdSpace && !hasConsumer ? "it waits for its first consumer" : "";
}

std::uint64_t RoomModel::usedAtLeast(const messaging::KeptMessages& kept)
{
    return kept.bytes + kept.messages * messaging::bytesPerMessage;
}

std::uint64_t RoomModel::usedAtMost(const messaging::KeptMessages& kept, LogIndex index) const
{
    constexpr std::uint64_t bytesPerPart = 150; // beside a reason, the texts of simulated workers are short
    constexpr std::uint64_t rowBytesPerMessage = 500; // also of a removed one, until its rows are tidied
    constexpr std::uint64_t rowBytesOfRecords = 20'000;
    const JobModel& jobs = committed_.queues();
    std::uint64_t used = rowBytesOfRecords + jobs.lastSeq().value * rowBytesPerMessage + usedAtLeast(kept) +
                         (jobs.lastSeq().value - kept.messages) * messaging::bytesPerRemovedId;
    for (Seq seq = kept.first; seq <= jobs.lastSeq(); ++seq) {
        const messaging::JobHistory& history = jobs.history(seq, index);
        used += history.result.empty() && history.progress.empty() ? 0 : bytesPerPart;
        for (const messaging::Attempt& attempt : history.attempts)
            used += bytesPerPart + 2 * attempt.reason.size();
    }
    return used;
}

} // namespace dsmsg::sim

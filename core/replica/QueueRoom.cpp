// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps what the dispatcher adds to the queue state within the share of each queue (QueueLimits.h), and each
// entry of the log small. The turn that is not applied yet is not counted: the bounds have room for it.
#include "core/replica/QueueDispatcher.h"

namespace dsmsg::replica {

QueueDispatcher::Room QueueDispatcher::makeRoom(Decision& decision, const QueueView& view, Seq seq)
{
    const PendingQueue pending = this->pending(decision.change.queue);
    const std::size_t own = (pending.queue != nullptr ? pending.queue->load.records : 0) + decision.records;
    const std::size_t total = machine_.queues().totalLoad().records + decision.records;
    if (limits_.leased.room(own, total) == 0)
        return Room::None;
    const Seq from = std::max(pending.through(), decision.change.through);
    if (seq > from.next()) {
        const std::size_t room = limits_.passed.room(own, total);
        const QueueView::Reach reach = view.reach(from, seq, std::min(room, limits_.passedPerTurn - passed_));
        decision.records += reach.records;
        passed_ += reach.records;
        if (reach.records > 0)
            decision.change.through = std::min(reach.through, seq.previous());
        if (reach.through < seq)
            return room == 0 ? Room::None : Room::NextTurn;
    }
    ++decision.records;
    return Room::Enough;
}

void QueueDispatcher::fitNotes(messaging::JobChange& change) const
{
    const messaging::Queue* queue = appliedQueue(change.queue);
    std::size_t room = limits_.noteBytes.room(queue != nullptr ? queue->load.noteBytes : 0,
                                              machine_.queues().totalLoad().noteBytes);
    if (room >= change.jobs.size() * messaging::jobNoteBytesMax)
        return;
    for (messaging::Job& job : change.jobs) {
        const messaging::Job* before = queue != nullptr ? queue->find(job.seq) : nullptr;
        const std::size_t kept = std::min(job.note.size(), before != nullptr ? before->note.size() : 0);
        if (job.note.size() - kept <= room)
            room -= job.note.size() - kept;
        else
            job.note = "...";
    }
}

bool QueueDispatcher::sweepDead(const std::string& name, Sweep& sweep,
                                const std::function<void(const messaging::Job&)>& change)
{
    const messaging::Queue* queue = appliedQueue(name);
    if (queue == nullptr)
        return true;
    Decision& decision = this->decision(name);
    for (auto next = queue->jobs.upper_bound(sweep.through); next != queue->jobs.end(); ++next) {
        const auto& [seq, job] = *next;
        if (job.state != messaging::JobState::Dead)
            continue;
        if (!isRoomy())
            return false;
        decision.touched.insert(seq);
        change(job);
        ++changes_;
        sweep = {seq, sweep.jobs + 1};
    }
    return true;
}

} // namespace dsmsg::replica

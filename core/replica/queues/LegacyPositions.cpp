// SPDX-License-Identifier: GPL-3.0-or-later
//
// Orders that the versions before messaging::jobsVersion understand. They have no marks: a job can be leased
// only when the position of its queue passes it, and every open message before it then needs a record. They
// also keep lines, which this version turns into records before it hands out anything.
#include "core/replica/queues/QueueDispatcher.h"

namespace dsmsg::replica {

using When = QueueDispatcher::Reply::When;

namespace {

QueueDispatcher::Reply noLegacyRoom()
{
    return {When::Now,
            Error{Error::Kind::LimitReached,
                  "While a node of an earlier version is a member, queues have no room for more delayed, "
                  "blocked and dead jobs. Upgrade all nodes, or purge some."}};
}

} // namespace

/// False: the memory of an earlier version has no room for it.
bool QueueDispatcher::recordWaiting(Decision& decision, const messaging::IndexedJob& job)
{
    if (!time_.upgraded &&
        queues_.ledger().legacy().jobCount() + used_.changes >= queues_.limits().legacyJobs)
        return false;
    record(decision, {.seq = job.seq, .key = job.keyHash(), .at = job.due, .note = {}});
    return true;
}

std::optional<QueueDispatcher::Reply> QueueDispatcher::passOver(Decision& decision, Seq seq)
{
    while (decision.through() < seq) {
        const auto next = queues_.index().jobAfter(*decision.tracked, decision.through());
        if (!next || next->seq >= seq)
            break;
        if (!isRoomy() || used_.changes >= queues_.limits().slice)
            return Reply{When::NextTurn};
        if (!recordWaiting(decision, *next))
            return noLegacyRoom();
        decision.change.through = next->seq;
    }
    decision.change.through = std::max(decision.through(), seq);
    return std::nullopt;
}

QueueDispatcher::Reply QueueDispatcher::dissolveLines(Decision& decision)
{
    if (decision.sweeps || decision.before != nullptr)
        return {When::NextTurn};
    // An earlier version may lead again at any step, so each line moves on with the records of its key.
    std::map<std::uint64_t, Seq> lines;
    Seq& reached = known_.dissolved[decision.queue()];
    bool hasRoom = true;
    bool complete = false;
    for (std::size_t left = queues_.limits().slice; left > 0 && isRoomy() && hasRoom && !complete; --left) {
        const auto next = queues_.index().jobAfter(*decision.tracked, reached);
        complete = !next || next->seq > decision.head->through;
        if (complete)
            break;
        hasRoom = next->recorded || recordWaiting(decision, *next);
        if (hasRoom && !next->recorded)
            lines[next->keyHash()] = next->seq.next();
        reached = hasRoom ? next->seq : reached;
    }
    if (complete) {
        for (const auto& [key, from] : queues_.ledger().withLines(*decision.head)->lines) {
            if (lines.size() >= 2 * messaging::changesMax)
                break;
            lines[key] = Seq();
        }
    }
    for (const auto& [key, from] : lines)
        decision.change.lines.push_back({key, from});
    used_.changes += lines.size();
    decision.sweeps = !lines.empty();
    return hasRoom || !lines.empty() ? Reply{When::NextTurn} : noLegacyRoom();
}

} // namespace dsmsg::replica

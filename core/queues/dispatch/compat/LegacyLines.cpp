// SPDX-License-Identifier: GPL-3.0-or-later
//
// Moves the queues that release 0.2 has left (LegacyQueues) into the database. Such a queue may
// have lines. They become records first, and until then the queue serves no request.
#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

bool QueueDispatcher::hasLines(const std::string& queue) const
{
    const QueueHead* head = known_.legacy.empty() ? nullptr : queues_.ledger().find(queue);
    return head != nullptr && queues_.ledger().withLines(*head) != nullptr;
}

Result<void> QueueDispatcher::moveLegacyQueues()
{
    for (auto name = known_.legacy.begin(); name != known_.legacy.end() && hasTime();) {
        const LegacyQueue* legacy = queues_.ledger().legacy().find(*name);
        if (legacy == nullptr) {
            name = known_.legacy.erase(name);
            continue;
        }
        Decision& decision = this->decision(*name++);
        used_.work += 1 + legacy->jobs.size();
        if (legacy->lines.empty()) { // any command moves the queue
            decision.creates = !decision.isExclusive;
            continue;
        }
        const auto prepared = prepare(decision);
        if (!prepared)
            return prepared.error();
        if (*prepared && !decision.isExclusive && decision.previous == nullptr)
            dissolveLines(decision);
    }
    return {};
}

/// The leader may change after any step, so each line advances together with the records of its key.
void QueueDispatcher::dissolveLines(Decision& decision)
{
    std::map<std::uint64_t, Seq> lines;
    Seq& reached = known_.dissolved[decision.queue()];
    bool complete = false;
    for (std::size_t left = queues_.limits().slice; left > 0 && hasRoom(); --left) {
        const auto next = queues_.index().jobAfter(*decision.tracked, reached);
        complete = !next || next->seq > decision.head->through;
        if (complete)
            break;
        if (!next->recorded) {
            record(decision, {.seq = next->seq, .key = next->keyHash(), .at = next->due, .note = {}});
            lines[next->keyHash()] = next->seq.next();
        }
        reached = next->seq;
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
    decision.isExclusive = !lines.empty();
}

} // namespace dsmsg::queues

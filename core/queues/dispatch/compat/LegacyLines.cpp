// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/compat/LegacyLines.h"

namespace dsmsg::queues {

bool LegacyLines::hasLines(const std::string& queue) const
{
    const QueueHead* head = legacy_.empty() ? nullptr : batch_.ledger().find(queue);
    return head != nullptr && batch_.ledger().withLines(*head) != nullptr;
}

Result<void> LegacyLines::advance()
{
    for (auto name = legacy_.begin(); name != legacy_.end() && batch_.hasTime();) {
        const LegacyQueue* legacy = batch_.ledger().legacy().find(*name);
        if (legacy == nullptr) {
            name = legacy_.erase(name);
            continue;
        }
        Decision& decision = batch_.decision(*name++);
        batch_.used().work += 1 + legacy->jobs.size();
        if (legacy->lines.empty()) { // any command moves the queue
            decision.creates = !decision.isExclusive;
            continue;
        }
        const auto prepared = batch_.prepare(decision);
        if (!prepared)
            return prepared.error();
        if (*prepared && !decision.isExclusive && decision.previous == nullptr)
            dissolveLines(decision);
    }
    return {};
}

/// The leader may change after any step, so each line advances together with the records of its key.
void LegacyLines::dissolveLines(Decision& decision)
{
    std::map<std::uint64_t, Seq> lines;
    Seq& reached = dissolved_[decision.queue()];
    bool complete = false;
    for (std::size_t left = batch_.state().limits().slice; left > 0 && batch_.hasRoom(); --left) {
        const auto next = batch_.index().jobAfter(*decision.tracked, reached);
        complete = !next || next->seq > decision.head->through;
        if (complete)
            break;
        if (!next->recorded) {
            batch_.record(decision, {.seq = next->seq, .key = next->keyHash(), .at = next->due, .note = {}});
            lines[next->keyHash()] = next->seq.next();
        }
        reached = next->seq;
    }
    if (complete) {
        for (const auto& [key, from] : batch_.ledger().withLines(*decision.head)->lines) {
            if (lines.size() >= 2 * messaging::changesMax)
                break;
            lines[key] = Seq();
        }
    }
    for (const auto& [key, from] : lines)
        decision.change.lines.push_back({key, from});
    batch_.used().changes += lines.size();
    decision.isExclusive = !lines.empty();
}

} // namespace dsmsg::queues

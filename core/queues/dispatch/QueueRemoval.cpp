// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/QueueRemoval.h"

namespace dsmsg::queues {

namespace {

/// Whether no message to the name is stored up to `position`. False if that cannot be read.
bool isPositionNeedless(OpenBatch& batch, const std::string& name, Seq position)
{
    messaging::PageQuery query;
    query.recipient = name;
    query.limit = 1;
    const auto page = batch.reader().page(query);
    if (!page)
        return false;
    return page->messages.empty() ? !page->more || page->scannedThrough >= position
                                  : page->messages.front().seq > position;
}

/// Each new position looks at several others. So there are never many more positions than names that still
/// have messages or a queue.
void dropNeedlessPositions(OpenBatch& batch, const std::string& removed)
{
    constexpr int looksMax = 4;
    std::optional<std::string> name = removed;
    for (int left = looksMax; left > 0; --left) {
        name = batch.ledger().purges().nameAfter(*name);
        if (!name)
            return;
        if (batch.ledger().find(*name) == nullptr && batch.lastDecision(*name) == nullptr &&
            isPositionNeedless(batch, *name, batch.ledger().removedThrough(*name)))
            dropPosition(batch, batch.decision(*name));
    }
}

} // namespace

void removeQueue(OpenBatch& batch, Decision& decision, Seq through)
{
    if (through && batch.ledger().takesOwnName(*decision.head)) {
        decision.operations.emplace_back(JobChange{decision.queue(), through, true, {}, {}, {}});
        dropNeedlessPositions(batch, decision.queue());
    }
    batch.setRule(decision, std::nullopt);
}

void dropPosition(OpenBatch& batch, Decision& decision)
{
    if (!batch.ledger().purges().covering(decision.queue(), {}))
        return;
    decision.isExclusive = true;
    decision.operations.emplace_back(messaging::SetQueue{decision.queue(), std::nullopt, true});
    batch.used().noteBytes += decision.queue().size();
}

} // namespace dsmsg::queues

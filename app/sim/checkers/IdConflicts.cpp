// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/IdConflicts.h"

namespace dsmsg::sim {

void IdConflicts::onSubmission(const ClusterView&, const replica::Submission& submission)
{
    const replica::Draft& draft = submission.draft;
    std::map<std::string, Sent>& rivals = sent_[draft.msgId];
    const bool taken = committed_.find(draft.msgId) != nullptr;
    if (!rivals.try_emplace(draft.recipient, Sent{taken}).second)
        return;
    for (auto& [recipient, sent] : rivals)
        sent.contested = sent.contested || (!taken && rivals.size() > 1);
}

void IdConflicts::onOutcome(const ClusterView&, const Address& address, const replica::SendResult& result)
{
    if (const auto* accepted = std::get_if<replica::Accepted>(&result)) {
        if (accepted->committed)
            return checkAcknowledged(address);
        foreseen_.emplace(accepted->receipt.index, std::pair(accepted->receipt.term, address));
    } else if (const auto* failure = std::get_if<replica::Unavailable>(&result)) {
        if (failure->fate == replica::Unavailable::Fate::Committed)
            checkAcknowledged(address);
    } else if (const auto* denied = std::get_if<replica::Denied>(&result)) {
        if (denied->cause == replica::Denied::Cause::Conflict && !committed_.wasForgotten(address.first) &&
            !sent_[address.first][address.second].contested)
            fail(address.first, " to ", address.second, " is denied for its id, which it had first");
    }
}

void IdConflicts::onStep(const ClusterView&, const NodeView&)
{
    while (!foreseen_.empty() && foreseen_.begin()->first <= committed_.last()) {
        const auto told = foreseen_.extract(foreseen_.begin());
        if (committed_.termAt(told.key()) == told.mapped().first)
            checkAcknowledged(told.mapped().second);
    }
}

void IdConflicts::checkAcknowledged(const Address& address)
{
    const auto& [msgId, recipient] = address;
    const Placed* placed = committed_.find(msgId);
    if (placed == nullptr || committed_.wasForgotten(msgId) || !committed_.yieldedTo(msgId).empty())
        return;
    const Removals::Known& first = removals_.messages()[placed->seq.value - 1];
    if (first.recipient != recipient)
        fail(msgId, " to ", recipient, " is acknowledged, but the id belongs to seq ", placed->seq, " to ",
             first.recipient, first.removedAt ? ", which is removed" : "");
}

} // namespace dsmsg::sim

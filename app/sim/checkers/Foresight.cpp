// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/Foresight.h"

namespace dsmsg::sim {

void Foresight::onForesee(const ClusterView& cluster, const NodeView& node, const Acknowledgement& told)
{
    if (!cluster.holds(node.server, told.index, told.term))
        return fail(nameOfSlot(node.slot), " acknowledges ", told.msgId, " by entry ", told.index,
                    " of term ", told.term, ", which is not on its own disk");
    open_.emplace(told.index, told);
}

void Foresight::onStep(const ClusterView&, const NodeView&)
{
    while (!open_.empty() && open_.begin()->first <= committed_.last()) {
        const Acknowledgement told = std::move(open_.begin()->second);
        open_.erase(open_.begin());
        if (committed_.termAt(told.index) != told.term) {
            ++lost_;
            continue;
        }
        ++kept_;
        const Placed* placed = committed_.find(told.msgId, told.seq);
        if (!placed || placed->seq != told.seq)
            return fail("a client was told that ", told.msgId, " would have seq ", told.seq, ", and it has ",
                        placed ? std::to_string(placed->seq.value) : "none");
    }
}

} // namespace dsmsg::sim

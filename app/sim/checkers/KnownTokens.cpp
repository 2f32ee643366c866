// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/KnownTokens.h"

namespace dsmsg::sim {

void KnownTokens::onStart(const ClusterView&, const NodeView& node)
{
    beganLater_.try_emplace(node.server, tokens_.hasTokens());
}

void KnownTokens::onTokens(const ClusterView&, const NodeView& node, const TokenView& view)
{
    if (view.current && view.open && beganLater_[node.server])
        fail(nameOfSlot(node.slot), " takes the cluster for open at applied index ", view.applied,
             ", but it began empty after entry ", tokens_.versions()[1].since, " had made the first token");
}

} // namespace dsmsg::sim

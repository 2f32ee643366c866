// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Bridges.h"

#include "core/replica/Levels.h"

namespace dsmsg::replica {

void Bridges::handle(const NoteBridge& note, AnswerTo<NoteBridge> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::SetBridge>(*why));
    if (const auto why = cannotYet("note how bridges are", raft::bridgesSince, engine_))
        return answer(*why);
    messaging::SetBridge order = note.order;
    if (order.bridge)
        order.bridge->at = engine_.wall();
    // The rest of the report must get through during an upgrade: retention may wait for it.
    if (order.bridge && engine_.core().configuration().level < raft::settingAsideSince)
        order.bridge->setAside = 0;
    orders_.carryOut(
        order, "whether it is noted is not known",
        [order, answer = std::move(answer)](const Result<messaging::OrderOutcome>& outcome) {
            if (!outcome)
                answer(outcome.error());
            else if (outcome->done)
                answer(order);
            else
                answer(
                    Error{Error::Kind::LimitReached,
                          "the cluster knows " + std::to_string(messaging::bridgesMax) +
                              " bridges and takes no more. Forget one first: dsmsg bridges --forget NAME"});
        });
}

} // namespace dsmsg::replica

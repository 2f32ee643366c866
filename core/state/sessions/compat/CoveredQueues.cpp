// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/sessions/compat/CoveredQueues.h"

#include "core/messaging/Allowance.h"

namespace dsmsg::messaging {

std::optional<StepRefusal> refusalByCoveredQueues(const Token& token, const queues::JobLedger::Heads& known)
{
    const Stock stock{known.size(), queuesMax};
    if (token.isUser() && stock.isScarce())
        return StepRefusal::LimitReached;
    const bool coversAll = token.may(Act::Consume, {});
    const bool shares = stock.isScarce() && !coversAll;
    if (token.limits.queues == 0 && !shares)
        return std::nullopt;
    const auto held = static_cast<std::size_t>(std::ranges::count_if(known, [&](const auto& queue) {
        return coversAll || std::ranges::any_of(token.grants, [&](const Grant& grant) {
                   return grant.act == Act::Endpoint
                              ? Grant{grant.act, queueOfEndpoint(grant.names)}.covers(queue.first)
                              : grant.act == Act::Consume && grant.covers(queue.first);
               });
    }));
    if (token.limits.queues > 0 && held >= token.limits.queues)
        return StepRefusal::OverLimit;
    return shares && stock.refuses(held) ? std::optional(StepRefusal::LimitReached) : std::nullopt;
}

} // namespace dsmsg::messaging

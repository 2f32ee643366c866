// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Tokens.h"

#include "core/replica/Levels.h"

namespace dsmsg::replica {

namespace {

/// The first nodeLevel that reads a SetToken, and checks what clients show.
constexpr std::uint8_t tokenLevel = 4;

} // namespace

Result<messaging::SetToken> ChangeToken::resolved(const messaging::Access& access, UnixTime now) const
{
    messaging::SetToken change = order;
    if (change.token) {
        change.token->created = now;
        change.token->ends = lifetime ? now + *lifetime : change.token->ends;
    } else if (!mayOpen && access.size() == 1 && access.named(change.name)) {
        return Error{Error::Kind::Refused,
                     "this is the last token: without it the cluster is open to everybody. If that is "
                     "what you want, add ?open=true, or use dsmsg token revoke --open"};
    }
    if (auto why = access.objection(change))
        return std::move(*why);
    const auto twin = change.token ? access.withHash(change.token->secretHash) : nullptr;
    if (twin && twin->name != change.name)
        return Error{Error::Kind::Refused, "another token has this secret; leave token out to get a new one"};
    return change;
}

void Tokens::handle(const ChangeToken& change, AnswerTo<ChangeToken> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::SetToken>(*why));
    if (const auto why = cannotYet("check tokens", tokenLevel, engine_))
        return answer(*why);
    const auto resolved = change.resolved(*access_, engine_.wall());
    if (!resolved)
        return answer(resolved.error());
    orders_.carryOut(*resolved, "whether the token is valid is not known",
                     [this, order = *resolved,
                      answer = std::move(answer)](const Result<messaging::OrderOutcome>& outcome) {
                         if (!outcome)
                             answer(outcome.error());
                         else if (outcome->done)
                             answer(order);
                         else // another order came first
                             answer(access_->objection(order).value_or(
                                 Error{Error::Kind::Busy, "the tokens have changed meanwhile; try again"}));
                     });
}

} // namespace dsmsg::replica

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Tokens.h"

#include "core/replica/Levels.h"

namespace dsmsg::replica {

namespace {

/// The first nodeLevel that reads a SetToken, and checks what clients show.
constexpr std::uint8_t tokenLevel = 4;

} // namespace

void Tokens::handle(const ChangeToken& change, AnswerTo<ChangeToken> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::SetToken>(*why));
    if (const auto why = cannotYet("check tokens", tokenLevel, engine_))
        return answer(*why);
    if (const auto why = access_->objection(change.order))
        return answer(*why);
    const auto twin = change.order.token ? access_->withHash(change.order.token->secretHash) : nullptr;
    if (twin && twin->name != change.order.name)
        return answer(
            Error{Error::Kind::Refused, "another token has this secret; leave token out to get a new one"});
    orders_.carryOut(change.order, "whether the token is valid is not known",
                     [this, order = change.order,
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Tokens.h"

#include "core/replica/Levels.h"

namespace dsmsg::replica {

namespace {

constexpr const char* secretInUse = "another token has this secret; leave token out to get a new one";
constexpr const char* secretReplaced =
    "a rotation has replaced this secret, and it cannot be reused; use the token's current secret, or a new one";

/// Rotates the secret, or changes the overlap. A rotation never extends the life of the previous secret.
void rotate(messaging::Token& token, const messaging::Token& before, const AmendToken& amend, UnixTime now)
{
    const UnixTime overlapEnds = now + amend.overlap.value_or(Duration::zero());
    if (amend.secret) {
        token.previous = {before.secretHash, before.ticketKey,
                          std::min(overlapEnds, before.ends.value_or(overlapEnds))};
        token.secretHash = amend.secret->hash;
        token.ticketKey = amend.secret->ticketKey;
        token.created = now;
    } else if (token.previous && before.endOf(token.previous->hash) <= now) {
        token.previous.reset(); // a secret that has ended does not come back
    } else if (token.previous && amend.overlap) {
        token.previous->ends = overlapEnds;
    }
}

} // namespace

Result<messaging::SetToken> ChangeToken::resolved(const messaging::Access& access, UnixTime now) const
{
    messaging::SetToken change = order;
    if (change.token) {
        change.token->created = now;
        change.token->ends = lifetime ? now + *lifetime : change.token->ends;
    } else if (access.hooks().contains(change.name)) {
        return Error{Error::Kind::NotFound, "\"" + change.name + "\" is a hook; use dsmsg hook remove"};
    } else if (!mayOpen && access.size() == 1 && access.all().contains(change.name)) {
        return Error{Error::Kind::Refused,
                     "this is the last token: without it the cluster has no authentication. If that is "
                     "what you want, add ?open=true, or use dsmsg token revoke " +
                         change.name + " --open"};
    }
    if (auto why = access.objection(change))
        return std::move(*why);
    const auto twin = change.token ? access.withHash(change.token->secretHash) : nullptr;
    if (twin && twin->name != change.name)
        return Error{Error::Kind::Refused, secretInUse};
    return change;
}

messaging::Token AmendToken::appliedTo(messaging::Token token, UnixTime now) const
{
    token = terms.appliedTo(std::move(token));
    if (lifetime)
        token.ends = *lifetime > Duration::zero() ? std::optional(now + *lifetime) : std::nullopt;
    return token;
}

Result<messaging::SetToken> AmendToken::resolved(const messaging::Access& access, UnixTime now) const
{
    const messaging::TokenPtr known = access.named(name);
    if (known && known->isUser())
        return Error{Error::Kind::NotFound, "\"" + name + "\" is an MQTT user; see dsmsg mqtt --help"};
    messaging::SetToken order{name, std::nullopt, known ? known->fingerprint() : 0};
    if (known && secret && secret->hash == known->secretHash) { // the first answer was lost
        order.token = *known;
    } else if (known) {
        if (const auto twin = secret ? access.withHash(secret->hash) : nullptr)
            return Error{Error::Kind::Refused, twin->name == name ? secretReplaced : secretInUse};
        order.token = appliedTo(*known, now);
        rotate(*order.token, *known, *this, now);
        if (secret && order.token->hasEnded(now))
            return Error{
                Error::Kind::Refused,
                "this token has expired, so a new secret would not work; extend it with expires_in (--expires)"};
        if (!secret && overlap > Duration::zero() && !order.token->previous)
            return Error{Error::Kind::Refused,
                         "this token has no previous secret any more, so there is no overlap to change"};
        if (auto why = messaging::tooLarge(*order.token))
            return std::move(*why);
    }
    if (auto why = access.objection(order))
        return std::move(*why);
    return order;
}

/// A leader that can order has applied all earlier terms, so it brings back no token that was revoked.
void Tokens::proposeFirst()
{
    if (leadership_.cannotOrder())
        return;
    std::vector<messaging::Order> orders;
    for (messaging::Token token : first_) {
        token.created = engine_.wall();
        if (!whyNotYet(messaging::needOf(token.grants), engine_))
            orders.emplace_back(messaging::SetToken{token.name, token});
    }
    areFirstProposed_ = leadership_.propose(orders).has_value();
}

void Tokens::handle(const ChangeToken& change, AnswerTo<ChangeToken> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::SetToken>(*why));
    carryOut(change.resolved(*access_, engine_.wall()), std::move(answer));
}

void Tokens::handle(const AmendToken& amend, AnswerTo<AmendToken> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::SetToken>(*why));
    carryOut(amend.resolved(*access_, engine_.wall()), std::move(answer));
}

void Tokens::handle(const ChangeHook& change, AnswerTo<ChangeHook> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::SetToken>(*why));
    carryOut(change.resolved(*access_, engine_.wall()), std::move(answer));
}

void Tokens::handle(const ChangeUsers& change, AnswerTo<ChangeUsers> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<ChangeUsers::Count>(*why));
    if (const auto why = orders_.full())
        return answer(*why);
    const auto resolved = change.resolved(*access_, engine_.wall());
    if (!resolved)
        return answer(resolved.error());
    for (const messaging::Order& order : *resolved) { // a default may need more than the request does
        const auto& user = std::get<messaging::SetToken>(order).token;
        if (const auto why = user ? whyNotYet(messaging::needOf(*user), engine_) : std::nullopt)
            return answer(*why);
    }
    // An entry without a change proves that this node still leads, and so has compared with the right users.
    const auto at = leadership_.propose(*resolved);
    if (!at)
        return answer(Error{Error::Kind::Busy, "the leader accepts no entries now; try again in a moment"});
    orders_.await(
        *at, "it is not known whether the users are changed",
        [answer = std::move(answer)](const Result<const messaging::AppliedEntry*>& entry) {
            if (!entry)
                answer(entry.error());
            else if (std::ranges::all_of((*entry)->orders, &messaging::OrderOutcome::done))
                answer(ChangeUsers::Count{(*entry)->orders.size()});
            else
                answer(Error{Error::Kind::Busy, "some of these users have changed meanwhile; try again"});
        });
}

void Tokens::carryOut(const Result<messaging::SetToken>& resolved, AnswerTo<ChangeToken> answer)
{
    if (!resolved)
        return answer(resolved.error());
    orders_.carryOut(*resolved, "it is not known whether the token is valid",
                     [this, order = *resolved,
                      answer = std::move(answer)](const Result<messaging::OrderOutcome>& outcome) {
                         if (!outcome)
                             answer(outcome.error());
                         else if (outcome->done)
                             answer(order);
                         else // another command came first
                             answer(access_->objection(order).value_or(
                                 Error{Error::Kind::Busy, "the tokens have changed meanwhile; try again"}));
                     });
}

} // namespace dsmsg::replica

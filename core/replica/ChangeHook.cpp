// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns a request about a hook into the command that sets its token.
#include "core/replica/Requests.h"

#include "core/messaging/ReservedNames.h"

namespace dsmsg::replica {

namespace {

constexpr std::chrono::hours usualHookOverlap{24};

/// The hook's token with the changes of `change`.
messaging::Token changedHook(messaging::Token token, const ChangeHook& change, UnixTime now)
{
    messaging::Hook& hook = *token.hook;
    const std::string before = hook.secret;
    hook = change.settings.appliedTo(hook);
    token.grants.front().names = change.to.value_or(token.grants.front().names);
    if (change.settings.gives(change.settings.values.isExclusive))
        token.reach = hook.isExclusive ? "" : "all";
    if (hook.secret != before) {
        hook.previous = before;
        hook.previousEnds = now + change.overlap.value_or(usualHookOverlap);
    } else if (change.overlap && hook.previousEnds > now) {
        hook.previousEnds = now + *change.overlap;
    }
    if (hook.previous.empty() || hook.previousEnds <= now) {
        hook.previous.clear();
        hook.previousEnds = {};
    }
    return token;
}

messaging::Token blankHook(const ChangeHook& change, UnixTime now)
{
    messaging::Token token;
    token.name = token.idSpace = std::string(messaging::hookPrefix) + change.name;
    token.secretHash = change.credential;
    token.grants.push_back({messaging::Act::Send, change.name});
    token.created = now;
    token.hook = messaging::Hook{change.from, {}};
    return token;
}

} // namespace

[[gnu::cold]] Result<messaging::SetToken> ChangeHook::resolved(const messaging::Access& access,
                                                               UnixTime now) const
{
    const messaging::TokenPtr known = access.hookNamed(name);
    const bool creates = !credential.empty();
    if (!known && !creates)
        return Error{Error::Kind::NotFound, "there is no hook named \"" + name + "\"; see dsmsg hook list"};
    if (removes && known)
        return messaging::SetToken{known->name, std::nullopt};

    messaging::Token token = changedHook(creates ? blankHook(*this, now) : *known, *this, now);
    if (std::string flaw = messaging::flawOf(*token.hook); !flaw.empty())
        return Error{Error::Kind::Invalid, std::move(flaw)};
    const std::string& recipient = token.grants.front().names;
    if (std::string why = messaging::whyReserved(access, &token, recipient); !why.empty())
        return Error{Error::Kind::Invalid, std::move(why)};
    if (std::string why = token.whyNotSend(token.name, recipient); !why.empty())
        return Error{Error::Kind::Invalid, std::move(why)};
    if (creates && known) {
        if (known->hook != token.hook || known->grants != token.grants)
            return Error{Error::Kind::Refused, "there is a hook named \"" + name +
                                                   "\" already; change or remove it, or choose "
                                                   "another name"};
        token = *known; // the first answer was lost
    }
    messaging::SetToken order{token.name, token, known ? std::optional(known->fingerprint()) : std::nullopt};
    if (auto why = access.objection(order))
        return std::move(*why);
    return order;
}

} // namespace dsmsg::replica

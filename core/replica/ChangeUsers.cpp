// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns a request about MQTT users into commands about their tokens.
#include "core/replica/Requests.h"

namespace dsmsg::replica {

namespace {

/// Why the user is invalid; empty if it is valid.
std::string_view flawOfUser(const messaging::Token& user)
{
    const bool hasPassword = !user.passwordHash.empty();
    for (const messaging::Grant& grant : user.grants) {
        // No filter matches all topics that begin with "$". The reach keeps such a right from jobs and
        // events.
        const bool isForDollars =
            grant.names == "$*" && (grant.act == messaging::Act::Send || grant.act == messaging::Act::Read);
        if (!grant.hasFilter() && (!isForDollars || user.reach != "mqtt"))
            return "can have only the rights publish:FILTER, subscribe:FILTER and deny:FILTER, and with the reach mqtt also send:$* and read:$*";
    }
    if (user.name == messaging::anyCertifiedUser)
        return user.login == "certificate" ? ""
                                           : "represents all certificates, so its login must be certificate";
    if (user.name == messaging::anonymousUser)
        return hasPassword ? "is for anonymous clients, and cannot have a password" : "";
    return hasPassword || user.login == "certificate" ? "" : "needs a password, or the login certificate";
}

Error userError(Error::Kind kind, const std::string& name, std::string_view flaw)
{
    return {kind, "the user \"" + name.substr(messaging::userPrefix.size()) + "\" " + std::string(flaw)};
}

/// The user's token after `change`. New credentials get a new salt, which closes the user's old connections.
Result<messaging::Token> changedUser(const messaging::TokenPtr& known, const ChangeUsers::User& change,
                                     const std::string& salt, UnixTime now)
{
    messaging::Token user =
        change.terms.appliedTo(known ? *known : messaging::Token{change.name, {}, {}, {}, now, {}});
    if (user.login.empty())
        user.login = "password";
    // A stored user without a reach keeps what it reaches, but its first leading wildcard gets the default.
    if (user.reach.empty() && (!known || (user.mayReachTooFar() && !known->mayReachTooFar())))
        user.reach = "mqtt";
    if (!known || user.passwordHash != known->passwordHash || user.login != known->login)
        user.secretHash = salt + user.name;
    if (const std::string_view flaw = flawOfUser(user); !flaw.empty())
        return userError(Error::Kind::Invalid, user.name, flaw);
    if (auto why = messaging::tooLarge(user))
        return std::move(*why);
    return user;
}

} // namespace

Result<std::vector<messaging::Order>> ChangeUsers::resolved(messaging::Access access, UnixTime now) const
{
    std::vector<messaging::Order> orders;
    for (const User& change : users) {
        if (!change.name.starts_with(messaging::userPrefix))
            return Error{Error::Kind::Invalid, "the request names a token that is not a user"};
        const messaging::TokenPtr known = access.users().find(change.name);
        messaging::SetToken order{change.name, std::nullopt};
        if (change.removes && !known)
            return userError(Error::Kind::NotFound, change.name, "does not exist");
        if (!change.removes) {
            auto user = changedUser(known, change, salt, now);
            if (!user)
                return user.error();
            if (known && *user == *known)
                continue;
            order.token = std::move(*user);
            order.replaces = known ? std::optional(known->fingerprint()) : std::nullopt;
        }
        if (auto why = access.objection(order))
            return std::move(*why);
        access.change(order);
        orders.emplace_back(std::move(order));
    }
    return orders;
}

} // namespace dsmsg::replica

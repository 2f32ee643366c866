// SPDX-License-Identifier: GPL-3.0-or-later
//
// A token is [name, hash, ticket key, created, end or null, [act, names, ...]].
#include "core/messaging/Access.h"

#include <algorithm>
#include <array>

#include "core/messaging/Message.h"
#include "core/messaging/queues/Jobs.h"

namespace dsmsg::messaging {

namespace {

constexpr std::array<std::string_view, actCount> actNames{"observe", "send",    "as",
                                                          "read",    "consume", "administer"};
constexpr std::uint64_t tokenFields = 6;
constexpr std::int64_t tokenTimeMax = std::int64_t{1} << 61;

bool hasNames(Act act)
{
    return act != Act::Observe && act != Act::Administer;
}

/// A token that administers and never expires, so that access can always be restored.
bool isKeeper(const Token& token)
{
    return token.administers() && !token.ends;
}

std::uint64_t fingerprintOf(const Token& token)
{
    CborWriter writer;
    writeToken(writer, token);
    return hashOf(writer.buffer());
}

UnixTime readTokenTime(CborReader& reader)
{
    const std::int64_t time = reader.integer();
    if (time < -tokenTimeMax || time > tokenTimeMax)
        reader.fail();
    return UnixTime(Duration(time));
}

} // namespace

bool Grant::covers(std::string_view name) const
{
    const std::string_view pattern = names;
    return pattern.ends_with('*') ? name.starts_with(pattern.substr(0, pattern.size() - 1)) : name == pattern;
}

std::string toText(const Grant& grant)
{
    std::string text(actNames[static_cast<std::size_t>(grant.act)]);
    return hasNames(grant.act) ? text + ':' + grant.names : text;
}

Result<Grant> readGrant(std::string_view text)
{
    const std::size_t colon = text.find(':');
    const std::string_view act = text.substr(0, colon);
    const auto found = std::ranges::find(actNames, act);
    if (found == actNames.end())
        return Error{Error::Kind::Invalid, "\"" + std::string(act) +
                                               "\" is no right; there are observe, send, as, read, consume "
                                               "and administer"};
    Grant grant{static_cast<Act>(found - actNames.begin())};
    if (colon == std::string_view::npos)
        return grant;
    grant.names = text.substr(colon + 1);
    if (grant.names.empty() || (!hasNames(grant.act) && grant.names != "*"))
        return Error{Error::Kind::Invalid, hasNames(grant.act)
                                               ? "a name is missing after \"" + std::string(text) + "\""
                                               : std::string(act) + " is a right without names"};
    return grant;
}

bool Token::may(Act act, std::string_view name) const
{
    const bool grantable = name != auditRecipient; // no grant covers the audit, whatever the act
    return std::ranges::any_of(grants, [&](const Grant& grant) {
        return grant.act == Act::Administer || (grantable && grant.act == act && grant.covers(name));
    });
}

bool Token::maySome(Act act) const
{
    return std::ranges::any_of(
        grants, [&](const Grant& grant) { return grant.act == Act::Administer || grant.act == act; });
}

bool Token::mayRead(std::string_view recipient) const
{
    return recipient == everybody ? maySome(Act::Read) || maySome(Act::Consume)
                                  : may(Act::Read, recipient) || may(Act::Consume, recipient);
}

std::string Token::lacks(Act act, std::string_view what) const
{
    const Grant missing =
        what == auditRecipient ? Grant{Act::Administer} : Grant{act, what.empty() ? "*" : std::string(what)};
    return "the token \"" + name + "\" has not the right " + toText(missing);
}

std::string Token::whyNotSend(std::string_view sender, std::string_view recipient) const
{
    if (recipient == auditRecipient)
        return "nobody may send to " + std::string(recipient) + ", where the cluster notes who changed what";
    if (!may(Act::Send, recipient))
        return lacks(Act::Send, recipient);
    const bool own = sender == name || sender == unnamedSender;
    return own || may(Act::SendAs, sender) ? std::string() : lacks(Act::SendAs, sender);
}

void writeToken(CborWriter& writer, const Token& token)
{
    writer.array(tokenFields);
    writer.text(token.name);
    writer.bytes(token.secretHash);
    writer.bytes(token.ticketKey);
    writer.integer(token.created.time_since_epoch().count());
    if (token.ends)
        writer.integer(token.ends->time_since_epoch().count());
    else
        writer.null();
    writer.array(2 * token.grants.size());
    for (const Grant& grant : token.grants) {
        writer.unsignedInteger(static_cast<std::uint64_t>(grant.act));
        writer.text(grant.names);
    }
}

Token readToken(CborReader& reader)
{
    Token token;
    if (reader.array() != tokenFields)
        reader.fail();
    token.name = reader.text();
    token.secretHash = reader.bytes();
    token.ticketKey = reader.bytes();
    token.created = readTokenTime(reader);
    if (!reader.skipNull())
        token.ends = readTokenTime(reader);
    for (std::uint64_t values = reader.array(); values > 0 && reader.ok(); values -= 2) {
        const std::uint64_t act = values > 1 ? reader.unsignedInteger() : actCount;
        if (act >= actCount) {
            reader.fail();
            break;
        }
        token.grants.push_back({static_cast<Act>(act), std::string(reader.text())});
    }
    if (token.name.empty())
        reader.fail();
    return token;
}

Access::Access(const std::vector<Token>& tokens)
{
    for (const Token& token : tokens)
        add(std::make_shared<const Token>(token));
}

void Access::add(TokenPtr token)
{
    fingerprint_ ^= fingerprintOf(*token);
    byHash_.insert_or_assign(token->secretHash, token);
    byName_.insert_or_assign(token->name, std::move(token));
}

Access::TokenPtr Access::named(std::string_view name) const
{
    const auto found = byName_.find(name);
    return found == byName_.end() ? nullptr : found->second;
}

Access::TokenPtr Access::withHash(std::string_view secretHash) const
{
    const auto found = byHash_.find(secretHash);
    return found == byHash_.end() ? nullptr : found->second;
}

Result<Access::TokenPtr> Access::authenticate(const Credential& credential, UnixTime now) const
{
    if (credential.kind != Credential::Kind::Token)
        return Error{Error::Kind::Refused, "this cluster asks for a token: send the header \"Authorization: "
                                           "Bearer TOKEN\", or use dsmsg --token-file FILE"};
    TokenPtr token = withHash(*credential.secretHash);
    if (!token)
        return Error{Error::Kind::Refused, "this token is not known here; it may have been revoked"};
    if (token->hasEnded(now))
        return Error{Error::Kind::Refused, "the token \"" + token->name + "\" has ended; ask for a new one"};
    return token;
}

std::optional<Error> Access::objection(const SetToken& order) const
{
    const TokenPtr known = named(order.name);
    if (order.token) {
        const bool repeated =
            known && known->secretHash == order.token->secretHash && known->grants == order.token->grants;
        if (repeated) // the first answer was lost
            return std::nullopt;
        if (known)
            return Error{Error::Kind::Refused, "there is a token of the name \"" + order.name +
                                                   "\" already; revoke it first, or take another name"};
        if (open() && !isKeeper(*order.token))
            return Error{Error::Kind::Refused, "the first token closes the cluster to everybody else, so it "
                                               "must have the right administer and no end"};
        if (size() >= tokensMax)
            return Error{
                Error::Kind::LimitReached,
                "the cluster has " + std::to_string(tokensMax) +
                    " tokens and takes no more. Revoke unused and expired ones (dsmsg token revoke NAME)"};
        return std::nullopt;
    }
    if (!known)
        return Error{Error::Kind::NotFound, "there is no token of the name \"" + order.name + "\""};
    const auto keeps = [&](const auto& entry) { return entry.second != known && isKeeper(*entry.second); };
    if (isKeeper(*known) && size() > 1 && std::ranges::none_of(byName_, keeps))
        return Error{Error::Kind::Refused, "this is the last token that administers and has no end; without "
                                           "it nobody could let anybody in"};
    return std::nullopt;
}

Access Access::after(const SetToken& order) const
{
    Access next = *this;
    if (const TokenPtr known = named(order.name)) {
        next.fingerprint_ ^= fingerprintOf(*known);
        next.byHash_.erase(known->secretHash);
        next.byName_.erase(known->name);
    }
    if (order.token)
        next.add(std::make_shared<const Token>(*order.token));
    return next;
}

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Token.h"

#include <algorithm>
#include <array>

#include "core/messaging/Message.h"
#include "core/messaging/jobs/Jobs.h"
#include "core/messaging/sessions/Steps.h"

namespace dsmsg::messaging {

namespace {

constexpr std::array<std::string_view, actCount> actNames{"observe", "send",       "as",      "read",
                                                          "consume", "administer", "publish", "subscribe",
                                                          "deny",    "endpoint",   "deliver", "backup"};
constexpr std::string_view replyPrefix = "reply.";
constexpr std::string_view privateReplyPrefix = "reply.@";

bool hasNames(Act act)
{
    return act != Act::Observe && act != Act::Administer && act < Act::Deliver;
}

/// The filter of a grant, with %u and %c filled in. If a value is missing or has a wildcard, a right gets an
/// empty filter, and a denial covers everything from that level on. The exception is a denial by %u for an
/// anonymous client, which has no name to deny: its filter is empty, too.
std::string filled(const Grant& grant, std::string_view user, std::string_view client)
{
    std::string filter;
    for (std::string_view rest = grant.names; !rest.empty(); rest.remove_prefix(1)) {
        if (!rest.starts_with("%u") && !rest.starts_with("%c")) {
            filter += rest.front();
            continue;
        }
        rest.remove_prefix(1);
        const std::string_view value = rest.front() == 'u' ? user : client;
        if (value.empty() || value.find_first_of("+#") != std::string_view::npos)
            return grant.act == Act::Deny && (rest.front() == 'c' || !user.empty())
                       ? filter.substr(0, filter.rfind('/') + 1) + '#'
                       : "";
        filter += value;
    }
    return filter;
}

using FilterTest = bool (*)(std::string_view filter, std::string_view other);

bool anyFilter(const Token& token, Act act, FilterTest test, std::string_view other, std::string_view client)
{
    return std::ranges::any_of(token.grants, [&](const Grant& grant) {
        if (grant.act != act)
            return false;
        if (!grant.names.contains('%'))
            return test(grant.names, other);
        const std::string filter = filled(grant, token.userName(), client);
        return !filter.empty() && test(filter, other);
    });
}

/// The act that gives the same right by a filter.
std::optional<Act> byFilter(Act act)
{
    if (act != Act::Send && act != Act::Read)
        return std::nullopt;
    return act == Act::Send ? Act::Publish : Act::Subscribe;
}

/// The right that `act` on `name` requires. Consume does not suffice for the queues of endpoints, because
/// they show secrets and the messages to other names.
Act actFor(Act act, std::string_view name)
{
    if (act != Act::Consume || !name.starts_with('$'))
        return act;
    return name == endpointPool ? Act::Deliver : name.starts_with(endpointPrefix) ? Act::Administer : act;
}

} // namespace

bool Grant::reaches(std::string_view name, std::string_view principal) const
{
    if (!covers(name))
        return false;
    if (act == Act::Send) // a broadcast reaches other tenants, so no wildcard covers it
        return name != everybody || names == name;
    if (names == "*" || names == name)
        return true;
    return ownerOfReplyAddress(name).value_or(principal) == principal ||
           names.starts_with(privateReplyPrefix);
}

bool Grant::namesFirstLevel() const
{
    const std::string_view first = std::string_view(names).substr(0, names.find('/'));
    return first != "#" && first != "+" && !first.contains("%c");
}

bool Grant::includes(const Grant& other) const
{
    if (act != other.act || names == other.names)
        return act == other.act;
    if (hasFilter()) // a placeholder may stand for several levels, or for a name that begins with "$"
        return !other.names.contains('%') && !names.contains('%') && filterIncludes(names, other.names);
    return names.ends_with('*') && reaches(other.prefix(), {});
}

std::optional<std::string_view> ownerOfReplyAddress(std::string_view name)
{
    const std::size_t colon = name.starts_with(privateReplyPrefix) ? name.rfind(':') : std::string_view::npos;
    if (colon == std::string_view::npos)
        return std::nullopt;
    return name.substr(privateReplyPrefix.size(), colon - privateReplyPrefix.size());
}

Need needOf(const std::vector<Grant>& grants)
{
    Need need;
    for (const Grant& grant : grants) {
        if (grant.act == Act::Backup)
            return {Release::V1_2, "the right backup"};
        if (grant.act > Act::Administer)
            need = {Release::V1_1, grant.hasFilter() ? "a right with a filter" : "a right to endpoints"};
    }
    return need;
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
        return Error{Error::Kind::Invalid,
                     "\"" + std::string(act) +
                         "\" is not a right; the rights are observe, send, as, read, consume, administer, "
                         "publish, subscribe, deny, endpoint, deliver and backup"};
    Grant grant{static_cast<Act>(found - actNames.begin())};
    if (grant.hasFilter()) {
        grant.names = colon == std::string_view::npos ? "#" : text.substr(colon + 1);
        const auto filter = TopicFilter::parse(grant.names);
        return filter ? Result<Grant>(grant)
                      : Error{Error::Kind::Invalid, std::string(text) + ": " + filter.error().text};
    }
    if (colon == std::string_view::npos)
        return grant;
    grant.names = text.substr(colon + 1);
    if (grant.names.empty() || (!hasNames(grant.act) && grant.names != "*"))
        return Error{Error::Kind::Invalid, hasNames(grant.act)
                                               ? "a name is missing after \"" + std::string(text) + "\""
                                               : std::string(act) + " is a right that takes no name"};
    return grant;
}

std::string Token::encoded() const
{
    CborWriter writer;
    writeRecord(writer, *this);
    return writer.take();
}

std::uint64_t Token::fingerprint() const
{
    return hashOf(encoded());
}

std::optional<UnixTime> Token::endOf(std::string_view hash) const
{
    if (!previous || previous->hash != hash)
        return ends;
    return std::min(previous->ends, ends.value_or(previous->ends));
}

bool Token::may(Act act, std::string_view what, std::string_view client) const
{
    act = actFor(act, what);
    bool isGranted = false;
    bool hasFilters = false;
    for (const Grant& grant : grants) {
        if (grant.act == Act::Administer || (grant.act == Act::Backup && act == Act::Observe))
            return true;
        isGranted = isGranted || (grant.act == act && grant.reaches(what, name));
        hasFilters = hasFilters || grant.hasFilter();
    }
    if (what == auditRecipient) // no grant covers the audit, whatever the act
        return false;
    if (!hasFilters || !hasNames(act) || act == Act::SendAs || act == Act::Endpoint)
        return isGranted;
    if (what.empty()) // an empty name stands for all names
        return isGranted && !maySome(Act::Deny);
    if (anyFilter(*this, Act::Deny, filterMatches, what, client))
        return false;
    // A user has only MQTT, where a shared subscription needs the right to read all that it matches.
    if (isGranted || (act == Act::Consume && isUser() && what.starts_with(sharePrefix)))
        return true;
    const auto filtered = byFilter(act);
    return filtered && what != everybody && anyFilter(*this, *filtered, filterMatches, what, client);
}

bool Token::maySome(Act act) const
{
    return std::ranges::any_of(grants, [&](const Grant& grant) {
        return grant.act == Act::Administer || grant.act == act || grant.act == byFilter(act) ||
               (grant.act == Act::Backup && act == Act::Observe);
    });
}

bool Token::mayList(std::string_view what) const
{
    const std::string_view endpoint = endpointNameOf(what);
    return may(Act::Observe, {}) ||
           (endpoint.empty() ? may(Act::Consume, what) : may(Act::Endpoint, endpoint));
}

bool Token::mayRead(std::string_view recipient) const
{
    const auto readsNames = [](const Grant& grant) {
        return grant.act == Act::Read || grant.act == Act::Consume;
    };
    if (recipient == everybody && std::ranges::any_of(grants, readsNames))
        return administers() || !anyFilter(*this, Act::Deny, filterMatches, recipient, clientId);
    return may(Act::Read, recipient) || (!isUser() && may(Act::Consume, recipient));
}

std::vector<std::string_view> Token::readableNames() const
{
    std::vector<std::string_view> readable{everybody};
    for (const Grant& grant : grants) {
        const bool reads = grant.act == Act::Read || grant.act == Act::Consume;
        if (reads ? grant.names.ends_with('*')
                  : grant.act == Act::Administer || grant.act == Act::Subscribe || grant.act == Act::Deliver)
            return {};
        if (reads)
            readable.push_back(grant.names);
    }
    return readable;
}

bool Token::isMqttOnly(Act act, std::string_view topic) const
{
    return reach == "mqtt" && std::ranges::none_of(grants, [&](const Grant& grant) {
               return grant.act == act && grant.namesFirstLevel() &&
                      filterMatches(filterOf(grant, clientId), topic);
           });
}

bool Token::mayReachTooFar() const
{
    return isUser() && reach.empty() && std::ranges::any_of(grants, [](const Grant& grant) {
               return grant.act != Act::Deny && !grant.namesFirstLevel();
           });
}

bool Token::includes(const Token& other) const
{
    const auto has = [](const Token& token, const Grant& wanted) {
        return std::ranges::any_of(token.grants, [&](const Grant& grant) { return grant.includes(wanted); });
    };
    const auto keepsRight = [&](const Grant& grant) { return grant.act == Act::Deny || has(*this, grant); };
    const auto addsNoDenial = [&](const Grant& grant) { return grant.act != Act::Deny || has(other, grant); };
    return grants == other.grants || administers() ||
           (std::ranges::all_of(other.grants, keepsRight) && std::ranges::all_of(grants, addsNoDenial));
}

std::string Token::filterOf(const Grant& grant, std::string_view client) const
{
    return filled(grant, userName(), client);
}

/// Rights that depend on the client id (%c) do not count here, because a queue outlives a connection.
std::string Token::whyNotReadAll(const TopicFilter& filter) const
{
    const std::string stem(filter.stem());
    if (!filter.hasWildcards())
        return mayRead(stem) && (clientId.empty() || may(Act::Read, stem, {}) || may(Act::Consume, stem, {}))
                   ? std::string()
                   : lacks(Act::Read, stem);
    if (!administers() && anyFilter(*this, Act::Deny, filtersOverlap, filter.text(), {}))
        return "the token \"" + name + "\" is denied a part of the filter " + filter.text() +
               "; use a narrower one";
    if (anyFilter(*this, Act::Subscribe, filterIncludes, filter.text(), {}))
        return {};
    const auto coversStem = [&](const Grant& grant) {
        return (grant.act == Act::Read || grant.act == Act::Consume) && grant.names.ends_with('*') &&
               grant.reaches(stem, name);
    };
    if (isUser() && std::ranges::none_of(grants, coversStem))
        return lacks(Act::Read, filter.text());
    // "#" also stands for a query without a filter.
    const std::string reason = filter.text() == "#" ? "" : ", which the filter " + filter.text() + " needs";
    if (!administers() && std::ranges::none_of(grants, coversStem))
        return lacks(Act::Read, stem + '*') + reason;
    return filter.parent().empty() || mayRead(filter.parent()) ? std::string()
                                                               : lacks(Act::Read, filter.parent()) + reason;
}

bool Token::mayReadSome(const TopicFilter& filter) const
{
    if (!filter.hasWildcards())
        return mayRead(filter.text());
    if (anyFilter(*this, Act::Deny, filterIncludes, filter.text(), clientId))
        return administers();
    return administers() || anyFilter(*this, Act::Subscribe, filtersOverlap, filter.text(), clientId) ||
           std::ranges::any_of(grants, [&](const Grant& grant) {
               return (grant.act == Act::Read || grant.act == Act::Consume) &&
                      (grant.names.ends_with('*') ? filter.mayBeginWith(grant.prefix())
                                                  : filter.matches(grant.names));
           });
}

std::string Token::lacks(Act act, std::string_view what) const
{
    const std::string principal = (isUser() ? "the user \"" : "the token \"") + std::string(userName()) + '"';
    if (hasNames(act) && anyFilter(*this, Act::Deny, filterMatches, what, clientId))
        return principal + " has a deny that matches " + std::string(what);
    act = isUser() ? byFilter(act).value_or(act) : actFor(act, what);
    const Grant missing =
        what == auditRecipient ? Grant{Act::Administer} : Grant{act, what.empty() ? "*" : std::string(what)};
    return principal + " lacks the right " + toText(missing);
}

std::string Token::whyNotSend(std::string_view sender, std::string_view recipient,
                              std::string_view space) const
{
    if (!may(Act::Send, recipient))
        return lacks(Act::Send, recipient);
    if (!space.empty() && space != idSpace && !administers())
        return "the token \"" + name + "\" cannot send in the id space \"" + std::string(space) +
               "\"; leave id_space out";
    const bool own = sender == name || sender == unnamedSender ||
                     (recipient.starts_with(replyPrefix) && may(Act::Consume, sender));
    return own || may(Act::SendAs, sender) ? std::string() : lacks(Act::SendAs, sender);
}

std::optional<Error> tooLarge(Token token)
{
    token.secretHash.clear();
    token.ticketKey.clear();
    token.previous.reset();
    if (token.encoded().size() <= (token.isUser() ? userBytesMax : tokenBytesMax))
        return std::nullopt;
    if (token.isUser())
        return Error{Error::Kind::Invalid, token.name + " has too many rights; use wildcards"};
    return Error{Error::Kind::Invalid, "the token has too many rights; use names that end in *"};
}

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Token.h"

#include <algorithm>
#include <array>

#include "core/messaging/Message.h"
#include "core/messaging/queues/Jobs.h"

namespace dsmsg::messaging {

namespace {

constexpr std::array<std::string_view, actCount> actNames{"observe", "send",    "as",
                                                          "read",    "consume", "administer"};
constexpr std::string_view replyPrefix = "reply.";
constexpr std::string_view privateReplyPrefix = "reply.@";

bool hasNames(Act act)
{
    return act != Act::Observe && act != Act::Administer;
}

} // namespace

bool Grant::reaches(std::string_view name, std::string_view holder) const
{
    if (!covers(name))
        return false;
    if (names == "*" || names == name)
        return true;
    if (act == Act::Send)
        return name != everybody;
    return ownerOfReplyAddress(name).value_or(holder) == holder || names.starts_with(privateReplyPrefix);
}

std::optional<std::string_view> ownerOfReplyAddress(std::string_view name)
{
    const std::size_t colon = name.starts_with(privateReplyPrefix) ? name.rfind(':') : std::string_view::npos;
    if (colon == std::string_view::npos)
        return std::nullopt;
    return name.substr(privateReplyPrefix.size(), colon - privateReplyPrefix.size());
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

std::uint64_t Token::fingerprint() const
{
    CborWriter writer;
    writeRecord(writer, *this);
    return hashOf(writer.buffer());
}

std::optional<UnixTime> Token::endOf(std::string_view hash) const
{
    if (!previous || previous->hash != hash)
        return ends;
    return std::min(previous->ends, ends.value_or(previous->ends));
}

bool Token::may(Act act, std::string_view what) const
{
    const bool grantable = what != auditRecipient; // no grant covers the audit, whatever the act
    return std::ranges::any_of(grants, [&](const Grant& grant) {
        return grant.act == Act::Administer || (grantable && grant.act == act && grant.reaches(what, name));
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

std::string Token::whyNotReadAll(const TopicFilter& filter) const
{
    const std::string stem(filter.stem());
    if (!filter.hasWildcards())
        return mayRead(stem) ? std::string() : lacks(Act::Read, stem);
    const auto coversStem = [&](const Grant& grant) {
        return (grant.act == Act::Read || grant.act == Act::Consume) && grant.names.ends_with('*') &&
               grant.reaches(stem, name);
    };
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
    return administers() || std::ranges::any_of(grants, [&](const Grant& grant) {
               return (grant.act == Act::Read || grant.act == Act::Consume) &&
                      (grant.names.ends_with('*') ? filter.mayBeginWith(grant.prefix())
                                                  : filter.matches(grant.names));
           });
}

std::string Token::lacks(Act act, std::string_view what) const
{
    const Grant missing =
        what == auditRecipient ? Grant{Act::Administer} : Grant{act, what.empty() ? "*" : std::string(what)};
    return "the token \"" + name + "\" lacks the right " + toText(missing);
}

std::string Token::whyNotSend(std::string_view sender, std::string_view recipient,
                              std::string_view space) const
{
    if (recipient == auditRecipient)
        return "nobody may send to " + std::string(recipient) + ", where the cluster notes who changed what";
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
    CborWriter writer;
    writeRecord(writer, token);
    if (writer.buffer().size() <= tokenBytesMax)
        return std::nullopt;
    return Error{Error::Kind::Invalid, "the token has too many rights; use names that end in *"};
}

} // namespace dsmsg::messaging

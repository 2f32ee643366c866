// SPDX-License-Identifier: GPL-3.0-or-later
//
// One token: its rights, its limits and its secrets. The cluster keeps only a hash of a secret, and only the
// public key for the tickets that its client issues. So a log or a backup reveals no credential.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Result.h"
#include "core/messaging/Hook.h"
#include "core/messaging/records/Record.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::messaging {

/// The recipient of the audit log. Only administrators may read its messages; no client may send any.
inline constexpr std::string_view auditRecipient = "dsmsg.audit";

/// The id space of the messages that MQTT clients publish.
inline constexpr std::string_view mqttIdSpace = "mqtt";
/// The header of a message that is no job or event, because of the Token::reach of its publisher.
inline constexpr std::string_view mqttOnlyHeader = "mqtt-only";

/// The sender of messages that name none.
inline constexpr std::string_view unnamedSender = "unknown";

/// Limits of the replicated state. They must be equal on every node, so they are not options.
inline constexpr std::size_t tokensMax = 10'000;
inline constexpr std::size_t tokenBytesMax = 2048; ///< one encoded token: room for dozens of names

inline constexpr std::size_t usersMax = 200'000;
inline constexpr std::size_t userBytesMax = std::size_t{64} * 1024;
/// The encoded size of all tokens and users, which travel in one piece of a snapshot.
inline constexpr std::size_t accessBytesMax = std::size_t{48} << 20;

/// An MQTT user is a token whose name is this prefix and the user name.
inline constexpr std::string_view userPrefix = "user:";
/// The user of the clients that give no name.
inline constexpr std::string_view anonymousUser = userPrefix;
/// The fallback user for a name in a client certificate that has no user of its own.
inline constexpr std::string_view anyCertifiedUser = "user:*";
/// A user's token has no secret. Its `secretHash` is this many random bytes, followed by the token's name.
inline constexpr std::size_t userSaltBytes = 16;

enum class Act : std::uint8_t
{
    Observe,    ///< the status of the nodes and the cluster
    Send,       ///< to a recipient
    SendAs,     ///< under the name of a sender
    Read,       ///< the messages to a recipient
    Consume,    ///< the inbox of a recipient
    Administer, ///< everything
    Publish,    ///< as Send, for the recipients that a topic filter matches
    Subscribe,  ///< as Read, by a topic filter
    Deny,       ///< revokes Send, Read and Consume, by a topic filter
    Endpoint,   ///< to create, change and inspect an endpoint
    Deliver,    ///< the events of all endpoints
    Backup,     ///< the whole state as a backup; includes Observe
};
inline constexpr std::size_t actCount = 12;

struct Grant
{
    Act act = Act::Observe;
    std::string names = "*"; ///< one name, or a prefix followed by *; or a filter, with %u and %c

    bool hasFilter() const { return act >= Act::Publish && act <= Act::Deny; }
    /// Whether the first level of its filter is no wildcard, and not the client's choice.
    bool namesFirstLevel() const;
    /// Whether it is of the same kind as `other`, and covers all that `other` does.
    bool includes(const Grant& other) const;
    /// The common prefix of all names that it covers.
    std::string_view prefix() const
    {
        return std::string_view(names).substr(0, names.size() - (names.ends_with('*') ? 1 : 0));
    }
    bool covers(std::string_view name) const
    {
        return names.ends_with('*') ? name.starts_with(prefix()) : name == names;
    }
    /// As covers(), for the token named `principal`. A prefix reaches neither a broadcast nor the private
    /// reply address of another token by accident.
    bool reaches(std::string_view name, std::string_view principal) const;
    bool operator==(const Grant&) const = default;
};

Need needOf(const std::vector<Grant>& grants);
/// Formats a grant, as in "send:orders" or "observe".
std::string toText(const Grant& grant);
/// Parses what toText() writes; a right without a name is for all names. Fails with Invalid.
Result<Grant> readGrant(std::string_view text);

/// The name of the token that owns a private reply address, "reply.@NAME:TAG"; none: it is no such address.
std::optional<std::string_view> ownerOfReplyAddress(std::string_view name);

/// 0: no such limit.
struct TokenLimits
{
    std::uint32_t rate = 0;          ///< requests and messages a second, on each node
    std::uint32_t connections = 0;   ///< on each node
    std::uint32_t subscriptions = 0; ///< streams and long polls, on each node
    std::uint32_t queues = 0;        ///< queues that it owns; also limits its inbox cursors and bridges

    bool operator==(const TokenLimits&) const = default;
};

/// The secret that a rotation has replaced.
struct PreviousSecret
{
    std::string hash;
    std::string ticketKey;
    UnixTime ends{};

    bool operator==(const PreviousSecret&) const = default;
    static const Table table;
};

struct Token
{
    std::string name;
    std::string secretHash; ///< SHA-256 of the token
    std::string ticketKey;  ///< public, Ed25519
    std::vector<Grant> grants;
    UnixTime created{};
    std::optional<UnixTime> ends;
    std::string idSpace{}; ///< of the messages that it sends; empty: the common one
    TokenLimits limits{};
    std::optional<PreviousSecret> previous{};
    /// Set for the token of a hook. No client has its secret, and its one grant names the recipient.
    std::optional<Hook> hook{};

    std::string login{};        ///< of a user: password, certificate, either or both
    std::string passwordHash{}; ///< of a user (front/access/PasswordHash.h)
    /// Of a user. With "mqtt", a right that names no first level covers only the traffic of MQTT: it reads no
    /// other message, and what it publishes is no job or event. "all", or empty for undecided: no such limit.
    /// Of a hook that is not exclusive: "all" if somebody has chosen that, or empty for undecided.
    std::string reach{};
    /// What %c stands for, in a connection's own copy of the token. It is not stored.
    std::string clientId{};

    bool isUser() const { return !login.empty(); }
    /// What %u stands for.
    std::string_view userName() const
    {
        return std::string_view(name).substr(isUser() ? userPrefix.size() : 0);
    }
    std::string encoded() const;
    std::uint64_t fingerprint() const;
    /// The name without the hookPrefix. Call it only for the token of a hook.
    std::string_view hookName() const { return std::string_view(name).substr(hookPrefix.size()); }

    bool may(Act act, std::string_view what) const { return may(act, what, clientId); }
    bool may(Act act, std::string_view what, std::string_view client) const;
    /// Whether the token has that right for at least one name.
    bool maySome(Act act) const;
    bool administers() const { return may(Act::Administer, {}); }
    /// Whether it may read the messages to `recipient`. The right to the inbox suffices, and any reader may
    /// read the messages to all.
    bool mayRead(std::string_view recipient) const;
    /// As mayRead(), for a message or a view of one.
    bool mayReadMessage(const auto& message) const
    {
        return mayRead(message.recipient) &&
               (message.idSpace == mqttIdSpace || !isMqttOnly(Act::Subscribe, message.recipient));
    }
    /// Whether its right to publish or subscribe to `topic` covers only the traffic of MQTT; see `reach`.
    bool isMqttOnly(Act act, std::string_view topic) const;
    /// Whether it is a user that nobody has decided on, with a right that reaches beyond MQTT.
    bool mayReachTooFar() const;
    /// Whether it may do all that `other` may.
    bool includes(const Token& other) const;
    /// The filter of one of its grants, with %u and %c filled in. Empty: it matches nothing.
    std::string filterOf(const Grant& grant, std::string_view client) const;
    /// Why it may not read everything that `filter` matches; empty: it may.
    std::string whyNotReadAll(const TopicFilter& filter) const;
    bool mayReadSome(const TopicFilter& filter) const;
    /// A list that has every recipient which it may read. Empty: a prefix or a filter gives it others.
    std::vector<std::string_view> readableNames() const;
    /// Whether the token may see that queue or inbox in lists. An empty name stands for all.
    bool mayList(std::string_view what) const;
    /// Whether it may look at the jobs of that queue without a right to consume them.
    bool mayView(std::string_view queue) const { return may(Act::Observe, {}) && may(Act::Read, queue); }
    bool mayListSome() const
    {
        return maySome(Act::Observe) || maySome(Act::Consume) || maySome(Act::Endpoint);
    }
    /// Why the token may not send such a message; empty: it may.
    std::string whyNotSend(std::string_view sender, std::string_view recipient,
                           std::string_view space = {}) const;
    /// The error text for a right that the token lacks.
    std::string lacks(Act act, std::string_view name) const;
    bool hasEnded(UnixTime now) const { return ends && *ends <= now; }
    /// When the secret with this hash expires; none: never.
    std::optional<UnixTime> endOf(std::string_view hash) const;
    bool operator==(const Token&) const = default;
    static const Table table;
};

using TokenPtr = std::shared_ptr<const Token>;

/// Invalid: the token, without its secrets, is larger than tokenBytesMax or userBytesMax.
std::optional<Error> tooLarge(Token token);

} // namespace dsmsg::messaging

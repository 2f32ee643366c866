// SPDX-License-Identifier: GPL-3.0-or-later
//
// Access control: the tokens that a cluster has given out, and the rights of each. While there is none the
// cluster is open to every client. Once there are some, one of them administers and never expires, so that
// the administrators cannot be locked out.
//
// Of a token the cluster keeps a hash, and of the tickets that its holder gives out the public key: neither
// is of use to a reader of a log or a backup.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Constant.h"
#include "core/base/Result.h"

namespace dsmsg::messaging {

/// Its messages record administrative changes. Only administrators may read them; no client may send any.
inline constexpr std::string_view auditRecipient = "dsmsg.audit";

/// The sender of messages that name none.
inline constexpr std::string_view unnamedSender = "unknown";

/// Bounds of the applied state, as those in Orders.h.
inline constexpr std::size_t tokensMax = 10'000;
inline constexpr std::size_t tokenBytesMax = 2048; ///< of one, encoded: room for dozens of names

enum class Act : std::uint8_t
{
    Observe,    ///< the status of the nodes and the cluster
    Send,       ///< to a recipient
    SendAs,     ///< under the name of a sender
    Read,       ///< the messages to a recipient
    Consume,    ///< the inbox of a recipient
    Administer, ///< everything
};
inline constexpr std::size_t actCount = 6;

struct Grant
{
    Act act = Act::Observe;
    std::string names = "*"; ///< one name, or those that begin with what stands before a final *

    bool covers(std::string_view name) const;
    bool operator==(const Grant&) const = default;
};

/// "send:orders", "observe"
std::string toText(const Grant& grant);
/// Parses what toText() writes; a right without a name is for all names. Fails with Invalid.
Result<Grant> readGrant(std::string_view text);

struct Token
{
    std::string name;
    std::string secretHash; ///< SHA-256 of the token
    std::string ticketKey;  ///< public, Ed25519
    std::vector<Grant> grants;
    UnixTime created{};
    std::optional<UnixTime> ends;

    bool may(Act act, std::string_view name) const;
    /// Whether the token has that right for at least one name.
    bool maySome(Act act) const;
    bool administers() const { return may(Act::Administer, {}); }
    /// Whether it may read the messages to `recipient`. The right to the inbox suffices, and any reader may
    /// read the messages to all.
    bool mayRead(std::string_view recipient) const;
    /// Why its holder may not send such a message; empty: it may.
    std::string whyNotSend(std::string_view sender, std::string_view recipient) const;
    /// The error text for a right that the token lacks.
    std::string lacks(Act act, std::string_view name) const;
    bool hasEnded(UnixTime now) const { return ends && *ends <= now; }
    bool operator==(const Token&) const = default;
};

/// What a client showed. It travels with a forwarded request, and the leader judges it by its own tokens.
struct Credential
{
    enum class Kind : std::uint8_t
    {
        None,
        Token,
        Node,    ///< the client proved to be a node of the cluster
        Vouched, ///< the forwarding node takes the responsibility: its own audit, or its --admin-token-file
    };
    Kind kind = Kind::None;
    Constant<std::string> secretHash{}; ///< of a Token
};

/// Gives out a token, or revokes the one of that name.
struct SetToken
{
    std::string name;
    std::optional<Token> token; ///< of the same name
    bool operator==(const SetToken&) const = default;
};

void writeToken(CborWriter& writer, const Token& token);
/// Fails the reader when the item is no token.
Token readToken(CborReader& reader);

/// All tokens of a cluster. A value; copies share the tokens.
class Access
{
public:
    using TokenPtr = std::shared_ptr<const Token>;

    Access() = default;
    explicit Access(const std::vector<Token>& tokens);

    bool open() const { return byName_.empty(); }
    std::size_t size() const { return byName_.size(); }
    /// Null: there is none.
    TokenPtr named(std::string_view name) const;
    TokenPtr withHash(std::string_view secretHash) const;
    /// Ascending by name.
    const std::map<std::string, TokenPtr, std::less<>>& all() const { return byName_; }

    /// Equal for the same tokens.
    std::uint64_t fingerprint() const { return fingerprint_; }
    /// The valid token that a client showed. Refused, in words for the client: it showed none.
    Result<TokenPtr> authenticate(const Credential& credential, UnixTime now) const;

    /// Why the order is refused; none: it is allowed.
    std::optional<Error> objection(const SetToken& order) const;
    /// The tokens after `order`, which must have no objection.
    Access after(const SetToken& order) const;

private:
    void add(TokenPtr token);

    std::map<std::string, TokenPtr, std::less<>> byName_;
    std::map<std::string, TokenPtr, std::less<>> byHash_;
    std::uint64_t fingerprint_ = 0;
};

} // namespace dsmsg::messaging

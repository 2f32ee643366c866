// SPDX-License-Identifier: GPL-3.0-or-later
//
// Access control: the tokens that a cluster has issued, and the rights of each. While there is none the
// cluster is open to every client. Once there are some, one of them is an admin token that never expires, so
// that the administrators cannot be locked out.
#pragma once

#include <map>

#include "core/base/Constant.h"
#include "core/messaging/Users.h"

namespace dsmsg::messaging {

/// What a client presented. It travels with a forwarded request; the leader checks it against its own tokens.
struct Credential
{
    enum class Kind : std::uint8_t
    {
        None,
        Token,
        Node,    ///< the client proved to be a node of the cluster
        Vouched, ///< the forwarding node vouches for it: its own audit message, or its --admin-token-file
    };
    Kind kind = Kind::None;
    Constant<std::string> secretHash{}; ///< set for Kind::Token
};

/// Issues, changes or revokes the token of that name.
struct SetToken
{
    std::string name;
    std::optional<Token> token; ///< its name must be `name`; none: the token is revoked
    /// The fingerprint of the token that `token` modifies; none: `token` is new.
    std::optional<std::uint64_t> replaces{};
    bool operator==(const SetToken&) const = default;
};

/// All tokens of a cluster. A value; copies share the tokens. Hook tokens use the same namespace, but do not
/// make the cluster require a token, and are found only by withHash() and hookNamed(). Users share that
/// namespace, too. They exist only beside tokens, and size() and all() leave them out.
class Access
{
public:
    Access() = default;
    explicit Access(const std::vector<Token>& tokens);

    bool open() const { return byName_.empty(); }
    std::size_t size() const { return byName_.size(); }
    /// The token or user of that name, including a user that anyCertifiedUser covers. Null: there is none.
    TokenPtr named(std::string_view name) const;
    TokenPtr withHash(std::string_view secretHash) const; ///< also by its previous secret
    /// The encoded size of all tokens, hooks and users.
    std::size_t bytes() const { return bytes_; }
    bool hasIdSpaces() const { return withIdSpace_ > 0; }
    bool hasQueueLimits() const { return withQueueLimit_ > 0; }
    /// Ascending by name.
    const std::map<std::string, TokenPtr, std::less<>>& all() const { return byName_; }
    const std::map<std::string, TokenPtr, std::less<>>& hooks() const { return hooks_; }
    const Users& users() const { return users_; }
    /// `name`: without the hookPrefix. Null: there is none.
    TokenPtr hookNamed(std::string_view name) const;

    /// A hook that is the only sender to `recipient`; null: there is none.
    TokenPtr exclusiveHookOf(std::string_view recipient) const;
    /// The number of users for which Token::mayReachTooFar().
    std::size_t farReachingUsers() const { return farReaching_; }
    /// The present form of a token, if it has lost no right. Null: it has, or it is gone.
    TokenPtr widened(const TokenPtr& token) const;
    /// The name under which a client owns what it makes; empty: the cluster is open.
    std::string ownerNameOf(const TokenPtr& principal) const;

    /// A hash of all tokens, by which two sets of them are compared.
    std::uint64_t fingerprint() const { return fingerprint_; }
    /// The valid token that the client presented. Otherwise Refused, with a text for the client.
    Result<TokenPtr> authenticate(const Credential& credential, UnixTime now) const;

    /// Why `order` is refused; none: it is allowed.
    std::optional<Error> objection(const SetToken& order) const;
    /// The tokens after `order`, which must have no objection.
    Access after(const SetToken& order) const;
    void change(const SetToken& order);

private:
    void add(const TokenPtr& token);
    /// A token, a hook or a user.
    TokenPtr stored(std::string_view name) const;
    std::optional<Error> objectionToNew(const Token& token) const;
    std::optional<Error> objectionToChange(const SetToken& order) const;
    bool isLastKeeper(const TokenPtr& token) const;

    std::map<std::string, TokenPtr, std::less<>> byName_;
    std::map<std::string, TokenPtr, std::less<>> hooks_;
    std::map<std::string, TokenPtr, std::less<>> byHash_;
    std::multimap<std::string, TokenPtr, std::less<>> exclusiveHooks_; ///< by their recipients
    Users users_;
    std::size_t farReaching_ = 0;
    std::size_t bytes_ = 0;
    std::uint64_t fingerprint_ = 0;
    std::size_t withIdSpace_ = 0;
    std::size_t withQueueLimit_ = 0;
};

} // namespace dsmsg::messaging

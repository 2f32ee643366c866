// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns a client's credentials into a Principal: a token, a ticket, or the proof that it is another node.
#pragma once

#include <memory>
#include <string>

#include "core/base/Clock.h"
#include "core/front/access/Principal.h"
#include "core/net/Arrival.h"
#include "core/node/Gateway.h"

namespace dsmsg::front {

/// The credentials that a client presents; empty: none.
struct Proof
{
    std::string token;
    std::string ticket;  ///< used only if there is no token (Tickets.h)
    bool isNode = false; ///< as its certificate proves
};

/// The token of a node that calls another one without TLS. Empty without a secret.
std::string nodeTokenOf(const std::string& clusterSecret);

class Authenticator
{
public:
    /// The secrets that this node is configured with. An empty one is not set.
    struct Secrets
    {
        std::string cluster;      ///< the secret that the nodes share
        std::string adminToken;   ///< of this node alone; has all rights. If set, the node is not open
        std::string oldCluster{}; ///< the previous secret, during a rotation
        /// The hash of the administrator among the first tokens. If set, the node is not open.
        std::string firstAdminHash{};
        bool allowsAnonymous = false; ///< an open node serves other machines, too
    };

    /// All arguments but the secrets outlive this object.
    Authenticator(node::Gateway& gateway, messaging::MessageReader& reader, const Clock& clock,
                  const Secrets& secrets);

    PrincipalPtr authenticate(const Proof& proof, net::Arrival arrival);
    /// The principal that a credential stands for, by the tokens of the cluster alone.
    PrincipalPtr recognize(const messaging::Credential& credential);
    /// Whether the proof is the secret of a token, even of an expired one.
    bool isToken(const Proof& proof) const;
    PrincipalPtr reject(std::string why,
                        const messaging::Credential& credential = {messaging::Credential::Kind::Token});
    replica::TokenKnowledge knowledge() const { return knowledge_; }
    /// Call when the tokens, or this node's knowledge of them, have changed.
    void changed();
    /// Whether the principal still has the rights with which it was authenticated. It gets those that its
    /// token has gained.
    bool isValid(const Principal& principal) const;
    /// Why a request that has waited must now be refused; none: it may be answered.
    std::optional<Failure> dismissal(const Principal& principal) const;
    /// Whether the client presented an invalid token or ticket.
    static bool wasRejected(const Principal& principal);

    /// Whether no token is needed: every client of this machine may do everything.
    bool isOpen() const { return access_->open() && !own_ && !hasFirstTokens(); }
    /// Whether the clients of other machines may do everything, too.
    bool isOpenToAll() const { return isOpen() && allowsAnonymous_; }
    bool hasFirstTokens() const { return !firstAdminHash_.empty(); }
    const messaging::Access& access() const { return *access_; }
    std::uint64_t rejected() const { return rejected_; } ///< wrong credentials, since start

private:
    messaging::Credential credentialOf(const Proof& proof) const;
    /// The principal if it does not depend on the cluster's tokens; otherwise null.
    PrincipalPtr withoutTokens(const messaging::Credential& credential, bool open) const;
    /// The principal of a client of another machine or a proxy, at a node that is open to its own machine.
    PrincipalPtr outsider(const messaging::Credential& credential);
    PrincipalPtr withToken(const messaging::Credential& credential);
    PrincipalPtr withTicket(std::string_view ticket);
    PrincipalPtr make(Principal::Kind kind, messaging::Credential credential = {},
                      std::string why = {}) const;
    PrincipalPtr principalOf(const messaging::TokenPtr& token, const messaging::Credential& credential);

    node::Gateway& gateway_;
    messaging::MessageReader& reader_;
    const Clock& clock_;
    const std::string nodeToken_;
    const std::string oldNodeToken_;
    const std::string firstAdminHash_;
    const bool allowsAnonymous_;
    const std::shared_ptr<const messaging::Token> own_; ///< the token of Secrets::adminToken
    const PrincipalPtr anonymous_;
    const PrincipalPtr node_;
    const PrincipalPtr vouched_;
    replica::TokenKnowledge knowledge_; ///< read before `access_`, which is at least as new
    std::shared_ptr<const messaging::Access> access_;
    PrincipalPtr last_; ///< a cache: the same client usually asks again
    std::uint64_t rejected_ = 0;
};

} // namespace dsmsg::front

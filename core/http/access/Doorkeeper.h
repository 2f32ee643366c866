// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds out who asks, by what the request shows: a token, a ticket, or that it comes from another node. In
// the HTTP thread.
#pragma once

#include <memory>
#include <string>

#include "core/base/Clock.h"
#include "core/http/Request.h"
#include "core/http/access/Visitor.h"
#include "core/node/Gateway.h"

namespace dsmsg::http {

/// The token that a request shows; empty: none.
std::string tokenShownIn(const Request& request);
/// What a node shows that asks another one over HTTP where there is no TLS between them. Empty without a
/// secret.
std::string nodeTokenOf(const std::string& clusterSecret);

class Doorkeeper
{
public:
    /// Of this node alone; empty: there is none.
    struct Secrets
    {
        std::string cluster;    ///< which nodes share
        std::string adminToken; ///< may do everything, and closes the node to strangers
    };

    /// All of them but the secrets outlive it.
    Doorkeeper(node::Gateway& gateway, messaging::MessageReader& reader, const Clock& clock,
               const Secrets& secrets);

    /// Takes the ticket out of the query. `provedNode`: the connection belongs to another node.
    VisitorPtr meet(Request& request, bool provedNode);
    /// The client of a request that is passed on to the leader, by the tokens of the cluster alone.
    VisitorPtr recognize(const messaging::Credential& credential);
    replica::TokenKnowledge knowledge() const { return knowledge_; }

    /// The tokens have changed, or what the node knows of them.
    void changed();
    /// Nothing has changed for who came as `visitor`.
    bool isWelcome(const Visitor& visitor) const;
    /// Why a request that has waited gets no answer any more; none: it does.
    std::optional<Refusal> dismissal(const Visitor& visitor) const;
    /// It showed something that is wrong.
    bool wasRejected(const Visitor& visitor) const;
    /// Everybody may do everything.
    bool isOpen() const { return access_->open() && !own_; }
    const messaging::Access& access() const { return *access_; }
    std::uint64_t rejected() const { return rejected_; } ///< credentials that were wrong, since start

private:
    messaging::Credential credentialOf(const Request& request, bool provedNode) const;
    /// Null: the tokens of the cluster decide.
    VisitorPtr withoutTokens(const messaging::Credential& credential, bool open) const;
    VisitorPtr withToken(const messaging::Credential& credential);
    VisitorPtr withTicket(std::string_view ticket);
    VisitorPtr visitor(Visitor::Kind kind, messaging::Credential credential = {}, std::string why = {}) const;
    VisitorPtr reject(std::string why,
                      const messaging::Credential& credential = {messaging::Credential::Kind::Token});
    VisitorPtr holderOf(const messaging::Access::TokenPtr& token);

    node::Gateway& gateway_;
    messaging::MessageReader& reader_;
    const Clock& clock_;
    const std::string nodeToken_;
    const std::shared_ptr<const messaging::Token> own_; ///< of this node alone
    const VisitorPtr anybody_;
    const VisitorPtr node_;
    const VisitorPtr vouched_;
    replica::TokenKnowledge knowledge_; ///< read before `access_`, which is at least as new
    std::shared_ptr<const messaging::Access> access_;
    VisitorPtr last_; ///< clients ask again and again
    std::uint64_t rejected_ = 0;
};

} // namespace dsmsg::http

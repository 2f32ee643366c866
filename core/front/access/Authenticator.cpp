// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/Authenticator.h"

#include <QByteArray>
#include <QMessageAuthenticationCode>

#include "core/front/access/Tickets.h"
#include "core/messaging/owners/Owner.h"

namespace dsmsg::front {

using messaging::Credential;
using replica::TokenKnowledge;

namespace {

/// Compares in constant time.
bool sameSecret(std::string_view a, std::string_view b)
{
    unsigned difference = a.size() == b.size() ? 0 : 1;
    for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i)
        difference |= static_cast<unsigned char>(a[i] ^ b[i]);
    return difference == 0;
}

std::shared_ptr<const messaging::Token> administratorWith(const std::string& secret)
{
    const messaging::Grant everything{messaging::Act::Administer};
    return std::make_shared<const messaging::Token>(
        messaging::Token{std::string(messaging::nodeAdministrator),
                         secretHashOf(secret),
                         ticketKeyOf(secret),
                         {everything},
                         {},
                         {}});
}

constexpr const char* tokensUnknown =
    "this node has not caught up with its cluster, and cannot check rights yet; ask another node, or "
    "retry in a moment. GET /readyz says what it waits for";
constexpr const char* ownMachineOnly =
    "this cluster has no tokens, so a node serves only programs that connect to it through loopback, without a "
    "proxy. Run \"dsmsg token create root --allow administer\" there, or start the node with "
    "--admin-token-file, and send that token. To serve everybody without one, start it with --allow-anonymous";
constexpr const char* firstTokenIsGone =
    ". It comes from dsmsg init, and a cluster that was restored has only the tokens of its backup. Use one of "
    "those, or start a node with --admin-token-file";

} // namespace

std::string nodeTokenOf(const std::string& clusterSecret)
{
    if (clusterSecret.empty())
        return {};
    return "dsmsg-node_" + QMessageAuthenticationCode::hash("HTTP between nodes",
                                                            QByteArray::fromStdString(clusterSecret),
                                                            QCryptographicHash::Sha256)
                               .toHex()
                               .toStdString();
}

Authenticator::Authenticator(node::Gateway& gateway, messaging::MessageReader& reader, const Clock& clock,
                             const Secrets& secrets)
    : gateway_(gateway)
    , reader_(reader)
    , clock_(clock)
    , nodeToken_(nodeTokenOf(secrets.cluster))
    , oldNodeToken_(nodeTokenOf(secrets.oldCluster))
    , firstAdminHash_(secrets.firstAdminHash)
    , allowsAnonymous_(secrets.allowsAnonymous)
    , own_(secrets.adminToken.empty() ? nullptr : administratorWith(secrets.adminToken))
    , anonymous_(make(Principal::Kind::Anonymous))
    , node_(make(Principal::Kind::Node, {Credential::Kind::Node}))
    , vouched_(std::make_shared<const Principal>(Principal::Kind::Token, reader,
                                                 Credential{Credential::Kind::Vouched},
                                                 administratorWith(secrets.adminToken)))
    , knowledge_(gateway.tokenKnowledge())
    , access_(gateway.access())
{
}

PrincipalPtr Authenticator::make(Principal::Kind kind, Credential credential, std::string why) const
{
    return std::make_shared<const Principal>(kind, reader_, std::move(credential), nullptr, std::move(why));
}

PrincipalPtr Authenticator::reject(std::string why, const Credential& credential)
{
    ++rejected_;
    return make(Principal::Kind::Unauthenticated, credential, std::move(why));
}

Credential Authenticator::credentialOf(const Proof& proof) const
{
    const std::string& shown = proof.token;
    if (proof.isNode ||
        (!shown.empty() && (sameSecret(shown, nodeToken_) || sameSecret(shown, oldNodeToken_))))
        return {Credential::Kind::Node};
    if (shown.empty())
        return {};
    std::string hash = secretHashOf(shown);
    if (own_ && sameSecret(own_->secretHash, hash))
        return {Credential::Kind::Vouched};
    return {Credential::Kind::Token, std::move(hash)};
}

PrincipalPtr Authenticator::authenticate(const Proof& proof, net::Arrival arrival)
{
    const Credential credential = credentialOf(proof);
    if (arrival != net::Arrival::Loopback && isOpen() && !allowsAnonymous_)
        return outsider(credential);
    if (PrincipalPtr decided = withoutTokens(credential, isOpen()))
        return decided;
    return credential.kind == Credential::Kind::None && !proof.ticket.empty() ? withTicket(proof.ticket)
                                                                              : withToken(credential);
}

bool Authenticator::isToken(const Proof& proof) const
{
    const Credential credential = credentialOf(proof);
    return credential.kind == Credential::Kind::Vouched || access_->withHash(*credential.secretHash);
}

PrincipalPtr Authenticator::recognize(const Credential& credential)
{
    const PrincipalPtr decided = withoutTokens(credential, access_->open());
    return decided ? decided : withToken(credential);
}

/// Even in an open cluster the principal keeps its credential: the leader may have the first token already.
PrincipalPtr Authenticator::withoutTokens(const Credential& credential, bool open) const
{
    const bool awaitsFirst = hasFirstTokens() && access_->open();
    const bool current = knowledge_ == TokenKnowledge::Current && !awaitsFirst;
    if (current && open)
        return credential.kind == Credential::Kind::None ? anonymous_
                                                         : make(Principal::Kind::Anonymous, credential);
    if (credential.kind == Credential::Kind::Vouched)
        return vouched_;
    if (credential.kind == Credential::Kind::Node)
        return node_;
    if (current)
        return nullptr;
    // The first administrator may see why no cluster forms.
    const bool blank = knowledge_ == TokenKnowledge::Blank &&
                       (awaitsFirst ? sameSecret(*credential.secretHash, firstAdminHash_) : open);
    return make(blank ? Principal::Kind::Deferred : Principal::Kind::Unverified, credential, tokensUnknown);
}

/// Never Deferred: the leader of an open cluster admits whatever a follower forwards.
PrincipalPtr Authenticator::outsider(const Credential& credential)
{
    if (credential.kind == Credential::Kind::Node)
        return node_;
    if (knowledge_ != TokenKnowledge::Current)
        return make(Principal::Kind::Unverified, credential, tokensUnknown);
    // A token is rejected like any unknown one, so it waits a moment: it may be the first, and on its way
    // here.
    return credential.kind == Credential::Kind::None
               ? make(Principal::Kind::Unauthenticated, {}, ownMachineOnly)
               : reject(ownMachineOnly, credential);
}

PrincipalPtr Authenticator::withToken(const Credential& credential)
{
    const auto token = access_->authenticate(credential, clock_.wall());
    if (token)
        return principalOf(*token, credential);
    if (credential.kind == Credential::Kind::None)
        return make(Principal::Kind::Unauthenticated, {}, token.error().text);
    const bool isFirst = hasFirstTokens() && sameSecret(*credential.secretHash, firstAdminHash_);
    return reject(token.error().text +
                      (isFirst && !access_->withHash(firstAdminHash_) ? firstTokenIsGone : ""),
                  credential);
}

PrincipalPtr Authenticator::withTicket(std::string_view ticket)
{
    const auto claim = readTicket(ticket);
    const auto token = !claim                              ? nullptr
                       : own_ && own_->name == claim->name ? own_
                                                           : access_->named(claim->name);
    const bool isPrevious = token && token->previous && isSignedBy(ticket, token->previous->ticketKey);
    if (!token || (!isPrevious && !isSignedBy(ticket, token->ticketKey)))
        return reject("this ticket is not valid here; get a new one with POST /ticket");
    const std::string& hash = isPrevious ? token->previous->hash : token->secretHash;
    if (std::min(claim->ends, token->endOf(hash).value_or(claim->ends)) <= clock_.wall())
        return reject("the ticket has expired; get a new one with POST /ticket");
    return token == own_ ? vouched_ : principalOf(token, {Credential::Kind::Token, hash});
}

PrincipalPtr Authenticator::principalOf(const messaging::TokenPtr& token, const Credential& credential)
{
    if (!last_ || last_->token() != token || *last_->credential().secretHash != *credential.secretHash)
        last_ = std::make_shared<const Principal>(Principal::Kind::Token, reader_, credential, token);
    return last_;
}

void Authenticator::changed()
{
    knowledge_ = gateway_.tokenKnowledge();
    access_ = gateway_.access();
    last_.reset();
}

bool Authenticator::wasRejected(const Principal& principal)
{
    return principal.kind() == Principal::Kind::Unauthenticated &&
           principal.credential().kind != Credential::Kind::None;
}

bool Authenticator::isValid(const Principal& principal) const
{
    if (principal.kind() == Principal::Kind::Anonymous || principal.kind() == Principal::Kind::Deferred)
        return access_->open() && knowledge_ != TokenKnowledge::Behind;
    const auto& token = principal.token();
    if (!token || &principal == vouched_.get())
        return true;
    const auto now = access_->authenticate(principal.credential(), clock_.wall());
    if (!now || *now == token || (*now)->name != token->name)
        return now && *now == token;
    messaging::TokenPtr widened = access_->widened(token);
    if (widened && widened != token)
        principal.widen(widened);
    return widened != nullptr;
}

std::optional<Failure> Authenticator::dismissal(const Principal& principal) const
{
    if (isValid(principal) || (isOpen() && knowledge_ == TokenKnowledge::Current))
        return std::nullopt;
    if (knowledge_ != TokenKnowledge::Current)
        return Failure{Code::CatchingUp, tokensUnknown};
    const auto token = access_->authenticate(principal.credential(), clock_.wall());
    return token ? Failure{Code::Unavailable, "the tokens have changed while this request waited; repeat it"}
                 : Failure{Code::Unauthenticated, token.error().text};
}

} // namespace dsmsg::front

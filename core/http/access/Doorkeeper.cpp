// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/access/Doorkeeper.h"

#include <QByteArray>
#include <QMessageAuthenticationCode>

#include "core/base/HeaderText.h"
#include "core/http/access/Tickets.h"

namespace dsmsg::http {

using messaging::Credential;
using replica::TokenKnowledge;

namespace {

constexpr std::string_view ticketName = "ticket=";

/// Removed from the query, so that nothing that shows a query shows it.
std::string takeTicket(std::string& query)
{
    for (std::size_t at = query.find(ticketName); at != std::string::npos;
         at = query.find(ticketName, at + 1)) {
        if (at != 0 && query[at - 1] != '&')
            continue;
        const std::size_t end = std::min(query.find('&', at), query.size());
        const std::size_t begin = at + ticketName.size();
        std::string ticket = query.substr(begin, end - begin);
        if (at == 0)
            query.erase(0, end + 1);
        else
            query.erase(at - 1, end - at + 1);
        return ticket;
    }
    return {};
}

/// In a time that tells nothing of where they differ.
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
    return std::make_shared<const messaging::Token>(messaging::Token{
        "--admin-token-file", secretHashOf(secret), ticketKeyOf(secret), {everything}, {}, {}});
}

constexpr const char* tokensUnknown =
    "this node has not caught up with its cluster, and does not know yet who may do what; ask another node, or "
    "retry in a moment. GET /readyz says what it waits for";

} // namespace

/// RFC 6750 and RFC 7617. Of a name and a password the password is the token: many senders of webhooks can
/// only be given https://name:password@host.
std::string tokenShownIn(const Request& request)
{
    const std::string_view header = request.header("authorization");
    const std::size_t blank = std::min(header.find(' '), header.size());
    const std::string_view scheme = header.substr(0, blank);
    const std::string_view shown = withoutBlanks(header.substr(blank));
    if (!sameIgnoringCase(scheme, "basic"))
        return std::string(sameIgnoringCase(scheme, "bearer") ? shown : header);
    const std::string pair =
        QByteArray::fromBase64(QByteArray(shown.data(), static_cast<qsizetype>(shown.size()))).toStdString();
    return pair.substr(pair.find(':') + 1);
}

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

Doorkeeper::Doorkeeper(node::Gateway& gateway, messaging::MessageReader& reader, const Clock& clock,
                       const Secrets& secrets)
    : gateway_(gateway)
    , reader_(reader)
    , clock_(clock)
    , nodeToken_(nodeTokenOf(secrets.cluster))
    , own_(secrets.adminToken.empty() ? nullptr : administratorWith(secrets.adminToken))
    , anybody_(visitor(Visitor::Kind::Anybody))
    , node_(visitor(Visitor::Kind::Node, {Credential::Kind::Node}))
    , vouched_(std::make_shared<const Visitor>(Visitor::Kind::Holder, reader,
                                               Credential{Credential::Kind::Vouched},
                                               administratorWith(secrets.adminToken)))
    , knowledge_(gateway.tokenKnowledge())
    , access_(gateway.access())
{
}

VisitorPtr Doorkeeper::visitor(Visitor::Kind kind, Credential credential, std::string why) const
{
    return std::make_shared<const Visitor>(kind, reader_, std::move(credential), nullptr, std::move(why));
}

VisitorPtr Doorkeeper::reject(std::string why, const Credential& credential)
{
    ++rejected_;
    return visitor(Visitor::Kind::Stranger, credential, std::move(why));
}

Credential Doorkeeper::credentialOf(const Request& request, bool provedNode) const
{
    const std::string shown = tokenShownIn(request);
    if (provedNode || (!nodeToken_.empty() && sameSecret(shown, nodeToken_)))
        return {Credential::Kind::Node};
    if (shown.empty())
        return {};
    std::string hash = secretHashOf(shown);
    if (own_ && sameSecret(own_->secretHash, hash))
        return {Credential::Kind::Vouched};
    return {Credential::Kind::Token, std::move(hash)};
}

VisitorPtr Doorkeeper::meet(Request& request, bool provedNode)
{
    const std::string ticket = takeTicket(request.query);
    const Credential credential = credentialOf(request, provedNode);
    if (VisitorPtr decided = withoutTokens(credential, isOpen()))
        return decided;
    return credential.kind == Credential::Kind::None && !ticket.empty() ? withTicket(ticket)
                                                                        : withToken(credential);
}

VisitorPtr Doorkeeper::recognize(const Credential& credential)
{
    const VisitorPtr decided = withoutTokens(credential, access_->open());
    return decided ? decided : withToken(credential);
}

/// An open node keeps the credential: the leader may have the first token already.
VisitorPtr Doorkeeper::withoutTokens(const Credential& credential, bool open) const
{
    const bool current = knowledge_ == TokenKnowledge::Current;
    if (current && open)
        return credential.kind == Credential::Kind::None ? anybody_
                                                         : visitor(Visitor::Kind::Anybody, credential);
    if (credential.kind == Credential::Kind::Vouched)
        return vouched_;
    if (credential.kind == Credential::Kind::Node)
        return node_;
    if (current)
        return nullptr;
    const bool blank = open && knowledge_ == TokenKnowledge::Blank;
    return visitor(blank ? Visitor::Kind::Guest : Visitor::Kind::Unjudged, credential, tokensUnknown);
}

VisitorPtr Doorkeeper::withToken(const Credential& credential)
{
    const auto token = access_->authenticate(credential, clock_.wall());
    if (token)
        return holderOf(*token);
    return credential.kind == Credential::Kind::None
               ? visitor(Visitor::Kind::Stranger, {}, token.error().text)
               : reject(token.error().text, credential);
}

VisitorPtr Doorkeeper::withTicket(std::string_view ticket)
{
    const auto claim = readTicket(ticket);
    const auto token = !claim                              ? nullptr
                       : own_ && own_->name == claim->name ? own_
                                                           : access_->named(claim->name);
    if (!token || !isSignedBy(ticket, token->ticketKey))
        return reject("this ticket is not valid here; get a new one by POST /ticket");
    if (claim->ends <= clock_.wall() || token->hasEnded(clock_.wall()))
        return reject("the ticket has ended; get a new one by POST /ticket");
    return token == own_ ? vouched_ : holderOf(token);
}

VisitorPtr Doorkeeper::holderOf(const messaging::Access::TokenPtr& token)
{
    if (!last_ || last_->token() != token)
        last_ = std::make_shared<const Visitor>(
            Visitor::Kind::Holder, reader_, Credential{Credential::Kind::Token, token->secretHash}, token);
    return last_;
}

void Doorkeeper::changed()
{
    knowledge_ = gateway_.tokenKnowledge();
    access_ = gateway_.access();
    last_.reset();
}

bool Doorkeeper::wasRejected(const Visitor& visitor) const
{
    return visitor.kind() == Visitor::Kind::Stranger && visitor.credential().kind != Credential::Kind::None;
}

bool Doorkeeper::isWelcome(const Visitor& visitor) const
{
    if (visitor.kind() == Visitor::Kind::Anybody || visitor.kind() == Visitor::Kind::Guest)
        return access_->open() && knowledge_ != TokenKnowledge::Behind;
    const auto& token = visitor.token();
    if (!token || &visitor == vouched_.get())
        return true;
    const auto now = access_->named(token->name);
    return now && *now == *token && !token->hasEnded(clock_.wall());
}

std::optional<Refusal> Doorkeeper::dismissal(const Visitor& visitor) const
{
    if (isWelcome(visitor) || (isOpen() && knowledge_ == TokenKnowledge::Current))
        return std::nullopt;
    if (knowledge_ != TokenKnowledge::Current)
        return Refusal{503, tokensUnknown};
    const auto token = access_->authenticate(visitor.credential(), clock_.wall());
    return token ? Refusal{503, "the tokens have changed while this request waited; repeat it"}
                 : Refusal{401, token.error().text};
}

} // namespace dsmsg::http

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the principal of a client with a user name: by a token as its password, its certificate, a password
// of its own, or as the anonymous user.
#include "core/front/Front.h"

namespace dsmsg::front {

namespace {

constexpr std::chrono::seconds wrongLoginDelay{1};

/// The user that a client without a password logs in as; null: none. A cross-origin page gets none, because
/// it would use the network and the certificate of its visitor.
messaging::TokenPtr userWithoutPassword(const messaging::Access& access, const Connection& connection,
                                        const Login& login)
{
    if (connection.isForeignPage)
        return nullptr;
    const bool isCertified = !connection.certifiedName->empty();
    messaging::TokenPtr user =
        isCertified ? access.named(std::string(messaging::userPrefix) + *connection.certifiedName) : nullptr;
    if (user && (user->login == "certificate" || user->login == "either"))
        return user;
    // Many devices send a default name to a broker that has no users.
    const bool isAnonymous = (login.user.empty() && login.password.empty()) || access.users().size() == 1;
    user = isAnonymous ? access.users().find(messaging::anonymousUser) : nullptr;
    return user && (isCertified || user->login == "password" || user->login == "either") ? user : nullptr;
}

} // namespace

/// Makes the Client of a login. If a grant has the placeholder %c, a copy of the token gets the client id.
Client Front::bound(const Connection& connection, PrincipalPtr principal, const std::string& clientId)
{
    const auto namesClient = [](const messaging::Grant& grant) {
        return grant.names.find("%c") != std::string::npos;
    };
    if (const messaging::TokenPtr token = principal->token();
        token && std::ranges::any_of(token->grants, namesClient)) {
        messaging::Token own = *token;
        own.clientId = clientId;
        principal = std::make_shared<const Principal>(principal->kind(), *reader_, principal->credential(),
                                                      std::make_shared<const messaging::Token>(own));
    }
    return {*this, connection, std::move(principal)};
}

void Front::logIn(const std::shared_ptr<Login>& login)
{
    const Connection& connection = login->connection;
    const messaging::Access& access = authenticator_.access();
    const Proof proof{login->password, {}};
    const bool knowsUsers =
        authenticator_.knowledge() == replica::TokenKnowledge::Current && access.users().size() > 0;
    if (knowsUsers && !authenticator_.isToken(proof))
        return logInAsUser(login);
    if (connection.isForeignPage && authenticator_.isOpen())
        return login->then(
            Failure{Code::Forbidden, "a foreign page cannot use an open cluster; see --allow-origin"});
    const Client client = authenticate(connection, proof);
    if (!isUndecided(client) || std::exchange(login->hasWaited, true))
        return login->then(bound(connection, client.principal_, login->clientId));
    awaitDecision(client, proof, login->password.size(), [this, login](Outcome<Client> decision) {
        if (authenticator_.access().users().size() > 0)
            return logIn(login);
        const auto* known = std::get_if<Client>(&decision);
        known != nullptr ? login->then(bound(login->connection, known->principal_, login->clientId))
                         : login->then(std::move(decision));
    });
}

void Front::logInAsUser(const std::shared_ptr<Login>& login)
{
    const Connection& connection = login->connection;
    const messaging::Access& access = authenticator_.access();
    messaging::TokenPtr user = userWithoutPassword(access, connection, *login);
    if (user)
        return endLogin(login, user);
    user = access.users().find(std::string(messaging::userPrefix) + login->user);
    if (!user || user->login == "certificate" || (user->login == "both" && connection.certifiedName->empty()))
        return endLogin(login, nullptr);
    passwords_.check(*user, login->password, connection.address(),
                     [this, login, user](Outcome<bool> outcome) {
                         if (auto* failure = std::get_if<Failure>(&outcome))
                             return login->then(std::move(*failure));
                         endLogin(login, std::get<bool>(outcome) ? user : nullptr);
                     });
}

/// A failed login is retried once after a second, because the user may be newer than this node's state.
void Front::endLogin(const std::shared_ptr<Login>& login, const messaging::TokenPtr& user)
{
    if (!user && !std::exchange(login->hasWaited, true))
        return QTimer::singleShot(wrongLoginDelay, this, [this, weak = std::weak_ptr(login)] {
            if (const auto waiting = weak.lock())
                logIn(waiting);
        });
    login->then(
        bound(login->connection,
              user ? authenticator_.recognize({messaging::Credential::Kind::Token, user->secretHash})
                   : authenticator_.reject("its user name, password or certificate is wrong or missing"),
              login->clientId));
}

} // namespace dsmsg::front

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the principal of a client with a user name: by a token as its password, its certificate, a password
// of its own, or as the anonymous user.
#include "core/front/Front.h"

namespace dsmsg::front {

namespace {

constexpr std::chrono::seconds wrongLoginDelay{1};

/// The user that a client without a password logs in as; null: none.
messaging::TokenPtr userWithoutPassword(const messaging::Access& access, const Connection& connection,
                                        const Login& login)
{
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

/// Why the client cannot log in as `user`, whatever its password is; null: the password decides.
const char* flawOfLogin(const messaging::Token* user, const Login& login)
{
    const bool isCertified = !login.connection.certifiedName->empty();
    if (user != nullptr && user->login == "certificate" && isCertified)
        return "its user logs in by certificate, but the certificate has another common name";
    if (user != nullptr && (user->login == "certificate" || (user->login == "both" && !isCertified)))
        return "its user needs a client certificate, on a port of --mqtt-port, but it presented none";
    if (login.user.empty() && login.password.empty())
        return isCertified ? "no user logs in by the common name of its certificate; see dsmsg mqtt users"
                           : "it gives no user name, and there is no user '' for anonymous clients";
    return user == nullptr
               ? "there is no user of this name, and its password is no token; see dsmsg mqtt users"
               : nullptr;
}

} // namespace

/// Makes the Client of a login. If a grant has the placeholder %c, a copy of the token gets the client id.
Client Front::bound(const Connection& connection, PrincipalPtr principal, const std::string& clientId)
{
    const auto namesClient = [](const messaging::Grant& grant) { return grant.names.contains("%c"); };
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
    login->flaw = nullptr;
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
    if (user && connection.isForeignPage) // it would use the network and the certificate of its visitor
        login->flaw =
            "it is a web page of a foreign origin, and has no password of a user; name its origin in --allow-origin";
    else if (user)
        return endLogin(login, user);
    user = access.users().find(std::string(messaging::userPrefix) + login->user);
    if (const char* const flaw = flawOfLogin(user.get(), *login)) {
        login->flaw = login->flaw != nullptr ? login->flaw : flaw;
        return endLogin(login, nullptr);
    }
    passwords_.check(*user, login->password, connection.address(), login,
                     [this, weak = std::weak_ptr(login), user](Outcome<bool> outcome) {
                         const auto waiting = weak.lock();
                         if (!waiting)
                             return;
                         if (auto* failure = std::get_if<Failure>(&outcome))
                             return waiting->then(std::move(*failure));
                         waiting->flaw = std::get<bool>(outcome)     ? nullptr
                                         : waiting->password.empty() ? "it gives no password"
                                                                     : "its password is wrong";
                         endLogin(waiting, std::get<bool>(outcome) ? user : nullptr);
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

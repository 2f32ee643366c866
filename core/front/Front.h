// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the clients of a node share, whatever their protocol. A protocol gets a Client for each of its
// clients, and has no other way to the node. Everything here lives in one thread, and never blocks.
#pragma once

#include <QObject>
#include <QTimer>
#include <memory>

#include "core/front/Cancellations.h"
#include "core/front/Client.h"
#include "core/front/ReadRounds.h"
#include "core/front/access/Lobby.h"
#include "core/front/access/Passwords.h"
#include "core/front/sessions/Sessions.h"
#include "core/front/shares/FairAdmission.h"

namespace dsmsg::front {

/// A pending login with a user name and a password.
struct Login
{
    Connection connection;
    std::string user;
    std::string password; ///< or a token
    std::string clientId;
    Then<Client> then;
    bool hasWaited = false;
    /// Why it has failed, if it has. Only the operator may learn this, because it reveals which users exist.
    const char* flaw = nullptr;
};

class Front final : public QObject
{
public:
    struct Parts
    {
        node::Gateway& gateway; ///< outlives the front; its answers come in this thread
        std::unique_ptr<messaging::MessageReader> reader;
        const Clock& clock; ///< outlives the front
        Limits limits;
        std::string nodeId;
        bool forwards = false; ///< requests for the leader are forwarded; else clients are redirected
        Authenticator::Secrets secrets{};
    };

    /// Must be constructed in a thread with an event loop.
    explicit Front(Parts parts);
    ~Front() override;

    /// Sets the limit for all protocols together, from which each token's share is computed.
    void setConnectionsMax(std::size_t max) { accounts_.setConnectionsMax(max); }
    ConnectionId connected() { return ++lastConnection_; }
    /// Cancels everything that the client waits for.
    void disconnected(ConnectionId connection);

    Client authenticate(const Connection& connection, const Proof& proof);
    /// Whether this client's authentication may change in a moment (access/Lobby.h). If so, its protocol
    /// calls awaitDecision() before any operation that is not public.
    bool isUndecided(const Client& client) const { return lobby_.delays(*client.principal_); }
    /// Waits in the lobby, and then passes the client to `then`. `bytes`: the memory that `then` holds.
    void awaitDecision(const Client& client, Proof proof, std::size_t bytes, Then<Client> then);
    /// Checks a login (Logins.cpp). The caller keeps it alive until its client has an answer, or has left.
    void logIn(const std::shared_ptr<Login>& login);

    bool offers(const Operation& operation) const { return !operation.needsFaults || gateway_.takesFaults(); }
    FairAdmission& admission() { return admission_; }
    Sessions& sessions() { return sessions_; }
    WorkSurvey& survey() { return survey_; }
    const Limits& limits() const { return limits_; }
    const Clock& clock() const { return clock_; }
    /// A time that is never later than the real time, even if clocks are wrong. For irreversible actions.
    UnixTime certainTime() const { return gateway_.certainTime(clock()); }
    const std::string& nodeId() const { return nodeId_; }

    // For metrics.
    const Authenticator& authenticator() const { return authenticator_; }
    const Accounts& accounts() const { return accounts_; }
    const SubmissionQueue& submissions() const { return submissions_; }
    const PendingRequests& requests() const { return requests_; }
    const Feed& feed() const { return feed_; }
    const LongPolls& polls() const { return polls_; }
    LongPolls& polls() { return polls_; }

private:
    friend class Client;

    void logInAsUser(const std::shared_ptr<Login>& login);
    /// A null `user` means that authentication failed.
    void endLogin(const std::shared_ptr<Login>& login, const messaging::TokenPtr& user);
    Client bound(const Connection& connection, PrincipalPtr principal, const std::string& clientId);
    void tokensChanged();
    void endRevoked();

    node::Gateway& gateway_;
    const Clock& clock_;
    const Limits limits_;
    const std::string nodeId_;
    const bool forwards_;
    const std::unique_ptr<AuditPassingReader> reader_;
    Accounts accounts_{clock_, limits_};
    FairAdmission admission_;
    SubmissionQueue submissions_{gateway_, limits_};
    PendingRequests requests_{gateway_, limits_};
    Authenticator authenticator_;
    Lobby lobby_{authenticator_, requests_, clock_, limits_};
    Passwords passwords_{clock_};
    Audit audit_{submissions_, clock_, nodeId_};
    InboxLags lags_{*reader_};
    WorkSurvey survey_{requests_, *reader_, lags_, clock_};
    ReadRounds rounds_{gateway_, limits_};
    Feed feed_{*reader_, gateway_, rounds_, limits_};
    LongPolls polls_{feed_, limits_};
    Cancellations cancellations_;
    Sessions sessions_{gateway_, requests_, feed_, clock_};
    ConnectionId lastConnection_ = 0;
    QTimer expiry_; ///< checks for expired tokens
};

} // namespace dsmsg::front

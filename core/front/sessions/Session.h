// SPDX-License-Identifier: GPL-3.0-or-later
//
// The session of one client, for a protocol whose clients have sessions. Client::openSession() gives it out.
// Each call makes the checks of that Client. A call that changes the cluster adds a step, and returns the
// size of that step; the listener gets one confirmation for each step, in their order.
#pragma once

#include <map>

#include "core/front/Client.h"
#include "core/front/sessions/Relay.h"
#include "core/replica/sessions/SessionRequests.h"

namespace dsmsg::front {

class Sessions;

struct Confirmation
{
    std::optional<Failure> failure;
    Seq base; ///< the last message before the step's batch
};

/// The protocol's side of a session. It is kept alive until Session::close().
class SessionListener
{
public:
    virtual ~SessionListener() = default;
    virtual void confirmed(const Confirmation& confirmation) = 0;
    /// The cluster has given the session to this client. `keep`: the longest expiry that it grants.
    virtual void opened(const messaging::FoundSession& session, Duration keep) = 0;
    /// A new message that a subscription matches, and that the client may read. It must not close a session.
    virtual void offered(const messaging::StoredMessage& message) = 0;
    virtual void offered(const UnstoredMessage& message) = 0;
    /// A subscription matches a message that only the reach of the client's user keeps from it. `share`: the
    /// name of that subscription, if it is shared. It must not close a session.
    virtual void withheld(std::string_view /*topic*/, std::string_view /*share*/) {}
    /// Another connection has the client's id now.
    virtual void superseded() = 0;
    /// This node can serve no session any more.
    virtual void lost(const std::string& why) = 0;
};

class Session
{
public:
    /// `sessions` outlives it.
    Session(Sessions& sessions, Client client);

    const Client& client() const { return client_; }
    const messaging::SessionOwner& owner() const { return owner_; }

    /// Adds the step that publishes a message, and gives the message its id and its sender.
    Outcome<std::size_t> publish(replica::Draft&& draft, messaging::steps::Publish how);
    /// Whether a message to `topic` that needs no acknowledgement is sent by relay() instead of publish().
    bool isUnstored(std::string_view topic) const;
    /// Whether relay() can take a message now. If not, wait until Sessions::Pacer::tailMoved is called.
    bool hasRoomToRelay() const;
    /// Sends an unstored message. It adds no step, so it overtakes this session's unconfirmed steps.
    std::optional<Failure> relay(const UnstoredMessage& message);
    /// Adds or changes a subscription. Its filter applies at once; drop() it if the step is refused.
    Outcome<std::size_t> subscribe(const messaging::Subscription& subscription);
    /// Restores a subscription of a resumed session. It is not refused for a limit of the token, because
    /// its messages would then be skipped.
    std::optional<Failure> resume(const std::string& subscription)
    {
        return enter(subscription, Bound::Waived);
    }
    /// Ends a subscription on this node. False: there is none of that name.
    bool drop(const std::string& subscription);
    /// Adds a step that needs no authorization.
    template <class What>
    requires std::same_as<What, messaging::steps::Release> ||
        std::same_as<What, messaging::steps::Unsubscribe> || std::same_as<What, messaging::steps::Progress>
            std::size_t add(What step)
    {
        return addStep({client_.connection(), std::move(step)});
    }
    /// Whether the steps of all sessions pile up on this node. A session should then have one at a time.
    bool isCongested() const;

    /// Takes jobs of a shared subscription. If `then` returns false, the jobs are returned to the queue.
    void take(const queues::TakeJobs& request, std::function<bool(const queues::TakenJobs*)> then) const;
    /// Settles a job without awaiting the answer. If that fails, the lease expires.
    void settle(const std::string& queue, queues::JobResult result) const;
    /// The listener is not called after this. Without `how`, the cluster learns of it only by the end of this
    /// node's run, which gives the client time to come back.
    void close(const std::optional<messaging::steps::Disconnect>& how);

private:
    friend class Client;
    friend class Sessions;

    struct Entered
    {
        std::optional<messaging::TopicFilter> filter; ///< none: the subscription is shared
        ClaimPtr claim;
    };

    std::optional<Failure> admit(replica::Draft& draft) const;
    std::optional<Failure> enter(const std::string& subscription, Bound bound);
    std::size_t addStep(messaging::Step step, std::optional<replica::Draft> message = {}) const;
    Failure failureOf(messaging::StepRefusal refusal, const replica::Draft* message) const;

    Sessions& sessions_;
    Client client_;
    messaging::SessionOwner owner_;
    std::string clientId_;
    SessionListener* listener_ = nullptr;
    bool resumes_ = false; ///< it asks for the session that its client id has
    bool lasts_ = false;
    bool isContinued_ = false;     ///< a new connection took over, so no will is published
    std::uint64_t relayedIn_ = 0;  ///< the number of the batch that has its last unstored message
    std::size_t relayedBytes_ = 0; ///< in that batch
    std::map<std::string, Entered> subscriptions_;
    std::size_t shares_ = 0; ///< how many of those are shared
};

} // namespace dsmsg::front

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Everything that a client can do, independent of its protocol. Each call checks the client's rights, this
// node's membership and the bounds, so that no protocol can forget them. A Client is cheap to copy, and valid
// as long as its Front.
#pragma once

#include <memory>
#include <optional>

#include "core/front/Connection.h"
#include "core/front/InboxLags.h"
#include "core/front/PendingRequests.h"
#include "core/front/access/Audit.h"
#include "core/front/access/Principal.h"
#include "core/front/access/Unreadable.h"
#include "core/front/feed/LongPolls.h"
#include "core/front/shares/Accounts.h"
#include "core/front/work/WorkSurvey.h"

namespace dsmsg::front {

class Front;
class Session;
class SessionListener;

/// What any authenticated client may know of a node.
struct NodeInfo
{
    std::string id;
    std::string version;
    raft::Role role = raft::Role::Follower;
    std::string leaderUrl;
    raft::Configuration members;
};

struct Done
{
};

enum class Readiness : std::uint8_t
{
    Serving,
    Leading
};

/// A subscription to the feed. Destroying it unsubscribes.
class Subscription
{
public:
    Subscription(Feed& feed, Feed::Id id, ClaimPtr claim)
        : feed_(feed)
        , id_(id)
        , claim_(std::move(claim))
    {
    }
    ~Subscription() { feed_.unsubscribe(id_); }
    Subscription(const Subscription&) = delete;
    Subscription& operator=(const Subscription&) = delete;

    // See the functions of the same names in Feed.
    void resume() const { feed_.resume(id_); }
    std::uint64_t position() const { return feed_.position(id_); }
    std::optional<Renumbered> renumbered() const { return feed_.renumbered(id_); }
    ClusterId cluster() const { return feed_.cluster(); }

private:
    Feed& feed_;
    const Feed::Id id_;
    const ClaimPtr claim_;
};

/// How a protocol names a kind of request. The texts are literals.
struct Wording
{
    std::string_view verb;
    std::string_view object;
    int (*statusOf)(Code) = nullptr;
};

class Client
{
public:
    const Principal& principal() const { return *principal_; }
    ConnectionId connection() const { return connection_.id; }
    const Connection& carrier() const { return connection_; }
    std::string address() const { return connection_.address(); }
    /// Account::number; 0: the client has no token.
    std::uint64_t account() const { return account_ ? account_->number : 0; }
    /// Whether this client's requests for the leader are forwarded. Otherwise they fail with NotLeader.
    bool isForwarded() const;
    /// A copy of this client whose requests are always forwarded, for protocols without redirects.
    Client forwarded() const;
    /// A copy of this client whose requests for the leader are checked as usual, and then given to `judge`
    /// instead. They are neither audited nor answered.
    Client rehearsing(std::function<void(const replica::LeaderRequest&)> judge) const;
    /// Becomes true when the connection has closed.
    queues::Cancellation cancellation() const;

    /// Checks the client's right, and its token's limits on connections and rate. A protocol calls it once
    /// for each request, before it parses the arguments. `wording` names the request if a refusal is audited.
    std::optional<Failure> admit(const Wording& wording, const Operation& operation,
                                 std::string_view name = {});
    /// As admit(), before openSession(). Replacing the token's own session does not count as a connection.
    /// The rate may be overdrawn, so that a busy publisher does not keep the token's other clients out.
    std::optional<Failure> admitSession(const Wording& wording, const std::string& clientId);
    /// Checks the rate for a request nested in an admitted one, such as a WebSocket frame.
    std::optional<Failure> pace() const;
    /// See Principal::limit().
    template <class Query>
    std::optional<Failure> limit(Query& query) const
    {
        return noted(principal_->limit(query));
    }

    // --- audit: a call whose operation is audited must come between these two (ClientAudit.cpp) ---

    enum class Decision : std::uint8_t
    {
        Taken, ///< accepted, or the outcome is unknown
        Refused
    };

    bool isAudited(const Operation& operation) const;
    /// `did` and `arguments`: the request as its protocol writes it.
    void beginAudit(const Operation& operation, std::string did, std::string_view arguments);
    /// `status`: the protocol's number for the outcome. Does nothing without beginAudit().
    void endAudit(int status, Decision decision) const;

    // --- messages ---

    /// Submits a message. `receiver` gets its outcome unless a failure is returned, and must live as long as
    /// the front may deliver outcomes.
    [[nodiscard]] std::optional<Failure> publish(replica::Draft&& draft, replica::AckLevel ack,
                                                 OutcomeReceiver& receiver, ReplyTag tag) const;

    /// Adds the first step of a session (sessions/Session.h), with the message of its will.
    Outcome<std::unique_ptr<Session>> openSession(messaging::steps::Connect connect,
                                                  std::optional<replica::Draft> will,
                                                  const std::shared_ptr<SessionListener>& listener) const;
    enum class Retain
    {
        No,
        Yes
    };
    /// For a protocol without sessions: opens a clean session, publishes the messages, and closes it. That
    /// ends another session of the same id (sessions/BriefSession.cpp).
    void withBriefSession(const std::string& clientId, std::vector<replica::Draft> drafts, Retain retain,
                          Then<Done> then) const;
    /// Why the client may not subscribe to the filter; none: it may. With `all` it must be allowed to read
    /// every match; without, it gets the matches that it may read.
    std::optional<Failure> admitFilter(const messaging::TopicFilter& filter, bool all) const;

    /// The token of a hook, with which to check a signature.
    Outcome<messaging::TokenPtr> hook(const std::string& name) const;
    /// This client with the hook's token. Call it after the source's signature was verified.
    Client signedFor(const messaging::TokenPtr& hook) const;

    /// Calls `then` when this node's state is as fresh as `barrier` demands. By default it has applied all
    /// that the cluster has acknowledged so far. This tells the client nothing, and so needs no right.
    void catchUp(Then<Done> then,
                 replica::ReadBarrier barrier = {raft::ReadLevel::Acknowledged, {}, {}}) const;
    /// As catchUp(), for a read. A failure says how to read this node's own copy instead.
    void catchUpToRead(const replica::ReadBarrier& barrier, Then<Done> then) const;
    /// Why the client may not read messages here. `positionOf`: the cluster that issued the position from
    /// which the client resumes.
    std::optional<Failure> admitRead(const std::optional<ClusterId>& positionOf) const;
    /// Leaves out the messages that the client may not read.
    messaging::MessageReader& reader() const { return principal_->reader(); }
    /// See front::firstKeptAfter. A message that is hidden from the client counts as kept.
    Result<std::uint64_t> firstKeptAfter(FeedOrder order, std::uint64_t position) const;
    InboxLags& lags() const;
    /// As InboxLags::summary(), with only the inboxes that the client may consume.
    Result<InboxLagSummary> ownLags(std::size_t limit) const;
    /// Calls `then` when a message matches one of the subscriptions in `feeds`, or at the timeout.
    void awaitMessage(std::vector<FeedWish> feeds, Milliseconds timeout, Then<LongPolls::Wakeup> then) const;
    /// `sink` must live as long as the subscription, and is not called within this call.
    Outcome<std::shared_ptr<Subscription>> subscribe(FeedWish wish, FeedSink& sink) const;
    /// False once the client's token has lost a right, expired or been revoked.
    bool isStillValid() const;
    /// As long as `stream` lives, the connection is closed when the client's token is no longer valid.
    void guard(std::weak_ptr<const void> stream) const;

    // --- requests for the leader (ClientRequests.cpp) ---

    /// Takes jobs. The take is cancelled when the client leaves, unless it has a cancellation of its own.
    void take(queues::TakeJobs request, Then<queues::TakenJobs> then) const;
    void settle(queues::SettleJobs request, Then<queues::SettledJobs> then) const;
    /// Advances an inbox's cursor. `positionOf`: the cluster that issued the seq; none: this cluster.
    void acknowledge(replica::AckInbox request, const std::optional<ClusterId>& positionOf,
                     Then<Seq> then) const;
    /// `passwords`: one for each user, to be hashed; an empty one leaves the password unchanged.
    void changeUsers(replica::ChangeUsers request, std::vector<std::string> passwords,
                     Then<replica::ChangeUsers::Count> then) const;
    /// Sends any replica::LeaderRequest that has no function of its own above.
    template <class Request>
    void administer(Request request, Then<replica::ResultOf<Request>> then) const
    {
        static_assert(!std::is_same_v<Request, queues::TakeJobs> &&
                      !std::is_same_v<Request, queues::SettleJobs>);
        toLeader(std::move(request), expecting(std::move(then)));
    }

    // --- requests for this node ---

    /// Sends this node any request for which operationOf() has an overload.
    template <class Request>
    void ask(Request request, Then<typename Request::Answer> then) const
    {
        if (auto failure = check(operationOf(request), {}))
            return then(std::move(*failure));
        if (!hold(Resource::Queries, then))
            return;
        requests().ask(std::move(request), [principal = principal_, then = std::move(then)](auto&& outcome) {
            if (auto* answer = std::get_if<0>(&outcome))
                hideUnreadable(*answer, *principal);
            then(std::forward<decltype(outcome)>(outcome));
        });
    }
    void describeNode(Then<NodeInfo> then) const;
    /// Reports on what the client's token owns. The client must have one.
    void findOwned(Then<replica::FindOwners::Answer> then) const
    {
        requests().ask(replica::FindOwners{.token = principal_->token()->name, .limit = 1}, std::move(then));
    }
    /// Needs no token. Fails with the reason why this node is not ready.
    void checkReady(Readiness wanted, Then<Done> then) const;
    /// The queues with the oldest jobs. Fails unless this node leads.
    void countQueues(std::size_t limit, Then<queues::QueueReport> then) const;
    /// The result of surveyWork(). Its pointers are valid only while the callback runs.
    struct Work
    {
        WorkSurvey* survey;
        const QueueSurvey* queues;
    };
    void surveyWork(Then<Work> then) const;
    Outcome<std::vector<messaging::TokenPtr>> tokens() const;
    Outcome<messaging::Users> users() const;

    /// The cluster that numbered this node's messages, and the first and the last seq.
    ClusterId cluster() const;
    Seq firstSeq() const;
    Seq lastSeq() const;

private:
    friend class Front;
    friend class Session;

    Client(Front& front, const Connection& connection, PrincipalPtr principal);

    std::optional<Failure> refusal(const Operation& operation, std::string_view name) const;
    /// Checks refusal(), and that an audited operation is being audited.
    std::optional<Failure> check(const Operation& operation, std::string_view name) const;
    /// Records a refusal of access in the audit, and returns it.
    std::optional<Failure> noted(std::optional<Failure> failure) const;
    void recordRefusal(AuditEntry entry) const;
    /// Whether the client's token may do that as a viewer of the queue.
    bool isViewing(const Operation& operation, std::string_view queue) const;
    /// messaging::whyReserved() as a failure.
    std::optional<Failure> reservation(std::string_view recipient) const;
    /// Completes a message, and checks that the client may send it. `topicBytesMax`: see completeDraft().
    std::optional<Failure> admitDraft(replica::Draft& draft, std::size_t topicBytesMax = 0) const;
    /// The checks of each message, which also charge it to the rate.
    std::optional<Failure> admitMessage(replica::Draft& draft, std::size_t topicBytesMax = 0) const;
    Outcome<ClaimPtr> claim(Resource resource, Bound bound = Bound::Holds) const;
    /// Claims the resource until `then` is called. False: `then` was called with the refusal.
    template <class Value>
    bool hold(Resource resource, Then<Value>& then) const
    {
        Outcome<ClaimPtr> claimed = claim(resource);
        auto* failure = std::get_if<Failure>(&claimed);
        if (failure != nullptr)
            then(std::move(*failure));
        else
            then = releasing(std::get<ClaimPtr>(std::move(claimed)), std::move(then));
        return failure == nullptr;
    }
    PendingRequests& requests() const;
    void toLeader(replica::LeaderRequest request, Then<replica::LeaderAnswer> then) const;
    std::optional<Failure> dismissalAfterLeader() const;

    template <class Value>
    static Then<replica::LeaderAnswer> expecting(Then<Value> then)
    {
        return [then = std::move(then)](Outcome<replica::LeaderAnswer> outcome) {
            if (auto* failure = std::get_if<Failure>(&outcome))
                return then(std::move(*failure));
            then(std::get<Value>(std::get<replica::LeaderAnswer>(std::move(outcome))));
        };
    }

    Front& front_;
    const Connection connection_;
    PrincipalPtr principal_;
    AccountPtr account_;
    bool followsRedirects_ = true;
    Wording wording_;
    struct Audited
    {
        AuditEntry entry;
        Effect effect;
        mutable std::string refusal{};                              ///< see noted()
        std::function<void(const replica::LeaderRequest&)> judge{}; ///< see rehearsing()
    };
    std::shared_ptr<const Audited> audit_;
};

} // namespace dsmsg::front

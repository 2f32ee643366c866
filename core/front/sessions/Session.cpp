// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/sessions/Session.h"

#include "core/front/Front.h"
#include "core/messaging/Allowance.h"
#include "core/replica/Stamping.h"

namespace dsmsg::front {

namespace {

/// The limits of one connection. A persistent session has the lower messaging::sessionFiltersMax.
constexpr std::size_t filtersMax = 20'000;
constexpr std::size_t sharesMax = 100;

// A batch of unstored messages that is full still takes a little from each session, so a flood starves none.
constexpr std::size_t relayedBytesFull = std::size_t{192} * 1024;
constexpr std::size_t relayedBytesEach = 4096;
constexpr std::size_t relayedBytesMax = 2 * relayedBytesFull;

} // namespace

Outcome<std::unique_ptr<Session>> Client::openSession(messaging::steps::Connect connect,
                                                      std::optional<replica::Draft> will,
                                                      const std::shared_ptr<SessionListener>& listener) const
{
    auto session = std::make_unique<Session>(front_.sessions_, *this);
    session->clientId_ = connect.client;
    session->resumes_ = !connect.clean;
    session->lasts_ = connect.expiry > Duration::zero();
    session->listener_ = listener.get();
    std::optional<Failure> failure = check(operations::identify, {});
    if (!failure && principal_->kind() == Principal::Kind::Node)
        failure = Failure{Code::Unauthenticated, "a node has no sessions"};
    if (!failure && will)
        failure = session->admit(*will);
    if (!failure)
        failure = front_.sessions_.join(*session, listener);
    if (failure)
        return std::move(*failure);
    connect.owner = session->owner_;
    if (connect.will && will)
        connect.will->message = messaging::messageOf(std::move(*will), {}, {});
    session->addStep({connection(), std::move(connect)});
    return session;
}

Session::Session(Sessions& sessions, Client client)
    : sessions_(sessions)
    , client_(std::move(client))
{
    const Principal& principal = client_.principal();
    if (const messaging::TokenPtr& token = principal.token())
        owner_ = {token->name, principal.credential().kind == messaging::Credential::Kind::Vouched};
}

std::size_t Session::addStep(messaging::Step step, std::optional<replica::Draft> message) const
{
    return sessions_.add(client_.account(), std::move(step), std::move(message));
}

bool Session::isCongested() const
{
    return sessions_.isCongested();
}

std::optional<Failure> Session::admit(replica::Draft& draft) const
{
    draft.msgId = sessions_.newId();
    draft.sender = owner_.token.empty() ? messaging::unnamedSender : owner_.token;
    if (const messaging::TokenPtr& token = client_.principal().token();
        token && token->isMqttOnly(messaging::Act::Publish, draft.recipient))
        draft.headers.emplace_back(messaging::mqttOnlyHeader, "true");
    return client_.admitMessage(draft, messaging::topicBytesMax);
}

Outcome<std::size_t> Session::publish(replica::Draft&& draft, messaging::steps::Publish how)
{
    client_.wording_.object = "PUBLISH";
    if (auto failure = admit(draft))
        return std::move(*failure);
    return addStep({client_.connection(), how}, std::move(draft));
}

bool Session::isUnstored(std::string_view topic) const
{
    return sessions_.relay_ && sessions_.relay_->isUnstored(topic) && !client_.reservation(topic);
}

bool Session::hasRoomToRelay() const
{
    std::optional<replica::Uplink>& uplink = sessions_.uplink_;
    const bool hadItsPart =
        uplink && relayedIn_ == uplink->unstoredNumber() && relayedBytes_ >= relayedBytesEach;
    return uplink && uplink->unstored().buffer().size() < (hadItsPart ? relayedBytesFull : relayedBytesMax);
}

std::optional<Failure> Session::relay(const UnstoredMessage& message)
{
    client_.wording_.object = "PUBLISH";
    std::optional<replica::Uplink>& uplink = sessions_.uplink_;
    if (auto failure = client_.check(operations::publish, message.topic); failure || !uplink)
        return failure;
    if (std::exchange(relayedIn_, uplink->unstoredNumber()) != uplink->unstoredNumber())
        relayedBytes_ = 0;
    relayedBytes_ += message.topic.size() + message.properties.size() + message.payload.size();
    Relay::write(uplink->unstored(), message);
    sessions_.sendSoon();
    return std::nullopt;
}

std::optional<Failure> Session::enter(const std::string& subscription, Bound bound)
{
    if (subscriptions_.contains(subscription))
        return std::nullopt;
    const auto filter = messaging::filterOfSubscription(subscription);
    if (!filter)
        return front::failureOf(filter.error());
    const bool isShared = subscription.starts_with(messaging::sharePrefix);
    std::optional<Failure> failure = client_.admitFilter(*filter, isShared);
    if (!failure && isShared)
        failure = client_.check(operations::consume, subscription);
    if (failure)
        return failure;
    if (isShared ? shares_ >= sharesMax : subscriptions_.size() - shares_ >= filtersMax)
        return Failure{Code::LimitReached, "a connection has at most " + std::to_string(filtersMax) +
                                               " filters and " + std::to_string(sharesMax) +
                                               " shared subscriptions; use wildcards"};
    Outcome<ClaimPtr> claim = client_.claim(Resource::SessionFilters, bound);
    if (auto* refused = std::get_if<Failure>(&claim))
        return std::move(*refused);
    subscriptions_[subscription] = {isShared ? std::nullopt : std::optional(*filter),
                                    std::get<ClaimPtr>(std::move(claim))};
    ++sessions_.subscriptions_;
    if (isShared)
        ++shares_;
    else
        sessions_.filters_.insert(*filter, this);
    return std::nullopt;
}

Outcome<std::size_t> Session::subscribe(const messaging::Subscription& subscription)
{
    client_.wording_.object = "SUBSCRIBE";
    auto failure = sessions_.refusalOfFilter(subscription.name);
    if (!failure)
        failure = enter(subscription.name, Bound::Holds);
    if (failure)
        return std::move(*failure);
    return addStep({client_.connection(), subscription});
}

bool Session::drop(const std::string& subscription)
{
    const auto entered = subscriptions_.extract(subscription);
    if (entered && entered.mapped().filter)
        sessions_.filters_.erase(*entered.mapped().filter, this);
    else if (entered)
        --shares_;
    sessions_.subscriptions_ -= entered ? 1U : 0U;
    return bool(entered);
}

void Session::take(const queues::TakeJobs& request, std::function<bool(const queues::TakenJobs*)> then) const
{
    client_.take(request, [&sessions = sessions_, principal = client_.principal_, queue = request.queue,
                           connection = client_.connection(),
                           then = std::move(then)](Outcome<queues::TakenJobs> outcome) {
        auto* jobs = std::get_if<queues::TakenJobs>(&outcome);
        // The queue has all that its filter matches, also what is beyond the reach of a user.
        const auto isHidden = [&](const queues::LeasedMessage& leased) {
            const messaging::Message& message = leased.message->message;
            if (!principal->token() || !principal->token()->isUser() || principal->mayReadMessage(message))
                return false;
            if (const auto listener = sessions.find(connection).listener;
                listener && principal->mayRead(message.recipient))
                listener->withheld(message.recipient, queue);
            sessions.settle(queue, {leased.lease, queues::SettleAction::Done, std::nullopt, {}});
            return true;
        };
        if (jobs != nullptr)
            std::erase_if(jobs->messages, isHidden);
        if (then(jobs) || jobs == nullptr)
            return;
        for (const queues::LeasedMessage& leased : jobs->messages)
            sessions.settle(queue, {leased.lease, queues::SettleAction::Return, std::nullopt, {}});
    });
}

void Session::settle(const std::string& queue, queues::JobResult result) const
{
    sessions_.settle(queue, std::move(result));
}

void Session::close(const std::optional<messaging::steps::Disconnect>& how)
{
    if (how)
        addStep({client_.connection(),
                 messaging::steps::Disconnect{how->withWill && !isContinued_, how->expiry}});
    while (!subscriptions_.empty())
        drop(std::string(subscriptions_.begin()->first));
    sessions_.leave(*this);
}

/// Converts the cluster's refusal of a step. It is audited like a refusal by this node.
Failure Session::failureOf(messaging::StepRefusal refusal, const replica::Draft* message) const
{
    using enum messaging::StepRefusal;
    Failure failure{Code::Unavailable, "too many clients connect at once; try again"};
    if (refusal == Forbidden)
        failure = {Code::Forbidden,
                   "it has lost the right, or its client id belongs to the session of another user or "
                   "token; see dsmsg mqtt session list and session remove"};
    else if (const messaging::TokenPtr& token = client_.principal().token(); refusal == OverLimit && token)
        failure = {Code::OverLimit, messaging::overLimit(token->name, "queues", token->limits.queues,
                                                         "remove queues that it no longer uses")};
    else if (refusal == LimitReached)
        failure = {
            Code::LimitReached,
            "the cluster or the session has reached its limit of sessions, filters, queues or retained topics; remove some"};
    else if (refusal == SessionsFillRoom)
        failure = {Code::LimitReached,
                   "sessions and their wills take a quarter of the cluster's room; end some with dsmsg mqtt "
                   "session remove, or enlarge it with dsmsg room SIZE"};
    else if (refusal == DiskFull)
        failure = {Code::DiskFull, "the disk of the cluster is full; dsmsg status names the remedy"};
    else if (refusal == NoRoom && message != nullptr)
        failure = {Code::NoRoom, "there is no room for the topic \"" + message->recipient +
                                     "\": the room of the cluster or a quota is full. Publish again later; "
                                     "dsmsg status says what frees it"};
    client_.noted(failure);
    return failure;
}

} // namespace dsmsg::front

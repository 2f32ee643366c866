// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/sessions/Sessions.h"

#include <QPointer>

#include "core/base/Random.h"

namespace dsmsg::front {

namespace {

constexpr Milliseconds runCheckInterval{100};
constexpr std::chrono::seconds idleRunMax{30};
constexpr std::size_t congestedBytes = std::size_t{8} << 20;

} // namespace

Sessions::Sessions(node::Gateway& gateway, PendingRequests& requests, Feed& feed, const Clock& clock)
    : gateway_(gateway)
    , requests_(requests)
    , feed_(feed)
    , clock_(clock)
    , idPrefix_(toHex(ServerId(systemSeed())) + '-')
{
    connect(&sweeper_, &QTimer::timeout, this, &Sessions::sweep);
}

Sessions::Joined Sessions::find(ConnectionId connection) const
{
    const auto found = joined_.find(connection);
    return found == joined_.end() ? Joined() : found->second;
}

ConnectionId Sessions::connectionOf(const std::string& clientId) const
{
    const auto known = byClient_.find(clientId);
    return known != byClient_.end() ? known->second : 0;
}

bool Sessions::isOpen(const std::string& clientId, const AccountPtr& account) const
{
    const Joined joined = find(connectionOf(clientId));
    return joined.listener && joined.session->owner_.token == account->token->name;
}

std::optional<Failure> Sessions::join(Session& session, const std::shared_ptr<SessionListener>& listener)
{
    if (!following_) {
        if (std::string why = feed_.refusal({}); !why.empty())
            return Failure{Code::Unavailable, std::move(why)};
        const auto id = feed_.subscribe({.isLocal = true}, *this); // sweep() notices a lost leader
        if (!id)
            return Failure{Code::Unavailable,
                           "this node has reached its limit of subscribers; try another node"};
        following_ = std::make_unique<Subscription>(feed_, *id, nullptr);
        tail_ = Seq(following_->position());
    }
    if (!uplink_) {
        uplink_.emplace(systemSeed() | 1U, clock_.now());
        relay_ = std::make_unique<Relay>(gateway_.unstored(), clock_, [this] {
            QMetaObject::invokeMethod(
                this, [this] { offerUnstored(tail_, true); }, Qt::QueuedConnection);
        });
        idleSince_ = clock_.now();
        sweeper_.start(runCheckInterval);
    }
    // The old connection saves what it has delivered, before the new one reads that.
    if (const Joined old = find(connectionOf(session.clientId_));
        old.listener && old.session->owner_ == session.owner_) {
        old.session->isContinued_ = old.session->lasts_ && session.resumes_;
        old.listener->superseded();
    }
    joined_[session.client_.connection()] = {&session, listener};
    return std::nullopt;
}

void Sessions::leave(const Session& session)
{
    const ConnectionId id = session.client_.connection();
    if (const auto known = byClient_.find(session.clientId_); known != byClient_.end() && known->second == id)
        byClient_.erase(known);
    joined_.erase(id);
}

// --- steps and settlements ---

std::size_t Sessions::add(std::uint64_t account, messaging::Step step, std::optional<replica::Draft> message)
{
    sendSoon();
    const auto fanOut = message ? gateway_.fanOut() : nullptr;
    const std::uint64_t copies = fanOut ? fanOut->copiesOf(message->recipient) : 0;
    return uplink_ ? uplink_->add(std::move(step), std::move(message), account, copies) : 0;
}

void Sessions::announceStop()
{
    isAnnouncingStop_ = release_ >= Release::V1_1;
    if (isAnnouncingStop_)
        add(0, {0, messaging::steps::Stop{}}, {});
}

std::optional<Failure> Sessions::refusalOfFilter(std::string_view subscription) const
{
    if (subscription.size() <= messaging::filterBytesMax || release_ >= Release::V1_2)
        return std::nullopt;
    return Failure{Code::Invalid,
                   "a filter of more than 256 bytes needs release 1.2 on every node; use a wildcard"};
}

bool Sessions::isCongested() const
{
    return uplink_ && uplink_->waitingBytes() >= congestedBytes;
}

void Sessions::settle(const std::string& queue, queues::JobResult result)
{
    results_[queue].push_back(std::move(result));
    sendSoon();
}

void Sessions::sendSoon()
{
    if (!std::exchange(isSendPosted_, true))
        QMetaObject::invokeMethod(this, &Sessions::send, Qt::QueuedConnection);
}

/// Sends settlements and steps with this node's own authority. That is safe: the state checks each step by
/// the token of its session, and the leader has checked the take that got each lease.
void Sessions::send()
{
    isSendPosted_ = false;
    for (auto& [queue, results] : std::exchange(results_, {})) {
        for (std::span rest(results); !rest.empty();) {
            const auto some = rest.first(std::min<std::size_t>(rest.size(), queues::takenMax));
            requests_.askLeader({queues::SettleJobs{queue, {some.begin(), some.end()}, {}},
                                 replica::Requester::thisNode(), true},
                                queue, [](const auto&) {});
            rest = rest.subspan(some.size());
        }
    }
    const replica::ExchangeSessions* request = uplink_ ? uplink_->next(clock_.now()) : nullptr;
    if (request == nullptr)
        return;
    if (!request->unstored.messages.empty())
        pacer_.tailMoved();
    // Exempt from the bounds, because this request keeps the sessions alive. At most two are in flight.
    gateway_.stateRead();
    gateway_.ask(replica::ToLeader{*request, replica::Requester::thisNode(), true},
                 [this, alive = QPointer(this), run = request->batch.run,
                  batch = request->batch.number](const replica::LeaderAnswer& answer) {
                     if (alive && uplink_ && uplink_->run() == run)
                         answered(batch, answer);
                 });
}

void Sessions::answered(std::uint64_t batch, const replica::LeaderAnswer& answer)
{
    const auto* error = std::get_if<Error>(&answer);
    trouble_ = error != nullptr ? error->text : std::string();
    if (const auto* sessions = std::get_if<replica::ExchangedSessions>(&answer))
        exchanged(batch, *sessions);
    else if (error != nullptr && uplink_)
        uplink_->failed(batch, clock_.now());
    else
        endRun("this node is no longer a member of its cluster");
}

void Sessions::exchanged(std::uint64_t batch, const replica::ExchangedSessions& answer)
{
    const messaging::RunReport& report = answer.report;
    const auto confirmations = uplink_ ? uplink_->answered(batch, answer) : std::nullopt;
    if (!confirmations)
        return;
    sendSoon();
    release_ = answer.release;
    counts_ = answer.counts;
    if (answer.unstored)
        relay_->setTopics(*answer.unstored);
    for (const auto& [connection, refusal, message] : *confirmations) {
        isAnnouncingStop_ = isAnnouncingStop_ && connection != 0;
        const auto [session, listener] = find(connection);
        if (listener && refusal == messaging::StepRefusal::Superseded)
            listener->superseded();
        else if (listener)
            listener->confirmed(
                {refusal ? std::optional(session->failureOf(*refusal, message.get())) : std::nullopt,
                 report.base});
    }
    if (report.ended)
        return endRun("this node has been cut off from the cluster for too long");
    for (const ConnectionId id : report.superseded) {
        if (const auto listener = find(id).listener)
            listener->superseded();
    }
    for (const messaging::FoundSession& found : report.sessions) {
        if (const auto [session, listener] = find(found.connection); listener) {
            byClient_[session->clientId_] = found.connection;
            listener->opened(found, answer.keep);
        }
    }
}

/// Ends this node's run (messaging/sessions/Steps.h). The leader ends its sessions and publishes their wills.
void Sessions::endRun(const std::string& why)
{
    relay_.reset();
    uplink_.reset();
    sweeper_.stop();
    for (const auto& [id, joined] : std::exchange(joined_, {}))
        joined.listener->lost(why);
    following_.reset();
}

void Sessions::sweep()
{
    const Instant now = clock_.now();
    if (!joined_.empty() || (uplink_ && !uplink_->isIdle()))
        idleSince_ = now;
    if (!uplink_ || uplink_->isLost(now) || now - idleSince_ > idleRunMax)
        return endRun(trouble_.empty() ? "no leader answers" : trouble_);
    sendSoon();
}

// --- new messages ---

void Sessions::offerUnstored(Seq tail, bool isPaced)
{
    while (relay_ && (!isPaced || ready())) {
        const auto message = relay_->next(tail);
        if (!message)
            return;
        filters_.match(message->topic, [&one = *message](const Session* session) {
            if (session->client_.principal().mayRead(one.topic))
                session->listener_->offered(one);
        });
    }
}

void Sessions::resume()
{
    offerUnstored(tail_, true);
    if (following_)
        following_->resume();
}

void Sessions::deliver(const FeedItem& item)
{
    const messaging::StoredMessage& stored = item.stored();
    offerUnstored(stored.seq.previous(), false);
    filters_.match(stored.message.recipient, [&](const Session* session) {
        const Principal& principal = session->client_.principal();
        if (principal.mayReadMessage(stored.message))
            session->listener_->offered(stored);
        else if (principal.mayRead(stored.message.recipient))
            session->listener_->withheld(stored.message.recipient, {});
    });
    tail_ = stored.seq;
}

void Sessions::flush()
{
    tail_ = std::max(tail_, Seq(following_->position()));
    offerUnstored(tail_, true);
    pacer_.tailMoved();
}

} // namespace dsmsg::front

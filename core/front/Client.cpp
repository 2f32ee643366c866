// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client's rights and limits, and its messages.
#include "core/front/Client.h"

#include "core/front/Drafts.h"
#include "core/front/Front.h"
#include "core/front/GraphPublishing.h"
#include "core/messaging/ReservedNames.h"

namespace dsmsg::front {

Client::Client(Front& front, const Connection& connection, PrincipalPtr principal)
    : front_(front)
    , connection_(connection)
    , principal_(std::move(principal))
    , account_(front.accounts_.of(principal_->token()))
{
}

/// A client that shows a token is never redirected: its library would drop the token, or send it to an
/// address that the user did not name. Nor is the client of a proxy, which may have ended the client's TLS.
bool Client::isForwarded() const
{
    return front_.forwards_ || principal_->token() || !followsRedirects_ ||
           principal_->credential().kind == messaging::Credential::Kind::Token ||
           connection_.arrival == net::Arrival::Proxied;
}

Client Client::forwarded() const
{
    Client client = *this;
    client.followsRedirects_ = false;
    return client;
}

queues::Cancellation Client::cancellation() const
{
    return front_.cancellations_.watch(connection_.id);
}

std::optional<Failure> Client::refusal(const Operation& operation, std::string_view name) const
{
    if (!front_.offers(operation))
        return Failure{Code::NotFound, "this node was started without fault injection"};
    if (auto failure = principal_->refusal(operation, name))
        return failure;
    if (!operation.readsMessages && !operation.readsSettings)
        return std::nullopt;
    const node::MembershipStatus membership = front_.gateway_.membership();
    if (operation.readsMessages ? !membership.mayBeRead()
                                : membership.kind == node::MembershipStatus::Kind::Removed)
        return Failure{Code::Unavailable, node::readRefusal(membership.kind)};
    return std::nullopt;
}

bool Client::isViewing(const Operation& operation, std::string_view queue) const
{
    const messaging::TokenPtr& token = principal_->token();
    return operation.isForViewers && token && token->mayView(queue);
}

std::optional<Failure> Client::admit(const Wording& wording, const Operation& operation,
                                     std::string_view name)
{
    wording_ = wording;
    std::optional<Failure> failure;
    if (account_ && !operation.isPublic()) {
        failure = connection_.isPooled ? std::nullopt : front_.accounts_.connect(account_, connection_.id);
        if (!failure)
            failure = front_.accounts_.chargeRequest(*account_);
    }
    // The right to an endpoint covers its queue. toLeader() checks whether the name stands for a queue.
    const std::string_view endpoint = messaging::endpointNameOf(name);
    if (!failure && isViewing(operation, name))
        failure = refusal(operation.with(Right::Observe), {});
    else if (!failure)
        failure = !endpoint.empty() && operation.looksAfterName()
                      ? refusal(operation.with(Right::Endpoint), endpoint)
                      : refusal(operation, name);
    if (!failure && operation.readsMessages)
        front_.gateway_.stateRead();
    return noted(std::move(failure));
}

std::optional<Failure> Client::admitSession(const Wording& wording, const std::string& clientId)
{
    wording_ = wording;
    if (!account_)
        return check(operations::identify, {});
    const Bound bound = front_.sessions_.isOpen(clientId, account_) ? Bound::Waived : Bound::Holds;
    const auto failure = front_.accounts_.connect(account_, connection_.id, bound);
    return noted(failure ? failure : front_.accounts_.chargeRequest(*account_, Bound::Waived));
}

std::optional<Failure> Client::pace() const
{
    return account_ ? noted(front_.accounts_.chargeRequest(*account_)) : std::nullopt;
}

Outcome<ClaimPtr> Client::claim(Resource resource, Bound bound) const
{
    Outcome<ClaimPtr> claimed = front_.accounts_.claim(account_, resource, bound);
    if (const auto* failure = std::get_if<Failure>(&claimed))
        noted(*failure);
    return claimed;
}

std::optional<Failure> Client::check(const Operation& operation, std::string_view name) const
{
    auto failure = refusal(operation, name);
    if (!failure && isAudited(operation) && !audit_)
        return Failure{Code::Internal, "this request must be audited, but was not; please report this bug"};
    return noted(std::move(failure));
}

std::optional<Failure> Client::reservation(std::string_view recipient) const
{
    std::string why =
        messaging::whyReserved(front_.authenticator_.access(), principal_->token().get(), recipient);
    return why.empty() ? std::nullopt : std::optional(Failure{Code::Forbidden, std::move(why)});
}

std::optional<Failure> Client::admitDraft(replica::Draft& draft, std::size_t topicBytesMax) const
{
    std::optional<Failure> failure = completeDraft(front_.limits_, draft, topicBytesMax);
    // Earlier releases could retain a value under $SYS, which an empty message clears.
    if (!failure && !(draft.payload.empty() && draft.recipient.starts_with(messaging::systemPrefix)))
        failure = reservation(draft.recipient);
    return failure ? failure : principal_->sendRefusal(draft);
}

std::optional<Failure> Client::admitMessage(replica::Draft& draft, std::size_t topicBytesMax) const
{
    // For a token, admitDraft() names the right that is missing.
    std::optional<Failure> failure =
        principal_->token() ? std::nullopt : principal_->refusal(operations::publish, {});
    if (!failure)
        failure = admitDraft(draft, topicBytesMax);
    if (account_)
        Accounts::chargeMessage(*account_);
    return noted(std::move(failure));
}

std::optional<Failure> Client::admitFilter(const messaging::TopicFilter& filter, bool all) const
{
    if (all)
        return noted(principal_->refusalOfAll(filter));
    FeedWish wish;
    wish.filters = {filter};
    return limit(wish);
}

std::optional<Failure> Client::publish(replica::Draft&& draft, replica::AckLevel ack,
                                       OutcomeReceiver& receiver, ReplyTag tag) const
{
    if (draft.namesJobs()) {
        publishGraph(*this, {std::move(draft)}, ack, receiver, tag);
        return std::nullopt;
    }
    if (auto failure = admitMessage(draft))
        return failure;
    front_.submissions_.submit({0, std::move(draft), ack, isForwarded(), principal_->credential()}, receiver,
                               tag, account_.get());
    return std::nullopt;
}

Outcome<messaging::TokenPtr> Client::hook(const std::string& name) const
{
    if (front_.authenticator_.knowledge() != replica::TokenKnowledge::Current)
        return Failure{
            Code::Unavailable,
            "this node has not caught up with its cluster, and does not know its hooks yet; retry in a moment"};
    if (messaging::TokenPtr token = front_.authenticator_.access().hookNamed(name))
        return token;
    return Failure{Code::NotFound, "there is no hook with this name; see dsmsg hook list"};
}

Client Client::signedFor(const messaging::TokenPtr& hook) const
{
    const messaging::Credential credential{messaging::Credential::Kind::Token, hook->secretHash};
    return {front_, connection_,
            std::make_shared<const Principal>(Principal::Kind::Token, *front_.reader_, credential, hook)};
}

std::optional<Failure> Client::admitRead(const std::optional<ClusterId>& positionOf) const
{
    if (auto failure = check(operations::read, {}))
        return failure;
    std::string why = node::readRefusal(front_.gateway_.membership().kind, positionOf);
    return why.empty() ? std::nullopt : std::optional(Failure{Code::Unavailable, std::move(why)});
}

void Client::catchUp(Then<Done> then, replica::ReadBarrier barrier) const
{
    const bool hasSeq = barrier.minSeq <= lastSeq();
    if (!barrier.level && hasSeq)
        return then(Done{});
    if (!hold(Resource::Reads, then))
        return;
    auto answer = [client = *this, left = cancellation(),
                   then = std::move(then)](Outcome<Result<void>> outcome) {
        if (left->load()) // a long poll that began now would never be cancelled, and keep its slot
            return then(Failure{Code::Unavailable, "the client has disconnected"});
        if (auto* failure = std::get_if<Failure>(&outcome))
            return then(std::move(*failure));
        if (auto dismissal = client.front_.authenticator_.dismissal(*client.principal_))
            return then(std::move(*dismissal));
        if (const auto& fresh = std::get<Result<void>>(outcome); !fresh)
            return then(Failure{Code::Unavailable, fresh.error().text});
        then(Done{});
    };
    if (barrier.level == raft::ReadLevel::Acknowledged && hasSeq)
        return front_.rounds_.join(std::move(answer));
    barrier.timeout = front_.limits_.readTimeMax;
    requests().ask(barrier, std::move(answer));
}

void Client::catchUpToRead(const replica::ReadBarrier& barrier, Then<Done> then) const
{
    if (!barrier.level)
        return catchUp(std::move(then), barrier);
    catchUp(
        [&gateway = front_.gateway_, then = std::move(then)](Outcome<Done> outcome) {
            if (auto* failure = std::get_if<Failure>(&outcome);
                failure != nullptr && failure->code == Code::Unavailable) {
                const bool isOutside = gateway.membership().kind == node::MembershipStatus::Kind::Outside;
                failure->text = staleRefusal(isOutside ? "it belongs to no cluster yet" : failure->text);
            }
            then(std::move(outcome));
        },
        barrier);
}

Result<std::uint64_t> Client::firstKeptAfter(FeedOrder order, std::uint64_t position) const
{
    if (!principal_->readsAudit())
        return front_.reader_->firstKeptPastAudit(order, position);
    return front::firstKeptAfter(*front_.reader_, order, position);
}

InboxLags& Client::lags() const
{
    return front_.lags_;
}

Result<InboxLagSummary> Client::ownLags(std::size_t limit) const
{
    auto summary = lags().summary(limit);
    if (const messaging::TokenPtr& token = principal_->token(); summary && token)
        std::erase_if(summary->behind, [&](const InboxLag& inbox) {
            return !token->may(messaging::Act::Consume, inbox.recipient);
        });
    return summary;
}

void Client::awaitMessage(std::vector<FeedWish> feeds, Milliseconds timeout,
                          Then<LongPolls::Wakeup> then) const
{
    if (auto failure = check(operations::read, {}))
        return then(std::move(*failure));
    for (FeedWish& wish : feeds) {
        if (auto failure = limit(wish))
            return then(std::move(*failure));
    }
    if (!hold(Resource::Subscriptions, then) || !hold(Resource::LongPolls, then))
        return;
    for (std::size_t feed = 1; feed < feeds.size(); ++feed) {
        if (!hold(Resource::FurtherFeeds, then))
            return;
    }
    const auto waiting = std::make_shared<const Then<LongPolls::Wakeup>>(std::move(then));
    guard(waiting);
    const auto wake = [client = *this, waiting](const LongPolls::Wakeup& wakeup) {
        if (auto failure = client.check(operations::read, {})) // this node may have been removed meanwhile
            return (*waiting)(std::move(*failure));
        if (!wakeup.refusal.empty())
            return (*waiting)(Failure{Code::Unavailable, wakeup.refusal});
        (*waiting)(wakeup);
    };
    if (!front_.polls_.wait(connection_.id, std::move(feeds), timeout, wake))
        (*waiting)(
            Failure{Code::Unavailable, "too many requests wait on this node; retry later, or elsewhere"});
}

Outcome<std::shared_ptr<Subscription>> Client::subscribe(FeedWish wish, FeedSink& sink) const
{
    // A token that may read nothing gets no message.
    std::optional<Failure> failure = check(operations::identify, {});
    if (!failure)
        failure = limit(wish);
    if (failure)
        return std::move(*failure);
    if (std::string why = front_.feed_.refusal(wish); !why.empty())
        return Failure{Code::Unavailable, std::move(why)};
    Outcome<ClaimPtr> claimed = claim(Resource::Subscriptions);
    if (auto* refused = std::get_if<Failure>(&claimed))
        return std::move(*refused);
    wish.account = account();
    const auto id = front_.feed_.subscribe(std::move(wish), sink);
    if (!id)
        return Failure{Code::Unavailable, "this node has reached its limit of subscribers; try another node"};
    auto subscription =
        std::make_shared<Subscription>(front_.feed_, *id, std::get<ClaimPtr>(std::move(claimed)));
    guard(subscription);
    return subscription;
}

bool Client::isStillValid() const
{
    return front_.authenticator_.isValid(*principal_);
}

void Client::guard(std::weak_ptr<const void> stream) const
{
    front_.cancellations_.guard(connection_, principal_, std::move(stream));
}

PendingRequests& Client::requests() const
{
    return front_.requests_;
}

ClusterId Client::cluster() const
{
    return front_.gateway_.membership().cluster;
}

Seq Client::firstSeq() const
{
    const Seq floor(principal_->readsAudit() ? 0 : front_.reader_->floor(FeedOrder::Seq));
    return floor ? std::max(front_.gateway_.firstSeq(), floor.next()) : front_.gateway_.firstSeq();
}

Seq Client::lastSeq() const
{
    return front_.gateway_.committedSeq();
}

} // namespace dsmsg::front

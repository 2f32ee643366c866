// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/UnansweredRequests.h"

#include <algorithm>

#include "core/messaging/Allowance.h"
#include "core/replica/Levels.h"

namespace dsmsg::replica {

std::optional<Error> UnansweredRequests::noRoomFor(const messaging::TokenPtr& principal) const
{
    const messaging::Stock stock{count_, settings_.queueRequestsWaitingMax};
    if (stock.free() == 0)
        return Error{Error::Kind::Busy, "too many requests to queues wait; try again later"};
    const auto own =
        principal && !principal->administers() ? countByToken_.find(principal->name) : countByToken_.end();
    if (own != countByToken_.end() && stock.refuses(own->second))
        return Error{Error::Kind::Busy,
                     messaging::overShare(principal->name, "waiting requests to queues", "try again later")};
    return std::nullopt;
}

void UnansweredRequests::add(queues::QueueRequest request, PendingRequest::Respond respond,
                             std::size_t sentBytes, bool isLarge, LogIndex after)
{
    const messaging::TokenPtr principal = principalOf(request);
    const Instant now = engine_.now();
    const auto* take = std::get_if<queues::TakeJobs>(&request);
    const Instant waitEnd = now + (take != nullptr ? take->wait : Milliseconds::zero());
    PendingRequest pending{std::move(request), std::move(respond), waitEnd, waitEnd + settings_.writeTimeout,
                           sentBytes,          principal,          {},      after};
    if (isLarge) {
        large_.push_back(std::move(pending));
    } else {
        workload_.noteSmallRequest();
        makeReady(std::move(pending));
    }
    ++count_;
    if (principal)
        ++countByToken_[principal->name];
    engine_.wake();
}

void UnansweredRequests::makeReady(PendingRequest pending)
{
    (pending.after > engine_.applied().index ? early_ : ready_).push_back(std::move(pending));
}

void UnansweredRequests::releaseLarge()
{
    if (engine_.now() < nextLarge())
        return;
    auto next = std::ranges::find_if(
        large_, [this](const PendingRequest& one) { return one.principal != lastLarge_.principal; });
    next = next != large_.end() ? next : large_.begin();
    lastLarge_ = {engine_.now(), workload_.smallRequests(), next->principal};
    nextLarge_ = Instant::max();
    next->hasLargeTurn = true;
    makeReady(std::move(*next));
    large_.erase(next);
}

void UnansweredRequests::endLargeTurn()
{
    const bool hadCompany = workload_.smallRequests() != lastLarge_.smallRequests;
    nextLarge_ = engine_.now() + (hadCompany ? engine_.now() - lastLarge_.began : Duration());
    engine_.wake();
}

void UnansweredRequests::applied(LogIndex index)
{
    for (; !early_.empty() && early_.front().after <= index; early_.pop_front()) {
        ready_.push_back(std::move(early_.front()));
        engine_.wake();
    }
}

void UnansweredRequests::answer(const PendingRequest& pending, queues::QueueAnswer&& result)
{
    --count_;
    if (pending.hasLargeTurn)
        endLargeTurn();
    if (pending.principal && --countByToken_[pending.principal->name] == 0)
        countByToken_.erase(pending.principal->name);
    if (queues::TakenJobs* taken = takenIn(result))
        taken->release = releaseOfMembers(engine_);
    pending.respond(std::move(result));
}

std::vector<PendingRequest> UnansweredRequests::takeAll()
{
    applied(LogIndex(UINT64_MAX));
    std::vector<PendingRequest> all;
    std::ranges::move(std::exchange(large_, {}), std::back_inserter(all));
    std::ranges::move(std::exchange(ready_, {}), std::back_inserter(all));
    for (auto& [queue, waiting] : std::exchange(waitingTakers_, {}))
        std::ranges::move(waiting, std::back_inserter(all));
    return all;
}

PendingRequest UnansweredRequests::takeReady()
{
    PendingRequest first = std::move(ready_.front());
    ready_.pop_front();
    return first;
}

/// A request that needs exclusive use of its queue goes first: behind busy workers it would starve.
void UnansweredRequests::askAgain(PendingRequest pending)
{
    if (std::holds_alternative<queues::TakeJobs>(pending.request) ||
        std::holds_alternative<queues::SettleJobs>(pending.request))
        ready_.push_back(std::move(pending));
    else
        ready_.push_front(std::move(pending));
}

/// A request that makes progress does not time out.
void UnansweredRequests::continueWith(PendingRequest pending, queues::QueueRequest rest)
{
    if (std::exchange(pending.hasLargeTurn, false))
        endLargeTurn();
    pending.request = std::move(rest);
    pending.deadline = engine_.now() + settings_.writeTimeout;
    askAgain(std::move(pending));
}

void UnansweredRequests::refuseOutputs(const Error& why)
{
    const auto hasResult = [](const queues::JobResult& one) { return !one.result.empty(); };
    for (PendingRequest& pending : std::exchange(ready_, {})) {
        const auto* settle = std::get_if<queues::SettleJobs>(&pending.request);
        if (pending.sentBytes > 0 || (settle != nullptr && std::ranges::any_of(settle->results, hasResult)))
            answer(pending, why);
        else
            ready_.push_back(std::move(pending));
    }
}

void UnansweredRequests::expireReady(Instant now)
{
    for (; !large_.empty() && large_.front().deadline <= now; large_.pop_front())
        answer(large_.front(),
               Error{Error::Kind::Busy,
                     "other large requests are ahead of this one, which was not stored; ask again"});
    for (; !early_.empty() && early_.front().deadline <= now; early_.pop_front())
        ready_.push_front(std::move(early_.front()));
    while (!ready_.empty() && ready_.front().deadline <= now)
        answer(takeReady(),
               Error{Error::Kind::Busy, "the leader is overloaded, or has no quorum; ask again"});
}

void UnansweredRequests::park(PendingRequest take)
{
    std::deque<PendingRequest>& takers = waitingTakers_[queueOf(take.request)];
    takers.push_back(std::move(take));
}

PendingRequest UnansweredRequests::unpark(const std::string& queue)
{
    const auto waiting = waitingTakers_.find(queue);
    PendingRequest first = std::move(waiting->second.front());
    waiting->second.pop_front();
    if (waiting->second.empty())
        waitingTakers_.erase(waiting);
    return first;
}

void UnansweredRequests::expireTakers(Instant now)
{
    for (auto queue = waitingTakers_.begin(); queue != waitingTakers_.end();) {
        const auto isOver = [now](const PendingRequest& pending) {
            return pending.waitEnd <= now || pending.isCancelled();
        };
        if (std::ranges::none_of(queue->second, isOver)) {
            ++queue;
            continue;
        }
        std::deque<PendingRequest> kept;
        for (PendingRequest& pending : std::exchange(queue->second, {})) {
            if (isOver(pending))
                answer(pending, queues::TakenJobs{});
            else
                kept.push_back(std::move(pending));
        }
        queue->second = std::move(kept);
        queue = queue->second.empty() ? waitingTakers_.erase(queue) : std::next(queue);
    }
}

} // namespace dsmsg::replica

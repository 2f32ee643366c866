// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/kinds/EndpointPool.h"

#include "core/queues/QueueRights.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t endpointsPerTake = 2000;
constexpr std::size_t pooledBytesMax = std::size_t{4} << 20;

/// How many jobs of the endpoint may be leased at once. A new or failing endpoint gets one request at a time,
/// so that hanging receivers hold few of a deliverer's connections.
std::uint32_t concurrencyOf(const QueueHead& head)
{
    const bool isOnTrial = head.health.lastSuccess == UnixTime() || head.health.isFailing();
    return isOnTrial ? 1 : head.rule.concurrency;
}

} // namespace

void EndpointPool::lineUpAll()
{
    for (const auto& [name, head] : batch_.ledger().all()) {
        if (!head.rule.isEndpoint())
            continue;
        changed_.insert(name);
        line_.add(name, batch_.time().stamp);
        wakeups_.wake(messaging::endpointPool);
    }
}

void EndpointPool::lineUp(std::vector<std::string>& changed)
{
    for (std::string& name : changed) {
        if (!name.starts_with(messaging::endpointPrefix))
            continue;
        changed_.insert(name);
        line_.add(std::exchange(name, messaging::endpointPool), batch_.time().stamp);
    }
}

void EndpointPool::followChanges()
{
    for (const std::string& queue : std::exchange(changed_, {})) {
        shares_.recount(queue);
        if (const QueueHead* head = batch_.ledger().find(queue))
            news_.observe(*head);
    }
}

Result<Reply> EndpointPool::take(const TakeJobs& request)
{
    TakeJobs each = request;
    each.takeId.clear();
    each.ahead = 0;
    followChanges();
    shares_.offered(request.max);
    TakenJobs taken;
    const std::size_t bytesMax = batch_.used().messageBytes + pooledBytesMax;
    for (std::size_t left = endpointsPerTake;
         left > 0 && taken.messages.size() < request.max && batch_.used().messageBytes < bytesMax &&
         batch_.hasRoom() && batch_.used().work < 2 * batch_.state().limits().slice;
         --left) {
        const auto queue = line_.nextDue() <= batch_.time().stamp ? line_.pop() : shares_.nextToGoOn();
        if (!queue)
            break;
        const QueueHead* head = batch_.ledger().find(*queue);
        if (head == nullptr || !head->rule.isEndpoint())
            continue;
        const auto next = takeFromEndpoint(*head, each, taken);
        if (!next)
            return next.error();
        if (*next != UnixTime::max())
            line_.add(head->name, std::max(*next, batch_.time().stamp + Duration(1)));
    }
    if (const auto queue = shares_.nextToGoOn())
        line_.add(*queue, batch_.time().stamp);
    if (request.wait > Milliseconds::zero() || wakeups_.isAwaited(request.queue))
        wakeups_.await(request.queue, std::min(line_.nextDue(), shares_.nextStep()));
    batch_.used().ranDry = batch_.used().ranDry || taken.messages.size() < request.max;
    attendance_.note(request.queue, request.worker, batch_.time().now,
                     taken.messages.empty() ? request.wait : Milliseconds());
    if (!taken.messages.empty())
        return Reply{When::Applied, std::move(taken)};
    return Reply{line_.nextDue() <= batch_.time().stamp ? When::NextBatch : When::Later};
}

Result<UnixTime> EndpointPool::takeFromEndpoint(const QueueHead& head, const TakeJobs& request,
                                                TakenJobs& taken)
{
    const TrackedQueue& queue = batch_.state().track(head.name);
    if (head.rule.paused || (queue.current && queue.open() == 0))
        return UnixTime::max();
    if (batch_.state().owners().hasLeavers() &&
        !batch_.state().owners().ownerOf(Thing::queue(head.name)).heir.empty())
        return batch_.time().stamp + std::chrono::seconds(1); // it is being handed over
    if (!whyDisable(head).empty()) {
        disabling_.insert(head.name);
        return batch_.time().stamp + std::chrono::seconds(1); // its token may get its rights back before that
    }
    const bool isThrottled = head.health.throttledUntil > batch_.time().stamp &&
                             !isFromWrongClock(head.health.lastAttempt, batch_.time().stamp);
    const JobIndex::Lane tests{{}, messaging::priorityMax, std::string(messaging::testGroup)};
    if (isThrottled && !batch_.index().next(queue, tests, Seq()))
        return head.health.throttledUntil;
    Decision& decision = batch_.decision(head.name);
    if (decision.isExclusive || decision.hasFailure ||
        (decision.previous != nullptr && decision.previous->hasFailure))
        return batch_.time().stamp;
    const auto prepared = batch_.prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return batch_.time().stamp;
    UnixTime wake = queue.nextDue.value_or(UnixTime::max());
    std::size_t allowed = std::min(isThrottled ? 1 : request.max - taken.messages.size(),
                                   takes_.allowance(decision, concurrencyOf(head), wake));
    const std::size_t leaving =
        decision.handedOut + (decision.previous != nullptr ? decision.previous->handedOut : 0);
    if (const std::size_t ready = queue.count(JobStatus::Ready); allowed > 0 && ready > leaving)
        allowed = shares_.grant(head.name, std::min(allowed, ready - leaving));
    for (LeasedMessage& leased : takes_.handOut(decision, request, allowed).messages) {
        shares_.handedOut(decision, leased.lease.seq);
        leased.lease.endpoint = messaging::endpointNameOf(head.name);
        leased.endpoint = head.rule.endpoint;
        batch_.used().messageBytes += leased.endpoint.size();
        taken.messages.push_back(std::move(leased));
    }
    if (allowed > 0 &&
        queue.count(JobStatus::Ready) > decision.handedOut) // retention may spare them after all
        wake = std::min(wake, batch_.time().stamp + std::chrono::seconds(1));
    return allowed == 0 || queue.isExact() ? wake : batch_.time().stamp;
}

std::string EndpointPool::whyDisable(const QueueHead& head) const
{
    if (head.rule.paused)
        return {};
    if (const OwnerLedger& owners = batch_.state().owners(); owners.isOrphan(Thing::queue(head.name)))
        return "its token \"" + owners.ownerOf(Thing::queue(head.name)).name + "\" is revoked; " +
               std::string(messaging::adviceForOrphan);
    if (!batch_.machine().access()->open()) {
        if (const std::string why =
                whyNotOwn(*batch_.machine().access(), messaging::Endpoint::decoded(head.rule.endpoint).owner,
                          head.rule);
            !why.empty())
            return why + "; resume the endpoint with a token that may read its events, or remove it";
    }
    return head.health.whyDisable(head.rule, batch_.time().certain);
}

/// Disables the endpoints that fail for good. One entry pauses an endpoint and stores the notice about it.
void EndpointPool::disableEndpoints(DecidedBatch& decided)
{
    followChanges();
    for (auto name = disabling_.begin();
         name != disabling_.end() && batch_.time().maySend && batch_.hasRoom();) {
        Decision& decision = batch_.decision(*name);
        if (decision.isExclusive || decision.previous != nullptr) {
            ++name;
            continue;
        }
        if (std::string why = decision.head != nullptr ? whyDisable(*decision.head) : std::string();
            !why.empty()) {
            decided.messages.push_back(noticeOfDisabled(*name, why, batch_.time().stamp));
            QueueRule rule = decision.rule();
            rule.paused = true;
            rule.disabled = std::move(why);
            batch_.setRule(decision, std::move(rule));
        }
        name = disabling_.erase(name);
    }
    if (!disabling_.empty())
        decided.nextTick = std::min(decided.nextTick.value_or(batch_.time().stamp), batch_.time().stamp);
}

} // namespace dsmsg::queues

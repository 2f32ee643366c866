// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hands the jobs of all endpoints to deliverers, and disables endpoints. A take from the pool is never
// recognised as a repeat: the end of a lease costs the job of an endpoint no attempt.
#include "core/base/JsonWriter.h"
#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t endpointsPerTake = 2000;
constexpr std::size_t pooledBytesMax = std::size_t{4} << 20;

messaging::Draft noticeOfDisabled(std::string_view name, const std::string& reason, UnixTime now)
{
    messaging::Draft draft;
    draft.msgId.append("disabled/")
        .append(name)
        .append("/")
        .append(std::to_string(now.time_since_epoch().count()));
    draft.sender = draft.recipient = messaging::endpointNotices;
    JsonWriter(draft.payload)
        .beginObject()
        .field("type", "endpoint.disabled")
        .field("endpoint", name)
        .field("reason", reason)
        .endObject();
    return draft;
}

} // namespace

void QueueDispatcher::lineUpEndpoints()
{
    for (const auto& [name, head] : queues_.ledger().all()) {
        if (!head.rule.isEndpoint())
            continue;
        known_.endpoints.add(name, time_.stamp);
        known_.news.emplace(messaging::endpointPool);
    }
}

Result<Reply> QueueDispatcher::takeFromPool(const TakeJobs& request)
{
    TakeJobs each = request;
    each.takeId.clear();
    each.ahead = 0;
    TakenJobs taken{{}, true};
    EndpointLine& line = known_.endpoints;
    const std::size_t bytesMax = used_.messageBytes + pooledBytesMax;
    for (std::size_t left = endpointsPerTake;
         left > 0 && line.nextTurn() <= time_.stamp && taken.messages.size() < request.max &&
         used_.messageBytes < bytesMax && hasRoom() && used_.work < 2 * queues_.limits().slice;
         --left) {
        const QueueHead* head = queues_.ledger().find(line.pop());
        if (head == nullptr || !head->rule.isEndpoint())
            continue;
        const auto next = takeFromEndpoint(*head, each, taken);
        if (!next)
            return next.error();
        if (*next != UnixTime::max())
            line.add(head->name, std::max(*next, time_.stamp + Duration(1)));
    }
    if (request.wait > Milliseconds::zero() || known_.awaited.contains(request.queue))
        known_.awaited[request.queue] = line.nextTurn();
    used_.ranDry = used_.ranDry || taken.messages.size() < request.max;
    attendance_.note(request.queue, time_.now + (taken.messages.empty() ? request.wait : Milliseconds()));
    if (!taken.messages.empty())
        return Reply{When::Applied, std::move(taken)};
    return Reply{line.nextTurn() <= time_.stamp ? When::NextBatch : When::Later};
}

Result<UnixTime> QueueDispatcher::takeFromEndpoint(const QueueHead& head, const TakeJobs& request,
                                                   TakenJobs& taken)
{
    const TrackedQueue& queue = queues_.track(head.name);
    if (head.rule.paused || (queue.current && queue.open() == 0))
        return UnixTime::max();
    if (!whyDisable(head).empty()) {
        known_.disabling.insert(head.name);
        return time_.stamp + std::chrono::seconds(1); // its token may get its rights back before that
    }
    const bool isThrottled =
        head.health.throttledUntil > time_.stamp && !isFromWrongClock(head.health.lastAttempt, time_.stamp);
    const JobIndex::Lane tests{{}, messaging::priorityMax, std::string(messaging::testGroup)};
    if (isThrottled && !queues_.index().next(queue, tests, Seq()))
        return head.health.throttledUntil;
    Decision& decision = this->decision(head.name);
    if (decision.isExclusive || decision.hasFailure ||
        (decision.previous != nullptr && decision.previous->hasFailure))
        return time_.stamp;
    const auto prepared = prepare(decision);
    if (!prepared)
        return prepared.error();
    if (!*prepared)
        return time_.stamp;
    UnixTime wake = queue.nextDue.value_or(UnixTime::max());
    const std::size_t allowed =
        std::min(isThrottled ? 1 : request.max - taken.messages.size(), allowance(decision, wake));
    for (LeasedMessage& leased : handOut(decision, request, allowed).messages) {
        leased.lease.endpoint = messaging::endpointNameOf(head.name);
        leased.endpoint = head.rule.endpoint;
        used_.messageBytes += leased.endpoint.size();
        taken.messages.push_back(std::move(leased));
    }
    if (allowed > 0 &&
        queue.count(JobStatus::Ready) > decision.handedOut) // retention may spare them after all
        wake = std::min(wake, time_.stamp + std::chrono::seconds(1));
    return allowed == 0 || queue.isExact() ? wake : time_.stamp;
}

std::string QueueDispatcher::whyDisable(const QueueHead& head) const
{
    if (head.rule.paused)
        return {};
    if (!machine_.access()->open()) {
        if (const std::string why =
                whyNotOwn(messaging::Endpoint::decoded(head.rule.endpoint).owner, head.rule);
            !why.empty())
            return why + "; resume the endpoint with a token that may read its events, or remove it";
    }
    return head.health.whyDisable(head.rule, time_.certain);
}

/// One entry pauses the endpoint and stores the message about it.
void QueueDispatcher::disableEndpoints(DecidedBatch& decided)
{
    for (auto name = known_.disabling.begin();
         name != known_.disabling.end() && time_.maySend && hasRoom();) {
        Decision& decision = this->decision(*name);
        if (decision.isExclusive || decision.previous != nullptr) {
            ++name;
            continue;
        }
        if (std::string why = decision.head != nullptr ? whyDisable(*decision.head) : std::string();
            !why.empty()) {
            decided.messages.push_back(noticeOfDisabled(messaging::endpointNameOf(*name), why, time_.stamp));
            QueueRule rule = decision.rule();
            rule.paused = true;
            rule.disabled = std::move(why);
            setRule(decision, std::move(rule));
        }
        name = known_.disabling.erase(name);
    }
    if (!known_.disabling.empty())
        decided.nextTick = std::min(decided.nextTick.value_or(time_.stamp), time_.stamp);
}

} // namespace dsmsg::queues

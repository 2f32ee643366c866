// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/QueueOffers.h"

#include <algorithm>

namespace dsmsg::replica {

namespace {

/// The size limit of the offer to one take. Larger answers must count in the AnswerBudget.
constexpr std::size_t offeredBytesMax = std::size_t{32} * 1024;

/// Whether the place of the job in its queue follows from its seq alone.
bool isPlainJob(const messaging::Message& message)
{
    return message.key.empty() && message.group.empty() && !message.at && !message.ttl &&
           (!message.job || message.job->hasOnlyLabels()) && message.priority.value_or(0) == 0 &&
           messaging::carriedBytes(message) <= offeredBytesMax;
}

bool isRepeatOf(const queues::QueueRequest& request, const queues::QueueRequest& first)
{
    const auto* take = std::get_if<queues::TakeJobs>(&request);
    return take != nullptr && !take->takeId.empty() &&
           take->takeId == std::get<queues::TakeJobs>(first).takeId;
}

} // namespace

LogIndex& QueueOffers::outdatedBefore(std::string_view queue)
{
    return outdated_[crc32(queue) % outdated_.size()];
}

void QueueOffers::outdate(std::string_view queue, LogIndex at)
{
    LogIndex& outdated = outdatedBefore(queue);
    outdated = std::max(outdated, at);
}

bool QueueOffers::prepareBatch()
{
    isPaused_ = std::ranges::any_of(
        requests_.ready(), [this](const PendingRequest& pending) { return awaitsOffers(pending.request); });
    return !isPaused_ || engine_.applied().index >= lastOffer_;
}

bool QueueOffers::awaitsOffers(const queues::QueueRequest& request) const
{
    return std::holds_alternative<queues::ChangeQueue>(request) ||
           std::holds_alternative<queues::PurgeQueue>(request) ||
           std::ranges::any_of(offered_, [&](const Offered& offered) {
               return isRepeatOf(request, offered.pending.request);
           });
}

std::vector<messaging::Order> QueueOffers::offer(std::span<const messaging::Message> messages)
{
    std::map<std::string, std::vector<std::size_t>> awaited;
    for (std::size_t i = 0; i < messages.size(); ++i) {
        const std::string& recipient = messages[i].recipient;
        if (!isPaused_ && requests_.waitingTakers().contains(recipient))
            awaited[recipient].push_back(i);
        else if (i == 0 || recipient != messages[i - 1].recipient)
            bypassed_.push_back(&outdatedBefore(recipient));
    }
    std::vector<messaging::Order> operations;
    for (const auto& [queue, positions] : awaited) {
        if (!offerTo(queue, positions, messages, operations))
            bypassed_.push_back(&outdatedBefore(queue));
    }
    return operations;
}

std::optional<PendingRequest> QueueOffers::takeStandby(const std::string& queue)
{
    const auto waiting = requests_.waitingTakers().find(queue);
    if (waiting == requests_.waitingTakers().end())
        return std::nullopt;
    const std::deque<PendingRequest>& takers = waiting->second;
    const queues::Standby& standby = takers.front().standby;
    const queues::QueueRequest& request = takers.front().request;
    const auto& take = std::get<queues::TakeJobs>(request);
    if (!standby.seen || standby.seen < outdatedBefore(queue) || take.isCancelled() ||
        (take.ahead > 0 && !standby.allowsAhead) ||
        std::any_of(takers.begin() + 1, takers.end(),
                    [&](const PendingRequest& other) { return isRepeatOf(other.request, request); }))
        return std::nullopt;
    return requests_.unpark(queue);
}

bool QueueOffers::offerTo(const std::string& queue, std::span<const std::size_t> positions,
                          std::span<const messaging::Message> messages,
                          std::vector<messaging::Order>& operations)
{
    if (!std::ranges::all_of(positions, [&](std::size_t i) { return isPlainJob(messages[i]); }))
        return false;
    messaging::JobOffer operation{queue, {}};
    const UnixTime stamp = leadership_.stamp();
    while (auto taker = positions.empty() ? std::nullopt : takeStandby(queue)) {
        const queues::Standby standby = taker->standby;
        Offered& offered =
            offered_.emplace_back(Offered{std::move(*taker), {}, engine_.now(), stamp + standby.lease});
        const auto& take = std::get<queues::TakeJobs>(offered.pending.request);
        messaging::Job lease{{},
                             messaging::JobState::Leased,
                             1,
                             standby.number,
                             0,
                             take.takeId.empty() ? 0 : messaging::hashOf(take.takeId),
                             standby.lease,
                             stamp,
                             take.worker};
        for (std::size_t bytes = 0;
             !positions.empty() && offered.messages.size() < take.max && bytes < offeredBytesMax;
             positions = positions.subspan(1)) {
            lease.seq = Seq(positions.front() + 1);
            lease.ahead = offered.messages.size() + take.ahead >= take.max;
            operation.leases.push_back(lease);
            offered.messages.push_back({messages[positions.front()], lease.seq, {}, {}, {}, false});
            bytes += messaging::carriedBytes(offered.messages.back().message);
        }
    }
    if (!operation.leases.empty())
        operations.emplace_back(std::move(operation));
    return positions.empty();
}

void QueueOffers::proposed(const raft::Proposed* at)
{
    if (at == nullptr) {
        for (; !offered_.empty() && !offered_.back().index; offered_.pop_back())
            requests_.askAgain(std::move(offered_.back().pending));
    } else {
        for (auto offered = offered_.rbegin(); offered != offered_.rend() && !offered->index; ++offered)
            lastOffer_ = offered->index = at->index;
        for (LogIndex* outdated : bypassed_)
            *outdated = at->index;
    }
    bypassed_.clear();
}

void QueueOffers::bypass(std::span<const messaging::Message> messages, LogIndex at)
{
    for (const messaging::Message& message : messages)
        outdatedBefore(message.recipient) = at;
}

bool QueueOffers::applied(const messaging::AppliedEntry& entry)
{
    if (entry.index > lastOffer_)
        return false;
    while (!offered_.empty() && offered_.front().index == entry.index) {
        Offered offered = std::move(offered_.front());
        offered_.pop_front();
        queues::TakenJobs taken;
        for (messaging::StoredMessage& stored : offered.messages) {
            const messaging::AppliedMessage& applied = entry.messages[stored.seq.value - 1];
            stored.seq = applied.seq;
            stored.term = entry.term;
            stored.index = entry.index;
            if (!applied.duplicate)
                taken.messages.push_back({std::make_shared<const messaging::StoredMessage>(std::move(stored)),
                                          {applied.seq, offered.pending.standby.number},
                                          1,
                                          offered.since + offered.pending.standby.lease,
                                          offered.expires});
        }
        taken.messages.empty() ? requests_.askAgain(std::move(offered.pending))
                               : requests_.answer(offered.pending, std::move(taken));
    }
    return true;
}

void QueueOffers::expireUpTo(Instant time)
{
    while (!offered_.empty() && offered_.front().since <= time) {
        const PendingRequest pending = std::move(offered_.front().pending);
        offered_.pop_front();
        requests_.answer(pending, Error{Error::Kind::Busy, "the leader has no quorum; ask again"});
    }
}

void QueueOffers::takeAll(std::vector<PendingRequest>& takes)
{
    for (Offered& offered : std::exchange(offered_, {}))
        takes.push_back(std::move(offered.pending));
    lastOffer_ = {};
    outdated_ = {};
}

} // namespace dsmsg::replica

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The dispatcher's turns, and take requests. Settlements are in QueueVerdicts.cpp, reports in
// QueueReports.cpp.
#include "core/replica/QueueDispatcher.h"

#include <algorithm>

#include "core/messaging/Command.h"

namespace dsmsg::replica {

namespace {

using messaging::Job;
using messaging::JobState;
using When = QueueDispatcher::Reply::When;

constexpr std::size_t takenBytesMax = 4u << 20; ///< of the payloads of one answer; one message always goes
constexpr std::size_t viewsMax = 10'000;

/// Adds a margin to the lease that the holder was told: clocks run up to 500 ppm fast or slow.
Duration withMargin(Duration lease)
{
    return lease + lease / 512;
}

Error noRoom(const messaging::QueueLoad& load)
{
    return {Error::Kind::LimitReached,
            "This queue keeps " + std::to_string(load.dead) + " dead messages and " +
                std::to_string(load.records - load.dead) +
                " that are delayed or at work, and has no room to begin with later ones. " +
                (load.dead > 0 ? "Revive or purge the dead (dsmsg queue NAME --revive, --purge-dead)."
                               : "It goes on as these are worked off, or after dsmsg queue NAME --purge.")};
}

} // namespace

Result<QueueDispatcher::Turn> QueueDispatcher::serve(const std::vector<QueueRequest>& requests,
                                                     const Time& time, LogIndex before)
{
    time_ = time;
    if (machine_.applied().index >= before)
        decided_.clear();
    if (!std::exchange(open_, true)) {
        for (const auto& [name, queue] : machine_.queues().all()) {
            for (const auto& [seq, job] : queue.jobs)
                begin(begun(numberOf(name), job));
        }
    }
    for (const Begun& one : begun_)
        begin(one);
    begun_.clear();
    Turn turn;
    turn.replies.reserve(requests.size());
    for (const QueueRequest& request : requests) {
        auto reply = std::visit([this](const auto& one) { return serve(one); }, request);
        if (!reply)
            return reply.error();
        turn.replies.push_back(std::move(*reply));
    }
    endLeases();
    finish(turn);
    return turn;
}

void QueueDispatcher::finish(Turn& turn)
{
    guard_.dropApplied(machine_.queues());
    for (auto& [name, decision] : decisions_) {
        turn.sweeps = turn.sweeps || decision.isSweeping();
        turn.handedOut += decision.handedOut;
        if (decision.rule)
            turn.orders.emplace_back(std::move(*decision.rule));
        if (decision.change.empty() && !decision.creates)
            continue;
        if (decision.handedOut > 0)
            guard_.handsOut(decision.change, decision.leases);
        if (decision.handedOut > 0 || decision.records > 0)
            view(name).record(decision.change, pending(name));
        fitNotes(decision.change);
        messaging::JobChange kept{name, decision.change.through, false, {}, {}, decision.change.lines};
        turn.orders.emplace_back(std::exchange(decision.change, std::move(kept)));
    }
    if (!turn.orders.empty())
        decided_ = std::move(decisions_);
    decisions_.clear();
    sentTo_.clear();
    changes_ = passed_ = 0;
    turn.due = leases_.next();
    for (const std::string& name : awaited_) {
        const auto due = view(name).due();
        if (!due)
            continue;
        const Instant at = time_.now + std::max(*due - time_.stamp, Duration(1000));
        turn.due = std::min(turn.due.value_or(at), at);
        if (*due <= time_.stamp)
            news_.insert(name);
    }
    turn.news.assign(news_.begin(), news_.end());
    for (const std::string& name : news_)
        awaited_.erase(name);
    news_.clear();
}

Result<void> QueueDispatcher::readAhead()
{
    for (const auto& [name, decision] : decided_) {
        const auto view = views_.find(name);
        if (decision.handedOut == 0 || view == views_.end())
            continue;
        // The messages just handed out still count as ready.
        if (auto looked = view->second.look(reader_, 2 * decision.handedOut, time_.stamp); !looked)
            return looked.error();
    }
    return {};
}

QueueDispatcher::Begun QueueDispatcher::begun(std::size_t queue, const Job& job)
{
    const bool isLeased = job.state == JobState::Leased;
    return {{queue, job.seq}, isLeased ? std::optional(job.time) : std::nullopt, job.take};
}

void QueueDispatcher::begin(const Begun& begun)
{
    if (begun.time)
        leases_.begin(begun.running, time_.now + withMargin(*begun.time), begun.take);
    else
        leases_.end(begun.running);
}

Duration QueueDispatcher::leftOf(const std::string& queue, Seq seq)
{
    const auto end = leases_.endOf({numberOf(queue), seq});
    const messaging::Queue* known = appliedQueue(queue);
    const Job* job = known != nullptr ? known->find(seq) : nullptr;
    if (!end || job == nullptr)
        return {};
    return *end - time_.now - (withMargin(job->time) - job->time);
}

std::size_t QueueDispatcher::numberOf(const std::string& queue)
{
    const auto [entry, isNew] = numbers_.try_emplace(queue, names_.size());
    if (isNew)
        names_.push_back(queue);
    return entry->second;
}

bool QueueDispatcher::mayGo(const std::vector<messaging::SeqRange>& ranges)
{
    guard_.dropApplied(machine_.queues());
    if (guard_.isAnyGoing()) // some messages may not be removed after all
        news_.insert(awaited_.begin(), awaited_.end());
    return guard_.mayGo(ranges);
}

/// A removed message is not handed out, even if it was read ahead, and no longer blocks its key.
void QueueDispatcher::removed(const messaging::RemovedMessage& message)
{
    guard_.gone(message.seq);
    const auto view = views_.find(message.recipient);
    if (view != views_.end() && !guard_.isHandedOut({message.seq, 1}))
        view->second.forget(message.seq);
    if (awaited_.contains(message.recipient))
        news_.insert(message.recipient);
}

void QueueDispatcher::close()
{
    guard_ = {};
    open_ = false;
    views_.clear();
    decisions_.clear();
    decided_.clear();
    awaited_.clear();
    news_.clear();
    leases_ = {};
    numbers_.clear();
    names_.clear();
    begun_.clear();
    sentTo_.clear();
    changes_ = passed_ = 0;
}

std::vector<std::string> QueueDispatcher::applied(std::span<const raft::EntryPtr> entries,
                                                  const std::vector<messaging::AppliedEntry>& outcomes)
{
    if (!open_)
        return {};
    for (const messaging::AppliedEntry& outcome : outcomes) {
        for (const messaging::RemovedMessage& message : outcome.removed)
            removed(message);
        for (const messaging::JobChange& change : outcome.jobs) {
            const std::size_t queue = numberOf(change.queue);
            for (const Job& job : change.jobs)
                begun_.push_back(begun(queue, job));
            for (const Seq seq : change.settled)
                begun_.push_back({{queue, seq}, std::nullopt});
            if (awaited_.contains(change.queue))
                news_.insert(change.queue);
            if (change.anew) {
                views_.erase(change.queue);
                guard_.dropQueue(change.queue);
            } else if (const auto view = views_.find(change.queue); view != views_.end()) {
                view->second.applied(change);
            }
        }
    }
    for (const raft::EntryPtr& entry : entries) {
        if (awaited_.empty() || entry->kind != raft::EntryKind::Command)
            continue;
        const auto messages = messaging::splitBatch(entry->data);
        if (!messages)
            continue;
        for (const std::string_view encoded : *messages) {
            const auto message = messaging::decodeMessage(encoded);
            if (!message)
                continue;
            if (const auto awaited = awaited_.find(message->recipient); awaited != awaited_.end())
                news_.insert(*awaited);
        }
    }
    std::vector<std::string> news(news_.begin(), news_.end());
    for (const std::string& name : std::exchange(news_, {}))
        awaited_.erase(name);
    return news;
}

messaging::QueueRule QueueDispatcher::ruleOf(const std::string& queue) const
{
    const messaging::Queue* known = appliedQueue(queue);
    return known != nullptr ? known->rule : messaging::QueueRule();
}

QueueView& QueueDispatcher::view(const std::string& queue)
{
    if (const auto known = views_.find(queue); known != views_.end())
        return known->second;
    if (views_.size() >= viewsMax) {
        const auto idle = std::ranges::find_if(views_, [&](const auto& entry) {
            return !awaited_.contains(entry.first) && !decisions_.contains(entry.first);
        });
        if (idle != views_.end())
            views_.erase(idle);
    }
    return views_.try_emplace(queue, queue, appliedQueue(queue), time_.stamp).first->second;
}

QueueDispatcher::Decision& QueueDispatcher::decision(const std::string& queue)
{
    const auto [entry, isNew] = decisions_.try_emplace(queue);
    Decision& decision = entry->second;
    if (isNew) {
        decision.change.queue = queue;
        const messaging::Queue* known = appliedQueue(queue);
        const Decision* before = decided(queue);
        decision.leases =
            std::max(known != nullptr ? known->leases : 0, before != nullptr ? before->leases : 0);
    }
    return decision;
}

const QueueDispatcher::Decision* QueueDispatcher::decided(const std::string& queue) const
{
    const auto before = decided_.find(queue);
    return before != decided_.end() ? &before->second : nullptr;
}

PendingQueue QueueDispatcher::pending(const std::string& queue) const
{
    const Decision* before = decided(queue);
    return before != nullptr ? PendingQueue{appliedQueue(queue), &before->change, &before->touched}
                             : PendingQueue{appliedQueue(queue), nullptr, nullptr};
}

/// One entry changes a bounded number of jobs; the rest waits for the next turn.
bool QueueDispatcher::isRoomy() const
{
    return changes_ < messaging::changesMax;
}

std::optional<Error> QueueDispatcher::noMoreQueues(const std::string& queue) const
{
    std::size_t queues = machine_.queues().all().size();
    if (appliedQueue(queue) != nullptr || queues + decided_.size() + decisions_.size() < messaging::queuesMax)
        return std::nullopt;
    const auto isNew = [&](const auto& other) {
        return other.first != queue && appliedQueue(other.first) == nullptr;
    };
    queues += static_cast<std::size_t>(std::ranges::count_if(decided_, isNew) +
                                       std::ranges::count_if(decisions_, isNew));
    if (queues < messaging::queuesMax)
        return std::nullopt;
    return Error{Error::Kind::LimitReached, "The cluster knows " + std::to_string(messaging::queuesMax) +
                                                " queues and takes no more. Forget those that nobody uses "
                                                "(dsmsg queue NAME --forget)."};
}

Result<std::shared_ptr<const messaging::StoredMessage>> QueueDispatcher::read(Seq seq)
{
    auto message = reader_.bySeq(seq);
    if (!message)
        return message.error();
    if (!*message || (*message)->expired)
        return std::shared_ptr<const messaging::StoredMessage>();
    return std::make_shared<const messaging::StoredMessage>(std::move(**message));
}

Result<TakenJobs> QueueDispatcher::takenBefore(const TakeJobs& request, const messaging::Queue& queue)
{
    TakenJobs taken;
    const std::uint64_t take = messaging::hashOf(request.takeId);
    for (const Seq seq : leases_.takenBy(numberOf(request.queue), take)) {
        const Job* job = queue.find(seq);
        auto message = read(seq);
        if (!message)
            return message.error();
        if (!*message || job == nullptr || job->state != JobState::Leased)
            continue;
        const Duration left = leftOf(request.queue, seq);
        taken.messages.push_back(
            {std::move(*message), {seq, job->lease}, job->attempts, time_.now + left, time_.stamp + left});
    }
    return taken;
}

Result<QueueDispatcher::Reply> QueueDispatcher::serve(const TakeJobs& request)
{
    const messaging::Queue* queue = appliedQueue(request.queue);
    const std::uint64_t take = request.takeId.empty() ? 0 : messaging::hashOf(request.takeId);
    if (take != 0 && queue != nullptr) {
        auto given = takenBefore(request, *queue);
        if (!given)
            return given.error();
        if (!given->messages.empty())
            return decided(request.queue) != nullptr ? Reply{When::NextTurn, {}}
                                                     : Reply{When::Now, std::move(*given)};
    }
    if (auto why = noMoreQueues(request.queue))
        return Reply{When::Now, std::move(*why)};
    Decision& decision = this->decision(request.queue);
    const Decision* before = decided(request.queue);
    const bool isNamed = take != 0 && ((before != nullptr && before->takes.contains(take)) ||
                                       !decision.takes.insert(take).second);
    if (!isRoomy() || isNamed || decision.isSweeping())
        return Reply{When::NextTurn, {}};
    decision.creates = queue == nullptr; // from now on retention spares its messages
    QueueView& view = this->view(request.queue);
    const std::size_t handedOut = decision.handedOut + (before != nullptr ? before->handedOut : 0);
    const auto more = view.look(reader_, handedOut + request.max, time_.stamp);
    if (!more)
        return more.error();
    const Duration lease = request.lease.value_or(ruleOf(request.queue).lease);
    TakenJobs taken;
    std::vector<Seq> gone;
    std::size_t bytes = 0;
    Room room = Room::Enough;
    const PendingQueue pending = this->pending(request.queue);
    const auto& readies = view.ready();
    for (auto next = readies.upper_bound(decision.handedThrough); next != readies.end(); ++next) {
        const auto& [seq, ready] = *next;
        if (taken.messages.size() == request.max || bytes >= takenBytesMax || !isRoomy())
            break;
        if (decision.touched.contains(seq) || pending.isTouched(seq) || guard_.isGoing(seq))
            continue;
        const Job* job = queue != nullptr ? queue->find(seq) : nullptr;
        if (job == nullptr) {
            room = makeRoom(decision, view, seq);
            if (room != Room::Enough && seq > pending.through())
                break;
            if (room != Room::Enough)
                continue; // jobs may follow
        }
        auto message = ready.message;
        if (!message) {
            auto stored = read(seq);
            if (!stored)
                return stored.error();
            message = std::move(*stored);
        }
        if (!message) {
            gone.push_back(seq);
            if (job != nullptr)
                decision.change.settled.push_back(seq); // it was removed while it became a job
            continue;
        }
        bytes += messaging::carriedBytes(message->message);
        const std::uint32_t attempt = (job != nullptr ? job->attempts : 0) + 1;
        decision.change.jobs.push_back({seq, JobState::Leased, attempt, ++decision.leases, ready.key, take,
                                        lease, time_.stamp, request.worker});
        decision.change.through = std::max(decision.change.through, seq);
        decision.touched.insert(seq);
        ++decision.handedOut;
        decision.handedThrough = seq;
        ++changes_;
        taken.messages.push_back(
            {std::move(message), {seq, decision.leases}, attempt, time_.now + lease, time_.stamp + lease});
    }
    for (const Seq seq : gone) {
        view.forget(seq);
        decision.touched.insert(seq);
    }
    if (!taken.messages.empty())
        return Reply{When::Applied, std::move(taken)};
    decision.takes.erase(take);
    if (room == Room::None && queue != nullptr)
        return Reply{When::Now, noRoom(queue->load)};
    if (*more || !gone.empty() || room != Room::Enough || decision.creates)
        return Reply{When::NextTurn, {}};
    if (request.wait > Milliseconds::zero()) // every turn checks all awaited queues
        awaited_.insert(request.queue);
    return Reply{When::Later, {}};
}

} // namespace dsmsg::replica

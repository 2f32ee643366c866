// SPDX-License-Identifier: GPL-3.0-or-later
//
// The dispatcher's batches. The header says where each kind of request is decided.
#include "core/queues/dispatch/QueueDispatcher.h"

#include <algorithm>

#include "core/messaging/Allowance.h"

namespace dsmsg::queues {

const QueueRule& QueueDispatcher::Decision::rule() const
{
    static const QueueRule usual;
    return head != nullptr ? head->rule : usual;
}

Seq QueueDispatcher::Decision::through() const
{
    return std::max({change.through, head != nullptr ? head->through : Seq(),
                     previous != nullptr ? previous->change.through : Seq()});
}

bool QueueDispatcher::Decision::isTouched(Seq seq) const
{
    return touched.contains(seq) || (previous != nullptr && previous->touched.contains(seq));
}

Result<DecidedBatch> QueueDispatcher::serve(const std::vector<QueueRequest>& requests, const QueueTime& time,
                                            LogIndex before)
{
    const bool opens = !std::exchange(open_, true);
    if (opens) {
        for (const auto& [name, head] : queues_.ledger().all()) {
            const TrackedQueue& queue = queues_.track(name);
            if (!queue.current || queue.count(JobStatus::Leased) > 0)
                known_.unadopted.insert(name);
            if (head.number == 0)
                known_.legacy.insert(name);
        }
    }
    if (const UnixTime last = std::exchange(time_, time).stamp; opens || time.stamp < last) {
        beginRetiming();
        lineUpEndpoints();
        known_.retimesAgainAt = opens ? Instant::max() : time.now + std::chrono::seconds(2);
    }
    if (machine_.applied().index >= before)
        decided_.clear();
    leases_.begin(time.now);
    attendance_.begin(time.now);
    attendance_.tidy(queues_.ledger());
    DecidedBatch decided;
    decided.replies.reserve(requests.size());
    for (const QueueRequest& request : requests) {
        auto reply = decide(request);
        if (!reply)
            return reply.error();
        decided.replies.push_back(std::move(*reply));
    }
    if (auto tended = tend(); !tended)
        return tended.error();
    if (auto retimed = retime(); !retimed)
        return retimed.error();
    endLeases();
    sendTicks(decided);
    disableEndpoints(decided);
    if (auto read = readMessages(decided.replies); !read)
        return read.error();
    finish(decided);
    collectNews(decided);
    if (auto written = queues_.writeIfOverdue(); !written)
        return written.error();
    return decided;
}

Result<Reply> QueueDispatcher::decide(const QueueRequest& request)
{
    principal_ = principalOf(request);
    if (auto why = denial(request))
        return Reply{When::Now, std::move(*why)};
    if (hasLines(queueOf(request)))
        return Reply{When::NextBatch};
    return std::visit([this](const auto& one) { return serve(one); }, request);
}

std::optional<Error> QueueDispatcher::denial(const QueueRequest& request) const
{
    const std::string& queue = queueOf(request);
    if (concernsEndpoints(queue))
        return endpointDenial(request);
    if (queue.starts_with(messaging::sharePrefix)) {
        const auto* purge = std::get_if<PurgeQueue>(&request);
        const auto* change = std::get_if<ChangeQueue>(&request);
        const QueueHead* head = queues_.ledger().find(queue);
        const bool redefines = (purge != nullptr && purge->what == PurgeQueue::What::Queue) ||
                               (change != nullptr && change->setsFilter());
        if (head == nullptr || (head->rule.filter && redefines))
            return Error{
                Error::Kind::Refused,
                "the queue of a shared subscription begins with its first MQTT client, and ends with its last"};
    }
    return filterDenial(queues_.ledger(), queue, principal_);
}

QueueDispatcher::Decision& QueueDispatcher::decision(const std::string& queue)
{
    const auto [entry, isNew] = decisions_.try_emplace(queue);
    Decision& decision = entry->second;
    if (!isNew)
        return decision;
    const QueueHead* head = queues_.ledger().find(queue);
    decision.change.queue = queue;
    decision.head = head;
    decision.leases = head != nullptr ? head->leases : 0;
    if (const auto before = decided_.find(queue); before != decided_.end()) {
        decision.previous = &before->second;
        decision.leases = std::max(decision.leases, before->second.leases);
    }
    return decision;
}

Result<bool> QueueDispatcher::prepare(Decision& decision)
{
    if (decision.tracked == nullptr) {
        decision.tracked = &queues_.track(decision.queue());
        // A queue with a backlog must leave part of the work budget to the others.
        const std::size_t slice = queues_.limits().slice;
        const std::size_t given = std::max(slice - std::min(slice, used_.work), slice / 32 + 1);
        std::size_t left = given;
        if (auto advanced = queues_.advance(*decision.tracked, reader_, time_.stamp, left); !advanced)
            return advanced.error();
        used_.work += given - left;
    }
    const TrackedQueue& queue = *decision.tracked;
    if (queue.rechecked || (decision.head != nullptr && !queue.covers(decision.head->reach)))
        return false;
    if (known_.unadopted.erase(queue.name) > 0) {
        JobIndex::Place place;
        while (const auto seq = queues_.index().next(queue, JobStatus::Leased, place)) {
            if (const auto job = jobOf(decision, *seq))
                leases_.note(queue.name, *job);
        }
        leases_.begin(time_.now);
    }
    return true;
}

/// Starts the leases of queues that get no requests, and moves legacy queues into the database.
Result<void> QueueDispatcher::tend()
{
    while (!known_.unadopted.empty() && hasTime()) {
        const auto prepared = prepare(decision(std::string(*known_.unadopted.begin())));
        if (!prepared)
            return prepared.error();
        if (!*prepared)
            break;
    }
    return moveLegacyQueues();
}

std::optional<Job> QueueDispatcher::jobOf(const Decision& decision, Seq seq) const
{
    return decision.head != nullptr ? queues_.ledger().job(*decision.head, seq) : std::nullopt;
}

void QueueDispatcher::record(Decision& decision, Job job)
{
    ++used_.changes;
    used_.noteBytes += job.note.size();
    decision.touched.insert(job.seq);
    decision.change.jobs.push_back(std::move(job));
}

bool QueueDispatcher::hasRoom() const
{
    // Jobs in flight to workers free their memory soon. The first job of a batch always fits.
    const bool fits =
        used_.messageBytes == 0 || used_.messageBytes + budget_->held() < AnswerBudget::bytesMax / 2;
    return used_.changes < messaging::changesMax && used_.noteBytes < noteBytesMax && fits;
}

std::optional<Error> QueueDispatcher::whyNotCreate(const std::string& queue) const
{
    const JobLedger& ledger = queues_.ledger();
    if (ledger.find(queue) != nullptr)
        return std::nullopt;
    const bool isEndpoint = concernsEndpoints(queue);
    messaging::NamedThings queues{
        isEndpoint ? "endpoints" : "queues",
        {ledger.all().size() + decided_.size() + decisions_.size(), messaging::queuesMax},
        messaging::countingIn(ledger.all())};
    if (!queues.stock.isScarce() && (!principal_ || principal_->limits.queues == 0))
        return std::nullopt;

    std::set<std::string_view> arriving;
    for (const auto* decided : {&decided_, &decisions_}) {
        for (const auto& [name, decision] : *decided) {
            if (name != queue && ledger.find(name) == nullptr)
                arriving.insert(name);
        }
    }
    queues.stock.used = ledger.all().size() + arriving.size();
    if (principal_) {
        const auto isOwn = [this](std::string_view name) {
            const std::string_view endpoint = messaging::endpointNameOf(name);
            return endpoint.empty() ? principal_->may(messaging::Act::Consume, name)
                                    : principal_->may(messaging::Act::Endpoint, endpoint);
        };
        queues.pending = static_cast<std::size_t>(std::ranges::count_if(arriving, isOwn));
        // Clients repeat a request after OverLimit, as a worker should. But a person awaits this answer.
        if (auto why = messaging::beyondAllowance(*principal_, queues))
            return isEndpoint ? Error{Error::Kind::Forbidden, why->text} : why;
    }
    if (queues.stock.free() > 0)
        return std::nullopt;
    return Error{Error::Kind::LimitReached, "The cluster knows " + std::to_string(messaging::queuesMax) +
                                                " queues and takes no more. Forget those that nobody uses "
                                                "(dsmsg queue NAME --forget)."};
}

/// Moves the position up to the first message that no operation has touched, so that the ledger needs no
/// marks.
void QueueDispatcher::movePosition(Decision& decision)
{
    const TrackedQueue& queue = queues_.track(decision.queue());
    Seq through = decision.through();
    for (std::size_t left = decision.touched.size() + queues_.limits().slice / 8; left > 0; --left) {
        const auto next = queues_.index().jobAfter(queue, through);
        if (!next) {
            through = std::max(through, queue.current ? machine_.applied().lastSeq : queue.indexed);
            break;
        }
        const bool passes = next->recorded || decision.isTouched(next->seq);
        through = passes ? next->seq : next->seq.previous();
        if (!passes)
            break;
    }
    decision.change.through = through;
}

void QueueDispatcher::finish(DecidedBatch& decided)
{
    guard_.dropApplied(queues_.ledger());
    for (auto& [name, decision] : decisions_) {
        decided.isExclusive = decided.isExclusive || decision.isExclusive;
        decided.handedOut += decision.handedOut;
        std::ranges::move(std::exchange(decision.operations, {}), std::back_inserter(decided.operations));
        if (!decision.touched.empty() && !hasLines(name))
            movePosition(decision);
        // These point into the applied state, which changes before the next batch.
        decision.pickers.clear();
        decision.head = nullptr;
        decision.previous = nullptr;
        decision.tracked = nullptr;
        if (decision.change.empty() && !decision.creates)
            continue;
        if (decision.handedOut > 0)
            guard_.handsOut(decision.change, decision.leases);
        JobChange kept{name, decision.change.through, false, {}, {}, {}};
        decided.operations.emplace_back(std::exchange(decision.change, std::move(kept)));
    }
    if (!decided.operations.empty())
        decided_ = std::move(decisions_);
    decided.ranDry = used_.ranDry;
    decisions_.clear();
    used_ = {};
}

void QueueDispatcher::collectNews(DecidedBatch& decided)
{
    constexpr Duration soon = std::chrono::milliseconds(1);
    const bool isIdle = known_.unadopted.empty() && known_.legacy.empty() && known_.uncheckedQueues.empty() &&
                        known_.uncheckedSchedules.empty();
    UnixTime wake = isIdle ? UnixTime::max() : time_.stamp;
    for (const auto& [name, at] : known_.awaited) {
        if (at <= time_.stamp)
            known_.news.insert(name);
        else
            wake = std::min(wake, at);
    }
    if (decided.nextTick > time_.stamp)
        wake = std::min(wake, decided.nextTick.value_or(wake));
    decided.due = leases_.next();
    if (known_.retimesAgainAt < decided.due.value_or(Instant::max()))
        decided.due = known_.retimesAgainAt;
    if (wake != UnixTime::max()) {
        // The cluster's time may be set meanwhile, so a long wait is cut into several.
        const Instant at =
            time_.now + std::clamp<Duration>(wake - time_.stamp, soon, std::chrono::seconds(1));
        decided.due = std::min(decided.due.value_or(at), at);
    }
    for (const std::string& name : std::exchange(known_.news, {})) {
        known_.awaited.erase(name);
        decided.news.push_back(name);
    }
}

bool QueueDispatcher::endsWait(const std::string& queue)
{
    const auto awaited = known_.awaited.find(queue);
    if (awaited == known_.awaited.end())
        return false;
    if (TrackedQueue* tracked = concernsEndpoints(queue) ? nullptr : queues_.index().find(queue)) {
        queues_.index().refresh(*tracked);
        if (tracked->isExact() && tracked->count(JobStatus::Ready) == 0 &&
            tracked->nextDue.value_or(UnixTime::max()) >= awaited->second)
            return false;
    }
    known_.awaited.erase(awaited);
    return true;
}

bool QueueDispatcher::announceRemoval(const std::vector<messaging::SeqRange>& ranges)
{
    guard_.dropApplied(queues_.ledger());
    if (guard_.isRemovalAnnounced()) { // some messages may not be removed after all
        for (const auto& [name, at] : known_.awaited)
            known_.news.insert(name);
    }
    return guard_.announceRemoval(ranges);
}

void QueueDispatcher::forgetTurns()
{
    open_ = false;
    leases_ = {};
    attendance_ = {};
    used_ = {};
    known_ = {};
    decisions_.clear();
    decided_.clear();
}

void QueueDispatcher::close()
{
    guard_ = {};
    forgetTurns();
}

void QueueDispatcher::takeBackBatch()
{
    for (const auto& [name, decision] : decided_) {
        if (decision.handedOut > 0)
            guard_.takeBack(name, decision.leases);
    }
    forgetTurns();
}

std::vector<std::string> QueueDispatcher::applied(const std::vector<messaging::AppliedEntry>& outcomes)
{
    std::vector<std::string> news = queues_.index().takeNews();
    if (!open_)
        return {};
    for (const messaging::AppliedEntry& outcome : outcomes) {
        for (const messaging::RemovedMessage& message : outcome.removed) {
            guard_.removed(message.seq);
            queues_.ledger().forEachQueueOf(message.recipient, [&](const QueueHead& queue) {
                leases_.noteSettled(queue.name, message.seq);
            });
        }
        for (const JobChange& change : outcome.jobs) {
            for (const Job& job : change.jobs)
                leases_.note(change.queue, job);
            for (const Seq seq : change.settled)
                leases_.noteSettled(change.queue, seq);
            if (change.anew) {
                leases_.drop(change.queue);
                guard_.dropQueue(change.queue);
                known_.rounds.erase(change.queue);
                known_.dissolved.erase(change.queue);
                news.push_back(change.queue);
            }
        }
    }
    std::ranges::copy(std::exchange(known_.news, {}), std::back_inserter(news));
    for (std::string& name : news) {
        if (name.starts_with(messaging::endpointPrefix) && queues_.ledger().find(name) != nullptr)
            known_.endpoints.add(std::exchange(name, messaging::endpointPool), time_.stamp);
    }
    std::erase_if(news, [this](const std::string& name) { return !endsWait(name); });
    return news;
}

} // namespace dsmsg::queues

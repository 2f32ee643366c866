// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs with unique names. They are decided when their entry is applied, as duplicates are, so it does not
// matter whether a client, a worker or a schedule has sent them. Each queue of the recipient decides by
// itself, and a message is left out only if no queue needs it.
#include "core/messaging/Allowance.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

namespace {

/// The most jobs of one unique name that a new message is checked against. Only a revival makes more.
constexpr std::size_t namesakesMax = 100;

bool isSettledBy(std::span<const messaging::Order> operations, std::string_view queue, Seq seq)
{
    return std::ranges::any_of(operations, [&](const messaging::Order& operation) {
        const auto* change = std::get_if<JobChange>(&operation);
        return change != nullptr && change->queue == queue && std::ranges::count(change->settled, seq) > 0;
    });
}

Job givingWay(const Job& job, Seq successor, UnixTime now)
{
    return {.seq = job.seq,
            .state = JobState::Cancelled,
            .attempts = job.attempts,
            .take = successor.value,
            .at = now,
            .note = (successor > job.seq ? "it was replaced by seq " : "its unique name was that of seq ") +
                    std::to_string(successor.value)};
}

} // namespace

std::optional<Job> QueueState::liveJob(const QueueHead* queue, Seq seq) const
{
    Job job =
        (queue != nullptr ? ledger_.job(*queue, seq) : std::nullopt).value_or(Job{.seq = seq, .note = {}});
    if (job.state == JobState::Dead || (queue != nullptr && !ledger_.isOpen(*queue, seq, {})))
        return std::nullopt;
    return job;
}

QueueState::Namesakes QueueState::namesakesOf(const messaging::MessageView& message, std::string_view unique)
{
    Namesakes found;
    ledger_.forEachQueueOf(message.recipient,
                           [&](const QueueHead& queue) { found.queues.push_back(&queue); });
    if (found.queues.empty())
        found.queues.push_back(nullptr);
    const JobOptionTable::Name name = options_.nameOf(unique, message.recipient, message.idSpace);
    const Seq removed = found.queues.front() == nullptr ? ledger_.removedThrough(message.recipient) : Seq();
    for (auto named = options_.next(name); named && found.jobs.size() < namesakesMax;
         named = options_.next(name, named->seq)) {
        if (named->seq > removed && std::ranges::any_of(found.queues, [&](const QueueHead* queue) {
                return liveJob(queue, named->seq).has_value() || flowJobs_.flowThatKeepsName(named->seq);
            }))
            found.jobs.push_back(*named);
        else
            options_.unlist(name, named->seq);
    }
    return found;
}

/// The job that holds the unique name in this queue; 0: none. It must be running, or able to run before it
/// expires. A job that `operations` settle does not count, so a worker can send a successor with its result.
/// Likewise, a flow may give its own name to one of its jobs.
Seq QueueState::holderIn(const QueueHead* queue, const Namesakes& namesakes, std::size_t position,
                         std::span<const messaging::Order> operations) const
{
    for (const auto& [seq, expires] : namesakes.jobs) {
        if (const Seq flow = flowJobs_.flowThatKeepsName(seq);
            flow && flow != flowJobs_.flowJoinedBy(position, operations))
            return seq;
        const auto job = liveJob(queue, seq);
        if (job &&
            (job->state == JobState::Leased ? !job->stopping && !isSettledBy(operations, queue->name, seq)
                                            : std::max(stamp_, job->at) < expires))
            return seq;
    }
    return {};
}

Seq QueueState::holderOf(const JobOptionTable::Name& name, const std::string& queue, UnixTime now,
                         Seq ownFlow) const
{
    auto named = options_.next(name, ledger_.removedThrough(queue));
    for (std::size_t left = namesakesMax; named && left > 0;
         --left, named = options_.next(name, named->seq)) {
        if (ownFlow && (named->seq == ownFlow || flows_.flowOf(named->seq) == ownFlow))
            continue;
        const auto job = liveJob(ledger_.find(queue), named->seq);
        if (flowJobs_.flowThatKeepsName(named->seq) ||
            (job &&
             (job->state == JobState::Leased ? !job->stopping : std::max(now, job->at) < named->expires)))
            return named->seq;
    }
    return {};
}

std::optional<Job> QueueState::asReplaced(const Job& job, UnixTime now) const
{
    if (job.successor() > job.seq)
        return job;
    const JobOptionTable::Name name = options_.nameOf(job.seq);
    Seq later = job.seq;
    for (std::size_t left = name.empty() ? 0 : namesakesMax; left > 0; --left) {
        if (later = options_.nextEver(name, later); !later)
            break;
        if (options_.find(later).value_or(JobOptions()).replace)
            return givingWay(job, later, now);
    }
    return std::nullopt;
}

Seq QueueState::holderOfName(const messaging::MessageView& message, std::size_t position,
                             std::span<const messaging::Order> operations)
{
    const JobOptions options = jobOptionsIn(message);
    if (!options.yields())
        return {};
    const Namesakes namesakes = namesakesOf(message, options.unique);
    const auto isHeld = [&](const QueueHead* queue) {
        return bool(holderIn(queue, namesakes, position, operations));
    };
    return std::ranges::all_of(namesakes.queues, isHeld)
               ? holderIn(namesakes.queues.front(), namesakes, position, operations)
               : Seq();
}

JobChange QueueState::cancellation(std::string_view queue, const Job& job, Seq successor) const
{
    return {std::string(queue), {}, false, {}, {givingWay(job, successor, stamp_)}, {}};
}

std::vector<Job> QueueState::outdatedNamesakes(const QueueHead* queue, Seq seq, UnixTime now) const
{
    std::vector<Job> outdated;
    const JobOptionTable::Name name = options_.nameOf(seq);
    Seq holder = seq;
    for (std::size_t left = name.empty() ? 0 : 10 * namesakesMax; left > 0; --left) {
        if (seq = options_.nextEver(name, seq); !seq)
            break;
        if (!liveJob(queue, seq) || (queue != nullptr && ledger_.job(*queue, seq)))
            continue;
        const Seq loser =
            options_.find(seq).value_or(JobOptions()).replace ? std::exchange(holder, seq) : seq;
        outdated.push_back(givingWay({.seq = loser, .note = {}}, holder, now));
    }
    return outdated;
}

bool QueueState::takeName(const messaging::MessageView& message, Seq seq, std::size_t position,
                          std::span<const messaging::Order> operations, std::vector<JobChange>& cancelled)
{
    const JobOptions options = jobOptionsIn(message);
    const Namesakes namesakes = options.unique.empty() ? Namesakes() : namesakesOf(message, options.unique);
    options_.add(message, seq);
    hasFlowFields_ = hasFlowFields_ || options.hasFlowOptions();
    const std::size_t first = cancelled.size();
    for (const QueueHead* queue : namesakes.queues) {
        // A cancelled job needs a queue. A sender must not take the last free queues from the workers.
        if (queue != nullptr
                ? queue->number == 0
                : ledger_.find(message.recipient) != nullptr || ledger_.all().size() >= ownerlessRoom_)
            continue;
        const std::string_view name = queue != nullptr ? queue->name : message.recipient;
        if (const Seq holder = options.replace ? Seq() : holderIn(queue, namesakes, position, operations))
            cancelled.push_back(cancellation(name, {.seq = seq, .note = {}}, holder));
        for (const JobOptionTable::Named& named : namesakes.jobs) {
            if (const auto job = liveJob(queue, named.seq);
                options.replace && job && job->state == JobState::Waiting)
                cancelled.push_back(cancellation(name, *job, seq));
        }
    }
    for (const JobChange& change : std::span(cancelled).subspan(first))
        carryOut(change);
    return !options.after.empty();
}

std::vector<JobChange> QueueState::followNames(const JobChange& operation)
{
    std::vector<JobChange> cancelled;
    const QueueHead* queue = options_.wasUsed() ? ledger_.find(operation.queue) : nullptr;
    for (const Job& next : std::span(operation.jobs).first(queue != nullptr ? operation.jobs.size() : 0)) {
        const JobOptionTable::Name name = next.state == JobState::Waiting ? options_.nameOf(next.seq) : "";
        if (name.empty())
            continue;
        options_.list(next.seq); // it may be revived or run again
        const auto before = liveJob(queue, next.seq);
        auto later =
            before && before->state == JobState::Leased ? options_.next(name, next.seq) : std::nullopt;
        while (later &&
               !(liveJob(queue, later->seq) && options_.find(later->seq).value_or(JobOptions()).replace))
            later = options_.next(name, later->seq);
        if (later)
            cancelled.push_back(cancellation(operation.queue, next, later->seq));
    }
    return cancelled;
}

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/QueueState.h"

#include "core/queues/QueueTraits.h"

namespace dsmsg::queues {

QueueState::QueueState(messaging::Store& store, const QueueLimits& limits)
    : store_(store)
    , limits_(limits)
    , replicated_(store, messaging::sharedSpace, limits.pages)
    , local_(store, messaging::localSpace, limits.pages)
{
}

QueueState::~QueueState() = default;

bool isKeptFromWorkers(const messaging::Message& message, const QueueHead* queue)
{
    return message.idSpace == messaging::mqttIdSpace &&
           (queue == nullptr || !queue->rule.filter || traitsOf(queue->name).isPooled()) &&
           std::ranges::count(message.headers, messaging::mqttOnlyHeader,
                              &messaging::Headers::value_type::first) > 0;
}

bool isKeptFromWorkers(const messaging::MessageView& message, const QueueHead* queue)
{
    return message.idSpace == messaging::mqttIdSpace && message.encoded.contains(messaging::mqttOnlyHeader) &&
           isKeptFromWorkers(message.toMessage(), queue);
}

Result<void> QueueState::load(const std::vector<messaging::StatePart>& parts)
{
    if (auto loaded = ledger_.load(parts); !loaded)
        return loaded;
    if (auto loaded = schedules_.load(); !loaded)
        return loaded;
    if (auto loaded = index_.load(); !loaded)
        return loaded;
    options_.load();
    graph_.load();
    flows_.load();
    outputs_.load();
    groups_.load();
    owners_.load();
    hasLaterMark_ = std::ranges::count(parts, messaging::laterFieldsMark, &messaging::StatePart::key) > 0;
    hasMark12_ = std::ranges::count(parts, messaging::release12Mark, &messaging::StatePart::key) > 0;
    hasMark20_ = std::ranges::count(parts, messaging::release20Mark, &messaging::StatePart::key) > 0;
    if (hasLaterMark_)
        index_.keepExpiries();
    for (const auto& [name, head] : ledger_.all())
        track(name);
    return {};
}

void QueueState::beginCommand(const messaging::CommandRules& rules, UnixTime stamp,
                              const messaging::Access& access)
{
    rules_ = rules;
    if (!rules.keepsOwners || access.open())
        ownerlessRoom_ = messaging::queuesMax - messaging::queuesMax / 10;
    else
        ownerlessRoom_ = access.hasQueueLimits() ? 0 : owners_.limitOf(Possession::Queue) / 10;
    stamp_ = stamp;
    ledger_.beginCommand(rules);
    flows_.beginCommand(stamp);
    if (rules.keepsHistories)
        index_.keepExpiries();
}

std::uint64_t QueueState::otherRowBytes() const
{
    const auto of = [this](std::string_view lists) { return replicated_.bytesOfLists(lists); };
    return rowBytes() - (options_.wasUsed() ? of(JobOptionTable::lists) + of(JobGraph::lists) : 0) -
           of(JobHistories::lists);
}

TrackedQueue* QueueState::trackedByName(std::string_view recipient)
{
    TrackedQueue* queue = index_.find(recipient);
    const QueueHead* head = queue != nullptr ? ledger_.find(recipient) : nullptr;
    return head != nullptr && head->rule.filter ? nullptr : queue;
}

void QueueState::added(const messaging::MessageView& message, Seq seq)
{
    ledger_.forEachFiltered(message.recipient, [&](const QueueHead& head) {
        if (TrackedQueue& queue = track(head.name); queue.current)
            index_.add(queue, indexedJobOf(message, seq, message.priority, &head));
    });
    TrackedQueue* queue = trackedByName(message.recipient);
    if (queue != nullptr && queue->current)
        index_.add(*queue, indexedJobOf(message, seq, message.priority, nullptr));
    else if (queue == nullptr && rules_.pagesJobs && isMeantForQueue(message))
        tryToTrack(std::string(message.recipient));
}

void QueueState::removed(const messaging::RemovedMessage& message)
{
    ledger_.removed(message.recipient, message.seq);
    options_.removed(message.seq);
    graph_.removed(message.seq);
    flows_.removed(message.seq);
    ledger_.forEachFiltered(message.recipient,
                            [&](const QueueHead& head) { index_.erase(track(head.name), message.seq); });
    if (TrackedQueue* queue = trackedByName(message.recipient)) {
        index_.erase(*queue, message.seq);
        release(message.recipient);
    }
}

bool QueueState::carryOut(const messaging::SetQueue& operation)
{
    if (operation.dropsPosition) {
        if (ledger_.find(operation.queue) == nullptr) {
            ledger_.dropPosition(operation.queue);
            index_.drop(operation.queue);
        }
        return true;
    }
    if (const QueueHead* head = ledger_.find(operation.queue);
        head != nullptr && (!operation.rule || head->rule.allFilters() != operation.rule->allFilters())) {
        // What has come since its owner was purged may be the next owner's, and waits for a consumer.
        const Owner owner = owners_.ownerOf(Thing::queue(operation.queue));
        former_.addFiltersOf(*head, owner.isPurged ? owner.through : Seq(UINT64_MAX));
    }
    if (!operation.rule) {
        owners_.release(Thing::queue(operation.queue));
        for (const auto& [name, known] : schedules_.of(operation.queue))
            owners_.release(Thing::schedule(operation.queue, name));
        ledger_.forget(operation.queue);
        schedules_.forget(operation.queue);
        graph_.purged(operation.queue, Seq(UINT64_MAX));
        flows_.purged(operation.queue, Seq(UINT64_MAX));
        groups_.forget(operation.queue);
        index_.drop(operation.queue);
        return true;
    }
    QueueHead* head = ledger_.open(operation.queue, rules_.pagesJobs);
    if (head == nullptr)
        return false;
    if (head->rule.filter != operation.rule->filter || head->rule.filters != operation.rule->filters)
        index_.drop(operation.queue);
    ledger_.setRule(*head, *operation.rule);
    TrackedQueue& queue = track(operation.queue);
    index_.setDeadHold(queue, operation.rule->deadHold);
    queue.gates.reset();
    return true;
}

void QueueState::reopen(QueueHead& head, const messaging::Reopening& job)
{
    const messaging::Message& message = job.message;
    if (!ledger_.reopen(head, job.seq))
        return;
    if (rules_.followsReruns)
        graph_.reopened(head.name, job.seq);
    IndexedJob indexed = indexedJobOf(message, job.seq, message.priority.value_or(0), &head);
    indexed.bytes = job.bytes;
    if (const auto successor = graph_.successor(job.seq))
        indexed.follow(*successor);
    if (TrackedQueue& queue = track(head.name); queue.covers(job.seq))
        index_.add(queue, std::move(indexed));
}

bool QueueState::carryOut(const JobChange& operation)
{
    // The last subscriber of the queue has left since the leader decided.
    if (traitsOf(operation.queue).origin == QueueTraits::Origin::Subscription && rules_.indexesTopics &&
        ledger_.find(operation.queue) == nullptr)
        return false;
    QueueHead* head = ledger_.open(operation.queue, rules_.pagesJobs);
    if (head == nullptr)
        return false;
    for (const messaging::Reopening& job : operation.reopened)
        reopen(*head, job);
    voided_ = ledger_.change(*head, operation, stamp_);
    if (operation.anew)
        index_.drop(operation.queue);
    TrackedQueue& queue = track(operation.queue);
    index_.touch(queue);
    for (const std::vector<Seq>* seqs : {&operation.settled, &operation.dropped}) {
        for (const Seq seq : *seqs)
            index_.erase(queue, seq);
    }
    for (const Job& job : operation.jobs) {
        index_.change(queue, job);
        hasOutcomeFlags_ = hasOutcomeFlags_ || job.hasOutcomeFlags();
    }
    for (const Group& group : operation.groups) {
        groups_.set(operation.queue, group);
        if (queue.gates)
            queue.gates->open(group.key);
    }
    if (groups_.wasUsed())
        groups_.expire(stamp_);
    if (graph_.wasUsed())
        followInGraph(operation);
    if (flows_.wasUsed())
        flowJobs_.follow(operation);
    return true;
}

bool QueueState::carryOut(const SetSchedule& operation)
{
    if (operation.schedule) {
        if (ledger_.open(operation.queue, rules_.pagesJobs) == nullptr)
            return false;
        track(operation.queue);
    } else {
        owners_.release(Thing::schedule(operation.queue, operation.name));
    }
    schedules_.set(operation);
    return true;
}

void QueueState::carryOut(const OutputStep& operation)
{
    hasFlowFields_ = true;
    flowJobs_.carryOut(operation, stamp_);
}

void QueueState::endCommand(messaging::AppliedEntry& entry)
{
    if (flows_.hasNews()) {
        for (JobChange& change : flowJobs_.step(limits_.flowSteps, ownerlessRoom_, stamp_))
            carryOut(entry.jobs.emplace_back(std::move(change)));
    }
    if (graph_.wasUsed())
        tellSuccessors(entry.jobs);
    if (flows_.wasUsed()) {
        flowJobs_.retakeNames();
        entry.endedFlows = flows_.write();
    }
}

Result<void> QueueState::write()
{
    const bool hasLaterFields = options_.wasUsed() || (rules_.keepsHistories && ledger_.hasChanges());
    std::vector<messaging::StatePart> parts = ledger_.takeChanges();
    if (hasLaterFields && !std::exchange(hasLaterMark_, true))
        parts.push_back({std::string(messaging::laterFieldsMark), "1"});
    if ((options_.hasLabels() || hasOutcomeFlags_ || graph_.wasUsed() || groups_.wasUsed()) &&
        !std::exchange(hasMark12_, true))
        parts.push_back({std::string(messaging::release12Mark), "1"});
    flows_.write(); // a slice of a removal ends no command
    if ((ledger_.purges().wasUsed() || flows_.wasUsed() || hasFlowFields_) &&
        !std::exchange(hasMark20_, true)) {
        for (const messaging::ReleaseMark& mark : messaging::releaseMarks) {
            if (mark.release <= Release::V2_0)
                parts.push_back({std::string(mark.key), "1"});
        }
    }
    for (const messaging::StatePart& part : parts) {
        if (auto set = store_.setPart(part); !set)
            return set;
    }
    index_.putHeads();
    if (auto written = replicated_.write(); !written)
        return written;
    return local_.write();
}

void QueueState::committed()
{
    replicated_.committed();
    local_.committed();
}

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The work on the index that no entry of the log causes: reading the earlier messages of a queue, following
// the time, and erasing what was dropped. It goes in bounded steps, and may be lost in a crash.
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t messagesPerRead = 1000;
constexpr std::size_t bytesPerRead = std::size_t{1} << 20;
/// How many messages of Job records are read at once. They are few, because a record does not give the size.
constexpr std::size_t recordsPerRead = 32;
// What a read and large messages cost in the budget, counted in jobs.
constexpr std::size_t jobsPerRead = 32;
constexpr std::size_t bytesPerJob = 1024;

void spend(std::size_t& budget, const std::vector<messaging::StoredMessage>& read)
{
    std::size_t cost = jobsPerRead;
    for (const messaging::StoredMessage& stored : read)
        cost += 1 + stored.message.payload.size() / bytesPerJob;
    budget -= std::min(budget, cost);
}

} // namespace

TrackedQueue& QueueState::track(const std::string& queue)
{
    if (TrackedQueue* known = index_.find(queue))
        return *known;
    TrackedQueue& added = index_.track(queue);
    const QueueHead* head = ledger_.find(queue);
    index_.setDeadHold(added, head != nullptr && head->rule.deadHold);
    return added;
}

TrackedQueue* QueueState::tryToTrack(const std::string& queue)
{
    return index_.all().size() < ledger_.all().size() + messaging::queuesMax ? &track(queue)
                                                                             : index_.find(queue);
}

void QueueState::release(const std::string& queue)
{
    const TrackedQueue* tracked = index_.find(queue);
    if (tracked != nullptr && tracked->current && tracked->open() == 0 && ledger_.find(queue) == nullptr)
        index_.drop(queue);
}

void QueueState::index(TrackedQueue& queue, const messaging::StoredMessage& stored)
{
    const messaging::Message& message = stored.message;
    const QueueHead* head = ledger_.find(queue.name);
    if (head != nullptr && !ledger_.isOpen(*head, stored.seq, message.key))
        return;
    IndexedJob job = indexedJobOf(message, stored.seq, message.priority.value_or(0), head);
    if (const auto successor = graph_.successor(stored.seq))
        job.follow(*successor);
    if (const auto record = head != nullptr ? ledger_.job(*head, stored.seq) : std::nullopt)
        job.follow(*record);
    index_.add(queue, std::move(job));
}

/// Indexes the open jobs up to `through`. In that range only the messages with a Job record are open.
Result<void> QueueState::catchUpJobs(TrackedQueue& queue, const QueueHead& head, Seq through,
                                     messaging::MessageReader& reader, std::size_t& budget)
{
    while (budget > 0 && queue.indexed < through) {
        std::vector<Seq> seqs;
        Seq reached = queue.indexed;
        while (reached < through && seqs.size() < std::min(budget, recordsPerRead)) {
            const auto job = ledger_.jobAfter(head, reached);
            reached = job ? std::min(job->seq, through) : through;
            if (job && job->seq == reached)
                seqs.push_back(reached);
        }
        const auto messages = reader.bySeqs(seqs);
        if (!messages)
            return messages.error();
        for (const messaging::StoredMessage& stored : *messages)
            index(queue, stored);
        index_.indexedThrough(queue, reached, false);
        spend(budget, *messages);
    }
    return {};
}

Result<void> QueueState::catchUp(TrackedQueue& queue, messaging::MessageReader& reader, std::size_t& budget)
{
    if (const QueueHead* head = ledger_.find(queue.name); head != nullptr && queue.indexed < head->through) {
        Seq through = head->through;
        if (const LegacyQueue* legacy = ledger_.withLines(*head)) {
            for (const auto& [key, from] : legacy->lines)
                through = std::min(through, from.previous());
        }
        if (auto read = catchUpJobs(queue, *head, through, reader, budget); !read)
            return read;
    }
    if (const Seq removed = ledger_.removedThrough(queue.name); queue.indexed < removed)
        index_.indexedThrough(queue, removed, false);
    messaging::PageQuery query;
    query.bytesMax = bytesPerRead;
    if (const QueueHead* head = ledger_.find(queue.name); head != nullptr && head->rule.filter)
        query.filters = head->rule.allFilters();
    else
        query.recipient = queue.name;
    while (budget > 0 && !queue.current) {
        query.after = queue.indexed;
        query.limit = static_cast<std::uint32_t>(std::min(budget, messagesPerRead));
        const auto page = reader.page(query);
        if (!page)
            return page.error();
        for (const messaging::StoredMessage& stored : page->messages)
            index(queue, stored);
        index_.indexedThrough(queue, std::max(queue.indexed, page->scannedThrough), !page->more);
        spend(budget, page->messages);
    }
    return {};
}

Result<void> QueueState::advance(TrackedQueue& queue, messaging::MessageReader& reader, UnixTime now,
                                 std::size_t& budget)
{
    index_.advance(queue, now, budget);
    if (queue.current || budget == 0)
        return health();
    if (auto read = catchUp(queue, reader, budget); !read)
        return read;
    index_.refresh(queue);
    return health();
}

Result<bool> QueueState::upkeep(messaging::MessageReader& reader, UnixTime now, std::size_t budget)
{
    for (TrackedQueue* queue = index_.needingWork(now); queue != nullptr && budget > 0;
         queue = index_.needingWork(now)) {
        if (auto advanced = advance(*queue, reader, std::max(now, queue->now), budget); !advanced)
            return advanced.error();
        release(std::string(queue->name));
    }
    replicated_.tidy(budget);
    local_.tidy(budget);
    replicated_.measure(budget);
    local_.measure(budget);
    if (auto written = writeIfOverdue(); !written)
        return written.error();
    return budget == 0;
}

Result<void> QueueState::writeIfOverdue()
{
    if (!health() || holdsWrites_ || !isOverdue())
        return health();
    Result<void> done = store_.begin();
    if (done)
        done = write();
    if (done)
        done = store_.commit(store_.applied());
    if (done)
        committed();
    else
        store_.rollback();
    // On a full disk the changes stay in memory.
    return done || done.error().kind == Error::Kind::DiskFull ? Result<void>() : done;
}

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists the jobs of a queue, a page at a time.
#include <algorithm>

#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/JobSearch.h"
#include "core/queues/dispatch/QueueInspector.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t shownBytesMax = std::size_t{4} << 20; // of one page; the first job always fits

bool isSearch(const ShowJobs& request)
{
    return request.labels.areGiven() || request.status == JobStatus::Failed;
}

} // namespace

messaging::StoredMessage withOnly(Seq seq)
{
    messaging::StoredMessage bare{};
    bare.seq = seq;
    bare.message.msgId = "-";
    return bare;
}

std::size_t QueueInspector::addToPage(JobPage& page, JobReport job, messaging::StoredMessage stored,
                                      const ShowJobs& request) const
{
    addHistory(request.queue, stored.seq, job);
    if (request.brief)
        job.history = {};
    std::size_t bytes = messaging::carriedBytes(stored.message) + job.job.note.size() +
                        job.history.progress.size() + job.history.result.size();
    for (const Attempt& attempt : job.history.attempts)
        bytes += sizeof attempt + attempt.worker.size() + attempt.reason.size() + attempt.answer.body.size();
    job.message = std::make_shared<const messaging::StoredMessage>(std::move(stored));
    page.jobs.push_back(std::move(job));
    return bytes;
}

Result<JobPage> QueueInspector::page(const TrackedQueue& queue, const ShowJobs& request)
{
    JobPage page;
    JobIndex::Place place = request.after;
    std::size_t bytes = 0;
    std::optional<JobSearch> search;
    if (isSearch(request))
        search.emplace(queues_, queue, request.labels,
                       request.hasAnyStatus ? StatusSet().set() : messaging::setOf({request.status}));
    for (std::size_t looked = 0;; ++looked) {
        const JobIndex::Place before = place;
        const auto seq = search ? search->next(Seq(messaging::lastNumberIn(place)), request.backwards)
                         : request.backwards ? queues_.index().previous(queue, request.status, place)
                                             : queues_.index().next(queue, request.status, place);
        if (!seq)
            return page;
        if (page.jobs.size() == request.limit || bytes >= shownBytesMax ||
            looked == std::max(request.limit, queues_.limits().slice)) {
            page.next = before;
            return page;
        }
        if (search)
            place = JobIndex::placeOf(*seq);
        if (search && !search->selected(*seq))
            continue;
        JobReport job = report(queue, *seq);
        const std::string_view reason = job.status != JobStatus::Leased ? job.job.note : std::string_view();
        if (!reason.contains(request.reason) || request.retrying == !awaitsRetry(job.status, job.job))
            continue;
        auto message = request.brief ? std::vector{withOnly(*seq)} : reader_.bySeqs({&*seq, 1});
        if (!message)
            return message.error();
        if (message->empty())
            continue;
        bytes += addToPage(page, std::move(job), std::move(message->front()), request);
    }
}

/// No index has all settled jobs. The ledger says where the next one may be, and the queue's messages are
/// read from there.
Result<JobPage> QueueInspector::settledPage(const TrackedQueue& queue, const ShowJobs& request)
{
    constexpr std::size_t readMin = 250;
    constexpr std::size_t readAfterJump = 16; // the next such job may be as far away again
    // What a read and large messages cost in the budget, counted in jobs.
    constexpr std::size_t jobsPerRead = 32;
    constexpr std::size_t bytesPerJob = 1024;
    const JobLedger& ledger = queues_.ledger();
    const QueueHead* head = ledger.find(queue.name);
    JobPage page;
    if (head == nullptr)
        return page;
    messaging::PageQuery query = head->messages();
    query.bytesMax = shownBytesMax;
    Seq place(messaging::lastNumberIn(request.after));
    place = !request.backwards ? std::max(place, head->beganAfter)
            : place            ? std::min(place, head->reach.next())
                               : head->reach.next();
    const auto isOutside = [&](Seq seq) { return seq <= head->beganAfter || seq > head->reach; };
    std::size_t bytes = 0;
    for (std::size_t budget = queues_.limits().slice / 4 + 1;
         budget > 0 && page.jobs.size() < request.limit;) {
        const Seq next = request.status == JobStatus::Purged
                             ? (request.backwards ? place.previous() : place.next())
                         : request.status == JobStatus::Done
                             ? ledger.nextMaybeDone(*head, place, request.backwards)
                             : ledger.nextMaybeCancelled(*head, place, request.backwards, budget);
        if (isOutside(next))
            return page;
        const Seq beside = request.backwards ? next.next() : next.previous();
        (request.backwards ? query.before : query.after) = beside;
        query.limit =
            static_cast<std::uint32_t>(beside == place ? std::max(request.limit, readMin) : readAfterJump);
        auto read = reader_.page(query);
        if (!read)
            return read.error();
        // A short read has reached a bound of its own.
        budget -= read->messages.size() < query.limit ? budget : std::min(budget, jobsPerRead);
        for (messaging::StoredMessage& stored : read->messages) {
            if (isOutside(stored.seq))
                return page;
            budget -= std::min(budget, 1 + messaging::carriedBytes(stored.message) / bytesPerJob);
            JobReport job = report(queue, stored.seq);
            if (job.status != request.status || !job.job.note.contains(request.reason))
                continue;
            if (page.jobs.size() == request.limit || bytes >= shownBytesMax) {
                page.next = JobIndex::placeOf(page.jobs.back().message->seq);
                return page;
            }
            bytes += addToPage(page, std::move(job), request.brief ? withOnly(stored.seq) : std::move(stored),
                               request);
        }
        if (!read->more)
            return page;
        place = read->scannedThrough;
    }
    page.next = JobIndex::placeOf(place);
    return page;
}

/// A page of the queue's last attempts. Those of removed messages are missing: their histories are gone.
Result<JobPage> QueueInspector::attemptPage(const TrackedQueue& queue, const ShowJobs& request)
{
    constexpr std::size_t readBytesMax = std::size_t{16} << 20;
    JobPage page;
    const QueueHead* head = queues_.ledger().find(queue.name);
    if (head == nullptr)
        return page;
    std::size_t bytes = 0;
    std::uint64_t number = request.after.empty() ? head->health.attempts : messaging::numberIn(request.after);
    for (; const auto listed = queues_.ledger().listedAttempt(*head, number); --number) {
        JobReport job = report(queue, listed->first);
        job.history = queues_.ledger().histories().find(queue.name, listed->first);
        std::erase_if(job.history.attempts, [&, ended = listed->second](const Attempt& attempt) {
            return attempt.ended != ended || (request.attempts == ShowJobs::Attempts::Failed &&
                                              attempt.outcome == messaging::outcomes::done);
        });
        if (job.history.attempts.empty())
            continue;
        if (page.jobs.size() == request.limit || bytes >= readBytesMax) {
            page.next = JobIndex::placeOf(Seq(number));
            break;
        }
        auto found = reader_.bySeq(listed->first);
        if (!found)
            return found.error();
        if (std::optional<messaging::StoredMessage>& stored = *found;
            stored && (!request.principal || stored->message.recipient == queue.name ||
                       request.principal->mayRead(stored->message.recipient))) {
            bytes += std::exchange(stored->message.payload, "null").size();
            stored->message.headers.clear();
            job.message = std::make_shared<const messaging::StoredMessage>(std::move(*stored));
            page.jobs.push_back(std::move(job));
        }
    }
    return page;
}

Result<QueueInspector::Shown<ShowJobs>> QueueInspector::answer(const ShowJobs& request)
{
    if (auto why = filterDenial(queues_, request.queue, request.principal))
        return Shown<ShowJobs>{std::move(*why)};
    return withQueue<ShowJobs>(request.queue, [&](const TrackedQueue& queue) -> Result<Shown<ShowJobs>> {
        if (!queue.isExact())
            return Shown<ShowJobs>{stillReading(), false};
        auto jobs = request.attempts != ShowJobs::Attempts::None ? attemptPage(queue, request)
                    : request.status < JobStatus::Cancelled || isSearch(request)
                        ? page(queue, request)
                        : settledPage(queue, request);
        if (!jobs)
            return jobs.error();
        return Shown<ShowJobs>{std::move(*jobs)};
    });
}

} // namespace dsmsg::queues

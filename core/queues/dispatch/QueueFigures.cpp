// SPDX-License-Identifier: GPL-3.0-or-later
//
// Answers which names the jobs of queues have, and which workers they have.
#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/GroupLimits.h"
#include "core/queues/dispatch/QueueInspector.h"
#include "core/queues/dispatch/kinds/Listing.h"

namespace dsmsg::queues {

void QueueInspector::addNames(std::span<QueueSummary> queues, const ShowQueues& request)
{
    if (request.names == 0)
        return;
    const JobTallies& tallies = queues_.ledger().tallies();
    // A name has open jobs, a tally, or both.
    const auto nameAfter = [&](const std::string& queue, const std::string& after) {
        std::string open = queues_.index().nameAfter(queues_.track(queue), after);
        std::string tallied = tallies.nameAfter(queue, after);
        return open.empty() || tallied.empty() ? open + tallied : std::min(open, tallied);
    };
    std::size_t withNames = 0;
    for (QueueSummary& queue : queues) {
        queue.tally = tallies.find(queue.queue, {});
        queue.hasMoreNames = !nameAfter(queue.queue, request.namesAfter).empty();
        withNames += queue.hasMoreNames ? 1U : 0U;
    }
    const std::size_t portion = std::max<std::size_t>(request.names / std::max<std::size_t>(withNames, 1), 1);
    for (QueueSummary& queue : queues) {
        std::string name = queue.hasMoreNames ? nameAfter(queue.queue, request.namesAfter) : "";
        for (; !name.empty() && queue.names.size() < portion; name = nameAfter(queue.queue, name))
            queue.names.push_back({name, queues_.index().countsOfName(queues_.track(queue.queue), name),
                                   tallies.find(queue.queue, name)});
        queue.hasMoreNames = !name.empty();
    }
}

bool QueueInspector::addWorkers(const std::string& queue, std::vector<WorkerSummary>& workers)
{
    std::map<std::string, WorkerSummary> found;
    if (const auto visits = attendance_.all().find(queue); visits != attendance_.all().end()) {
        for (const auto& [worker, asked] : visits->second.asked) {
            if (const Duration ago = time_.now - asked; ago <= Attendance::workerTime)
                found[worker].asked = time_.stamp - ago;
        }
    }
    const QueueHead* head = queues_.ledger().find(queue);
    const TrackedQueue* tracked = head != nullptr ? queues_.index().find(queue) : nullptr;
    std::uint64_t unseen = tracked != nullptr ? tracked->count(JobStatus::Leased) : 0;
    for (JobIndex::Place place; unseen > 0 && budget_ > 0; --unseen, --budget_) {
        const auto seq = queues_.index().next(*tracked, JobStatus::Leased, place);
        const auto job = seq ? queues_.ledger().job(*head, *seq) : std::nullopt;
        if (!job)
            continue;
        WorkerSummary& worker = found[job->note];
        if (++worker.leased <= WorkerSummary::jobsMax)
            worker.jobs.push_back({job->seq, queues_.options().jobNameOf(job->seq), job->at});
    }
    for (auto& [name, worker] : found) {
        worker.worker = name;
        worker.queue = queue;
        workers.push_back(std::move(worker));
    }
    return unseen == 0;
}

QueueReport QueueInspector::groups(const ShowQueues& request) const
{
    QueueReport report;
    const std::string queue = request.queue.value_or("");
    auto group = queues_.groups().exceptionAfter(queue, request.groupsAfter.value_or(""));
    for (; group && report.groups.size() < request.limit;
         group = queues_.groups().exceptionAfter(queue, group->key))
        report.groups.push_back(*group);
    report.more = group.has_value();
    return report;
}

GroupUse QueueInspector::useOf(TrackedQueue& queue, const std::string& group)
{
    const QueueHead* head = queues_.ledger().find(queue.name);
    if (head == nullptr)
        return {};
    const std::string key = shortName(group);
    const std::uint64_t leased = queues_.index().gatesOf(queue).leased(key);
    const GroupLimit limit = limitOf(queues_.groups().find(queue.name, key), head->rule, leased, time_.stamp);
    return {leased, std::string(limit.name),
            limit.until != UnixTime::max() ? std::optional(limit.until) : std::nullopt};
}

QueueReport QueueInspector::oneGroup(TrackedQueue& queue, const std::string& name)
{
    QueueReport report;
    report.groups.push_back(queues_.groups().find(queue.name, shortName(name)));
    report.groups.back().name = name;
    report.groupUse = useOf(queue, name);
    return report;
}

QueueReport QueueInspector::workers(const ShowQueues& request)
{
    QueueReport report{{}, 0, 0, false, time_.stamp, machine_.applied().index};
    report.ownOnly = request.principal && !request.principal->administers();
    budget_ *= 4; // it reads no messages
    const auto add = [&](const std::string& queue) {
        if (report.workers.size() <= request.limit && isAskedFor(request, queue) &&
            !isHiddenOrphan(queues_, queue, request.principal))
            report.more = !addWorkers(queue, report.workers) || report.more;
    };
    for (const auto& [queue, visits] : attendance_.all()) {
        if (isPool(queue) && !report.ownOnly)
            add(queue);
    }
    for (const auto& [queue, head] : queues_.ledger().all()) {
        if (!request.principal || mayFollowJobs(*request.principal, head))
            add(queue);
    }
    report.more = report.more || report.workers.size() > request.limit;
    report.workers.resize(std::min(report.workers.size(), request.limit));
    return report;
}

} // namespace dsmsg::queues

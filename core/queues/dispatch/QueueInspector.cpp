// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/QueueInspector.h"

#include <algorithm>

#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/kinds/Listing.h"

namespace dsmsg::queues {

namespace {

/// The sort key of a queue in a list, the lowest first. Queues of equal rank keep the order of their names.
std::pair<std::int64_t, std::int64_t> rankOf(const TrackedQueue& queue, ShowQueues::Sort sort)
{
    const auto most = [&](JobStatus status) { return -static_cast<std::int64_t>(queue.count(status)); };
    switch (sort) {
    case ShowQueues::Sort::Worst:
        return {queue.oldestDue.value_or(UnixTime::max()).time_since_epoch().count(), most(JobStatus::Dead)};
    case ShowQueues::Sort::Ready:
        return {most(JobStatus::Ready), 0};
    case ShowQueues::Sort::Dead:
        return {most(JobStatus::Dead), 0};
    case ShowQueues::Sort::Name:
        break;
    }
    return {};
}

/// Whether the streak is a concern. A job that has failed may never come again, so time ends it, too.
bool isRecent(const FailureStreak& streak, UnixTime now)
{
    return streak.jobs > 0 && std::chrono::abs(now - streak.last) < std::chrono::hours(1);
}

bool isBusy(const TrackedQueue& queue, const QueueHead* head, UnixTime now)
{
    const auto has = [&](JobStatus status) { return queue.count(status) > 0; };
    return has(JobStatus::Ready) || has(JobStatus::Leased) || has(JobStatus::Delayed) ||
           has(JobStatus::Dead) || has(JobStatus::Blocked) ||
           (head != nullptr &&
            (!head->rule.disabled.empty() || (head->rule.paused && head->totals.expired > 0) ||
             isRecent(head->failing, now)));
}

void addTo(QueueReport& report, const TrackedQueue& queue, const QueueHead* head)
{
    ++report.matching;
    report.dead += queue.count(JobStatus::Dead);
    report.withDead += queue.count(JobStatus::Dead) > 0 ? 1U : 0U;
    report.ready += queue.count(JobStatus::Ready);
    report.delayed += queue.count(JobStatus::Delayed);
    report.blocked += queue.count(JobStatus::Blocked);
    report.leased += queue.count(JobStatus::Leased);
    report.done += head != nullptr ? head->totals.done : 0;
}

} // namespace

Error stillReading()
{
    return {Error::Kind::Busy, "the leader is still reading this queue; try again"};
}

UnixTime QueueInspector::expiryOf(const std::string& queue, const Job& job) const
{
    return time_.stamp + leases_.left(queue, job, time_.now);
}

Duration QueueInspector::idle(const TrackedQueue& queue) const
{
    if (queue.count(JobStatus::Leased) > 0)
        return Duration::zero();
    const std::string_view pool = traitsOf(queue.name).pool;
    return attendance_.idle(pool.empty() ? queue.name : std::string(pool), time_.now);
}

/// Whether the queue has ready jobs, is not paused, and has had no worker for `least`. An election resets the
/// idle time, so if no worker has found the new leader within seconds, the oldest job's age counts instead.
bool QueueInspector::lacksWorkers(const TrackedQueue& queue, Duration least) const
{
    constexpr std::chrono::seconds findingTime(10);
    const Duration sinceElection = attendance_.idle({}, time_.now); // no queue has an empty name
    const Duration idleFor = idle(queue);
    const bool wasLeft = idleFor == sinceElection && idleFor >= findingTime && queue.oldestDue &&
                         time_.stamp - *queue.oldestDue >= least;
    const QueueHead* head = queues_.ledger().find(queue.name);
    return queue.count(JobStatus::Ready) > 0 && (head == nullptr || !head->rule.paused) &&
           (idleFor >= least || wasLeft);
}

Result<QueueSummary> QueueInspector::summary(const TrackedQueue& queue, std::size_t detail)
{
    QueueSummary summary;
    summary.queue = queue.name;
    summary.counted = queue.isExact();
    summary.ready = queue.count(JobStatus::Ready);
    summary.leased = queue.count(JobStatus::Leased);
    summary.delayed = queue.count(JobStatus::Delayed);
    summary.dead = queue.count(JobStatus::Dead);
    summary.blocked = queue.count(JobStatus::Blocked);
    summary.awaiting = queue.awaiting;
    summary.held = queue.held;
    if (queue.oldestDue)
        summary.oldestAge = std::max(time_.stamp - *queue.oldestDue, Duration::zero());
    summary.idle = idle(queue);
    summary.withheld = attendance_.withheld(queue.name, time_.now);
    const QueueHead* head = queues_.ledger().find(queue.name);
    summary.exists = head != nullptr;
    if (head != nullptr) {
        summary.rule = head->rule;
        summary.totals = head->totals;
        summary.health = head->health;
        if (isRecent(head->failing, time_.stamp))
            summary.failing = head->failing;
    }
    for (JobIndex::Place place; summary.leases.size() < detail;) {
        const auto seq = queues_.index().next(queue, JobStatus::Leased, place);
        if (!seq)
            break;
        const Job job = report(queue, *seq).job;
        summary.leases.push_back({job, expiryOf(queue.name, job)});
    }
    for (const auto& busy : queues_.index().busyKeys(queue, detail)) {
        const auto first = reader_.bySeqs({&busy.first, 1});
        if (!first)
            return first.error();
        summary.keys.push_back({busy.blocked, busy.first, first->empty() ? "" : first->front().message.key});
    }
    return summary;
}

std::uint64_t QueueInspector::failedAttempts(const TrackedQueue& queue) const
{
    constexpr int jobsMax = 5;
    std::uint64_t attempts = 0;
    JobIndex::Place place;
    for (int left = jobsMax; left > 0; --left) {
        const auto seq = queues_.index().next(queue, JobStatus::Delayed, place);
        if (!seq)
            break;
        attempts += report(queue, *seq).job.attempts;
    }
    return attempts;
}

Result<QueueInspector::Shown<ShowQueues>> QueueInspector::answer(const ShowQueues& request)
{
    if (request.listsWorkers)
        return Shown<ShowQueues>{workers(request)};
    if (!request.queue)
        return list(request);
    if (isPool(*request.queue))
        return Shown<ShowQueues>{sumOfPool(*request.queue)};
    const auto denial = filterDenial(queues_, *request.queue, request.principal);
    if (denial && (denial->kind == Error::Kind::NotFound || request.names > 0 || request.groupsAfter))
        return Shown<ShowQueues>{*denial};
    if (request.groupsAfter && request.group.empty())
        return Shown<ShowQueues>{groups(request)};
    const bool shows = !denial; // its details name the keys of messages
    return withQueue<ShowQueues>(*request.queue, [&](TrackedQueue& queue) -> Result<Shown<ShowQueues>> {
        if (request.groupsAfter)
            return Shown<ShowQueues>{oneGroup(queue, request.group), queue.isExact()};
        auto one = summary(queue, shows ? request.detail : 0);
        if (!one)
            return one.error();
        one->exists = one->exists || std::ranges::any_of(machine_.access()->hooks(), [&](const auto& hook) {
                          return hook.second->grants.front().names == queue.name;
                      });
        addNames({&*one, 1}, request);
        return Shown<ShowQueues>{
            QueueReport{{*one}, 1, one->dead, false, time_.stamp, machine_.applied().index}, one->counted};
    });
}

QueueReport QueueInspector::sumOfPool(const std::string& pool)
{
    QueueReport report{{}, 0, 0, false, time_.stamp, machine_.applied().index};
    for (const auto& [name, head] : queues_.ledger().all()) {
        if (head.traits().pool == pool && !head.rule.paused)
            addTo(report, queues_.track(name), &head);
    }
    QueueSummary& sum = report.queues.emplace_back();
    sum.queue = pool;
    sum.ready = report.ready;
    sum.leased = report.leased;
    sum.delayed = report.delayed;
    sum.dead = report.dead;
    sum.blocked = report.blocked;
    sum.totals.done = report.done;
    sum.idle = attendance_.idle(sum.queue, time_.now);
    return report;
}

/// The queue of a hook is listed before its first worker, unless an inbox or another queue takes
/// the events. It is not put into the ledger, because retention would then keep the events of a hook that
/// only streams read.
Result<std::vector<const std::string*>> QueueInspector::listed(const ShowQueues& request)
{
    std::vector<const std::string*> names;
    for (const auto& [name, head] : queues_.ledger().all()) {
        if (isAskedFor(request, name) && !isHiddenOrphan(queues_, name, request.principal))
            names.push_back(&name);
    }
    for (const auto& [hook, token] : machine_.access()->hooks()) {
        const std::string& name = token->grants.front().names;
        const auto place =
            std::ranges::partition_point(names, [&](const std::string* other) { return *other < name; });
        bool isLeftOut = !isAskedFor(request, name) ||
                         traitsOf(name).origin == QueueTraits::Origin::Request ||
                         name == messaging::everybody || (place != names.end() && **place == name);
        queues_.ledger().forEachFiltered(name, [&](const QueueHead&) { isLeftOut = true; });
        if (isLeftOut)
            continue;
        const auto cursor = store_.findCursor(name);
        if (!cursor)
            return cursor.error();
        if (!*cursor)
            names.insert(place, &name);
    }
    return names;
}

Result<QueueInspector::Shown<ShowQueues>> QueueInspector::list(const ShowQueues& request)
{
    QueueReport report{{}, 0, 0, false, time_.stamp, machine_.applied().index};
    report.ownOnly = request.principal && !request.principal->mayList({});
    bool exact = true;
    std::vector<const TrackedQueue*> found;
    const auto names = listed(request);
    if (!names)
        return names.error();
    for (const std::string* name : *names) {
        TrackedQueue& queue = queues_.track(*name);
        if (auto advanced = queues_.advance(queue, reader_, time_.stamp, budget_); !advanced)
            return advanced.error();
        exact = exact && queue.isExact();
        const QueueHead* head = queues_.ledger().find(*name);
        if ((request.idle && !lacksWorkers(queue, *request.idle)) ||
            (request.onlyBusy && !isBusy(queue, head, time_.stamp) &&
             queues_.schedules().late(*name, time_.stamp) == 0 &&
             attendance_.withheld(*name, time_.now) == 0))
            continue;
        addTo(report, queue, head);
        if (request.after.empty() || *name > request.after)
            found.push_back(&queue);
    }
    std::ranges::stable_sort(found, {},
                             [&](const TrackedQueue* queue) { return rankOf(*queue, request.sort); });
    putFailingFirst(request, found, queues_.ledger());
    std::size_t next = request.offset;
    for (; next < found.size() && report.queues.size() < request.limit; ++next) {
        auto one = summary(*found[next], request.detail);
        if (!one)
            return one.error();
        if (request.onlyBusy && !traitsOf(one->queue, one->rule).listsAttempts)
            one->failedAttempts = failedAttempts(*found[next]);
        if (request.onlyBusy)
            one->lateSchedules = queues_.schedules().late(one->queue, time_.stamp);
        report.queues.push_back(std::move(*one));
    }
    report.more = next < found.size();
    addNames(report.queues, request);
    if (auto written = queues_.writeIfOverdue(); !written)
        return written.error();
    return Shown<ShowQueues>{std::move(report), exact};
}

Result<QueueInspector::Shown<ShowSchedules>> QueueInspector::answer(const ShowSchedules& request)
{
    Schedules all;
    for (const auto& [name, known] : queues_.schedules().of(request.queue))
        all.schedules.push_back({request.queue, name, queues_.schedules().find(request.queue, name)});
    return Shown<ShowSchedules>{std::move(all)};
}

Result<QueueInspector::Shown<ShowFlow>> QueueInspector::answer(const ShowFlow& request) const
{
    auto found = flows(time_).find(request.job, request.principal);
    if (!found)
        return found.error();
    if (!*found)
        return Shown<ShowFlow>{noSuchFlow()};
    return Shown<ShowFlow>{flows(time_).reportOn(std::move(**found), request.principal, true)};
}

Result<QueueInspector::Shown<ShowFlows>> QueueInspector::answer(const ShowFlows& request) const
{
    return Shown<ShowFlows>{flows(time_).list(request, budget_)};
}

} // namespace dsmsg::queues

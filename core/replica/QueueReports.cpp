// SPDX-License-Identifier: GPL-3.0-or-later
//
// The dispatcher's reports: summaries of queues, and their dead messages.
#include <algorithm>

#include "core/replica/QueueDispatcher.h"

namespace dsmsg::replica {

using messaging::Job;
using messaging::JobState;

namespace {
constexpr std::size_t shownBytesMax = 4u << 20; // of the payloads of one page; one message always goes
} // namespace

QueueSummary QueueDispatcher::countJobs(const std::string& name, const messaging::Queue* queue,
                                        std::size_t detail, std::optional<Seq>& oldest) const
{
    QueueSummary summary;
    summary.queue = name;
    summary.rule = ruleOf(name);
    if (queue == nullptr)
        return summary;
    summary.seen = queue->through;
    for (const auto& [seq, job] : queue->jobs) {
        if (job.state == JobState::Dead) {
            ++summary.dead;
            continue;
        }
        oldest = std::min(oldest.value_or(seq), seq);
        if (job.state == JobState::Waiting) {
            ++(job.at > time_.stamp ? summary.delayed : summary.ready);
            continue;
        }
        ++summary.leased;
        if (summary.leases.size() < detail)
            summary.leases.push_back(job);
    }
    return summary;
}

/// A queue without workers is not read for this: the front counts its waiting messages.
Result<QueueSummary> QueueDispatcher::summary(const std::string& name, const messaging::Queue* queue,
                                              std::size_t detail)
{
    std::optional<Seq> oldest;
    QueueSummary summary = countJobs(name, queue, detail, oldest);
    if (open_ && (detail > 0 || views_.contains(name))) {
        QueueView& view = this->view(name);
        if (const auto looked = view.look(reader_, 1, time_.stamp); !looked)
            return looked.error();
        summary.seen = view.seen();
        summary.ready = view.ready().size();
        summary.delayed = view.delayed();
        summary.blocked = view.blocked();
        if (!view.ready().empty())
            oldest = std::min(oldest.value_or(view.ready().begin()->first), view.ready().begin()->first);
        view.eachLine([&](Seq head, std::size_t waiting) {
            if (detail > 0)
                summary.keys.push_back({waiting, head});
        });
        const std::size_t shown = std::min(detail, summary.keys.size());
        std::ranges::partial_sort(summary.keys, summary.keys.begin() + static_cast<std::ptrdiff_t>(shown),
                                  std::ranges::greater(), &BusyKey::waiting);
        summary.keys.resize(shown);
    }
    if (oldest) {
        const auto message = read(*oldest);
        if (!message)
            return message.error();
        if (*message)
            summary.oldestAge = std::max(time_.stamp - (*message)->message.receiveTs, Duration::zero());
    }
    return summary;
}

Result<QueueReport> QueueDispatcher::show(const ShowQueues& request, const Time& time)
{
    time_ = time;
    QueueReport report;
    const auto add = [&](const std::string& name, const messaging::Queue* queue) -> Result<void> {
        auto one = summary(name, queue, request.detail);
        if (!one)
            return one.error();
        report.queues.push_back(std::move(*one));
        return {};
    };
    if (request.queue) {
        const auto added = add(*request.queue, appliedQueue(*request.queue));
        return added ? Result<QueueReport>(std::move(report)) : added.error();
    }
    const auto& all = machine_.queues().all();
    for (auto next = all.upper_bound(request.after); next != all.end(); ++next) {
        if (report.queues.size() == request.limit)
            break;
        if (const auto added = add(next->first, &next->second); !added)
            return added.error();
    }
    return report;
}

Result<DeadMessages> QueueDispatcher::show(const ShowDead& request, const Time&)
{
    DeadMessages dead;
    const messaging::Queue* queue = appliedQueue(request.queue);
    if (queue == nullptr)
        return dead;
    std::size_t bytes = 0;
    for (auto job = queue->jobs.upper_bound(request.after); job != queue->jobs.end(); ++job) {
        if (job->second.state != JobState::Dead)
            continue;
        if (dead.messages.size() == request.limit || bytes >= shownBytesMax) {
            dead.more = true;
            break;
        }
        auto message = read(job->first);
        if (!message)
            return message.error();
        bytes += *message ? messaging::carriedBytes((*message)->message) : 0;
        if (*message)
            dead.messages.push_back({std::move(*message), job->second});
    }
    return dead;
}

} // namespace dsmsg::replica

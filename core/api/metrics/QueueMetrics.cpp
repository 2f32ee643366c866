// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/metrics/QueueMetrics.h"

#include "core/api/json/QueueJson.h"

namespace dsmsg::api {

namespace {

using Queue = queues::QueueSummary;

void writeNames(PrometheusText& text, const queues::QueueReport& report)
{
    text.family(PrometheusText::Type::Gauge, "dsmsg_named_jobs",
                "Leader: open jobs by name and state, for 1000 names, which the queues share evenly.");
    for (const Queue& queue : report.queues) {
        for (const queues::NameSummary& one : queue.names) {
            for (std::size_t status = 0; status < one.open.size(); ++status)
                text.sample(one.open[status],
                            {{"queue", queue.queue}, {"name", one.name}, {"state", statusNames[status]}});
        }
    }
}

} // namespace

void writeQueues(PrometheusText& text, const queues::QueueReport& report)
{
    using Type = PrometheusText::Type;
    text.gauge("dsmsg_queues", "Leader: queues that have had a take or settings.", report.matching);
    text.gauge("dsmsg_queue_dead_messages", "Leader: dead jobs of all queues.", report.dead);
    text.family(Type::Gauge, "dsmsg_queue_messages",
                "Leader: jobs by state, in the 1000 queues with the oldest jobs.");
    for (const Queue& queue : report.queues) {
        for (const auto& [state, messages] :
             {std::pair("ready", queue.ready), std::pair("leased", queue.leased),
              std::pair("delayed", queue.delayed), std::pair("blocked", queue.blocked),
              std::pair("dead", queue.dead)})
            text.sample(messages, {{"queue", queue.queue}, {"state", state}});
    }
    text.family(Type::Gauge, "dsmsg_queue_awaiting_jobs",
                "Leader: the blocked jobs that wait for their predecessors, in queues that have some.");
    for (const Queue& queue : report.queues) {
        if (queue.awaiting > 0)
            text.sample(queue.awaiting, {{"queue", queue.queue}});
    }
    text.family(Type::Gauge, "dsmsg_queue_oldest_age_seconds",
                "Leader: time since the oldest open job of a queue became due.");
    for (const Queue& queue : report.queues)
        text.sample(queue.oldestAge.value_or(Duration()), {{"queue", queue.queue}});
    text.family(Type::Gauge, "dsmsg_queue_paused", "Leader: 1 while a queue is paused.");
    for (const Queue& queue : report.queues)
        text.sample(std::uint64_t{queue.rule.paused ? 1U : 0U}, {{"queue", queue.queue}});
    writeNames(text, report);
}

} // namespace dsmsg::api

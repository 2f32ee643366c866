// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/metrics/WorkMetrics.h"

#include <utility>
#include <vector>

namespace dsmsg::api {

namespace {

void writeJobCounts(PrometheusText& text, const node::WorkCounts& work)
{
    text.family(PrometheusText::Type::Counter, "dsmsg_queue_jobs_total",
                "While leading: jobs by event, in the 1000 queues that have had the most jobs.");
    for (const auto& [queue, counts] : work.queues) {
        const queues::JobTotals& totals = counts.totals;
        for (const auto& [event, jobs] :
             {std::pair("sent", counts.sent.value_or(0)), std::pair("done", totals.done),
              std::pair("retried", totals.retried), std::pair("dead", totals.dead),
              std::pair("dropped", totals.dropped), std::pair("expired", totals.expired),
              std::pair("failed", totals.failed)})
            text.sample(jobs, {{"queue", queue}, {"event", event}});
    }
    text.family(PrometheusText::Type::Counter, "dsmsg_named_jobs_total",
                "While leading: jobs by name and event, for 1000 names, which those queues share evenly.");
    for (const auto& [queue, counts] : work.queues) {
        for (const auto& [name, tally] : counts.names) {
            const queues::JobTotals& totals = tally.totals;
            for (const auto& [event, jobs] :
                 {std::pair("done", totals.done), std::pair("failed", totals.failed),
                  std::pair("retried", totals.retried), std::pair("dead", totals.dead)})
                text.sample(jobs, {{"queue", queue}, {"name", name}, {"event", event}});
        }
    }
}

void writeHistogram(PrometheusText& text, const queues::TimeSpread& times, PrometheusText::Labels labels)
{
    std::vector<PrometheusText::Bucket> buckets;
    buckets.reserve(times.counts.size());
    std::uint64_t within = 0;
    for (std::size_t i = 0; i < queues::TimeSpread::millisecondLimits.size(); ++i)
        buckets.push_back(
            {Milliseconds(queues::TimeSpread::millisecondLimits[i]), within += times.counts[i]});
    text.histogramSamples(buckets, times.count(), static_cast<double>(times.microseconds) / 1e6, labels);
}

void writeHistograms(PrometheusText& text, const node::WorkCounts& work)
{
    struct Family
    {
        queues::TimeSpread queues::Tally::*times;
        std::string_view ofQueue, ofName, help;
    };
    for (const Family& family :
         {Family{&queues::Tally::waiting, "dsmsg_queue_wait_seconds", "dsmsg_named_job_wait_seconds",
                 "While leading: time from when a job was due until its attempt began"},
          Family{&queues::Tally::running, "dsmsg_queue_run_seconds", "dsmsg_named_job_run_seconds",
                 "While leading: run time of an attempt"}}) {
        text.family(PrometheusText::Type::Histogram, family.ofQueue,
                    std::string(family.help) + ", for 200 queues.");
        for (const auto& [queue, counts] : work.queues) {
            if (counts.times)
                writeHistogram(text, *counts.times.*family.times, {{"queue", queue}});
        }
        text.family(PrometheusText::Type::Histogram, family.ofName,
                    std::string(family.help) + ", by the job's name.");
        for (const auto& [queue, counts] : work.queues) {
            for (const auto& [name, tally] : counts.names)
                writeHistogram(text, tally.*family.times, {{"queue", queue}, {"name", name}});
        }
    }
}

} // namespace

void writeWork(PrometheusText& text, const node::WorkCounts& work)
{
    writeJobCounts(text, work);
    writeHistograms(text, work);
    text.counter("dsmsg_messages_late_total",
                 "While leading: messages that arrived too late for send-time order.", work.lateMessages);
    text.counter("dsmsg_messages_reordered_total",
                 "While leading: messages ordered after one with a greater seq.", work.reorderedMessages);
    text.counter("dsmsg_mqtt_expired_sessions_total",
                 "While leading: persistent sessions whose clients did not come back in time.",
                 work.expiredSessions);
    text.family(PrometheusText::Type::Counter, "dsmsg_bridge_messages_total",
                "While leading: messages that the bridge has forwarded.");
    for (const auto& [bridge, counts] : work.bridges)
        text.sample(counts.moved, {{"bridge", bridge}});
    text.family(PrometheusText::Type::Counter, "dsmsg_bridge_failures_total",
                "While leading: failures of the bridge.");
    for (const auto& [bridge, counts] : work.bridges)
        text.sample(counts.failures, {{"bridge", bridge}});
}

} // namespace dsmsg::api

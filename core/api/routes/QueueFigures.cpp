// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes that show the names of a queue's jobs with their figures, and the workers (QUEUES.md).
#include <algorithm>

#include "core/api/json/OkJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"

namespace dsmsg::api {

namespace {

void writeSpread(JsonWriter& json, const queues::TimeSpread& times)
{
    const std::uint64_t count = times.count();
    const auto mean = count > 0
                          ? std::optional(Duration(static_cast<std::int64_t>(times.microseconds / count)))
                          : std::nullopt;
    json.beginObject().field("count", count).field("mean", mean);
    json.field("p50", times.limitOf(50)).field("p95", times.limitOf(95)).endObject();
}

void writeTimes(JsonWriter& json, const queues::Tally& tally)
{
    writeSpread(json.key("waiting"), tally.waiting);
    writeSpread(json.key("running"), tally.running);
}

Response namesResponse(const queues::QueueReport& report)
{
    const queues::QueueSummary& queue = report.queues.front();
    OkJson json;
    json.field("queue", queue.queue).field("ready_counted", queue.counted);
    writeTimes(json, queue.tally.value_or(queues::Tally()));
    json.key("names").beginArray();
    for (const queues::NameSummary& one : queue.names) {
        json.beginObject().field("name", one.name);
        for (std::size_t status = 0; status < one.open.size(); ++status)
            json.field(statusNames[status], one.open[status]);
        const queues::Tally tally = one.tally.value_or(queues::Tally());
        json.key("totals")
            .beginObject()
            .field("done", tally.totals.done)
            .field("failed", tally.totals.failed);
        json.field("retried", tally.totals.retried).field("dead", tally.totals.dead).endObject();
        writeTimes(json, tally);
        json.endObject();
    }
    json.endArray().field("more", queue.hasMoreNames);
    return json.finish();
}

void writeWorkerAt(JsonWriter& json, const queues::WorkerSummary& worker)
{
    json.beginObject().field("queue", worker.queue).field("last_asked", worker.asked);
    json.field("leased", worker.leased).key("jobs").beginArray();
    for (const queues::WorkerSummary::Held& job : worker.jobs) {
        json.beginObject().field("seq", job.seq).field("since", job.since);
        if (!job.name.empty())
            json.field("name", job.name);
        json.endObject();
    }
    json.endArray().endObject();
}

Response workersResponse(const queues::QueueReport& report)
{
    std::map<std::string_view, std::vector<const queues::WorkerSummary*>> workers;
    for (const queues::WorkerSummary& one : report.workers)
        workers[one.worker].push_back(&one);
    OkJson json;
    json.key("workers").beginArray();
    for (const auto& [name, places] : workers) {
        std::optional<UnixTime> asked;
        json.beginObject().field("worker", name).key("queues").beginArray();
        for (const queues::WorkerSummary* place : places) {
            writeWorkerAt(json, *place);
            asked = std::max(asked, place->asked);
        }
        json.endArray().field("last_asked", asked).endObject();
    }
    json.endArray().field("now", report.at).field("more", report.more).field("own_only", report.ownOnly);
    return json.finish();
}

} // namespace

void listJobNames(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    queues::ShowQueues asked{.queue = request.segment, .names = queues::JobTallies::namesMax};
    asked.namesAfter = query->find("after").value_or("");
    if (const auto refusal = readLimit(*query, caller.limits(), asked.names))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(asked), namesResponse);
}

void listWorkers(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    queues::ShowQueues asked{.queue = {}, .limit = 10'000, .listsWorkers = true};
    asked.search = query->find("search").value_or("");
    caller.administer(request, std::move(asked), workersResponse);
}

} // namespace dsmsg::api

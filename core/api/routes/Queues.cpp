// SPDX-License-Identifier: GPL-3.0-or-later
//
// The operators' routes of queues (QUEUES.md): their numbers and their settings.
#include <array>

#include "core/api/json/OkJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

constexpr std::size_t detailMax = 100;

void writeSettings(JsonWriter& json, const messaging::QueueRule& rule)
{
    writeMembers(json.key("settings").beginObject(), rule);
    json.endObject();
}

void writeSummary(JsonWriter& json, const queues::QueueSummary& queue)
{
    writeCounts(json.field("queue", queue.queue), queue);
    json.field("awaiting", queue.awaiting).field("held", queue.held);
    json.field("paused", queue.rule.paused);
    if (!queue.rule.isEndpoint())
        return;
    writeHealth(json.key("endpoint").beginObject(), queue);
    json.endObject();
}

void writeSums(JsonWriter& json, const queues::QueueReport& report)
{
    json.beginObject()
        .field("ready", report.ready)
        .field("leased", report.leased)
        .field("delayed", report.delayed)
        .field("dead", report.dead)
        .field("blocked", report.blocked)
        .field("done", report.done)
        .field("queues_with_dead", report.withDead)
        .endObject();
}

void writeWorkers(JsonWriter& json, const queues::QueueSummary& queue)
{
    std::map<std::string, std::vector<const queues::HeldLease*>> workers;
    for (const queues::HeldLease& lease : queue.leases)
        workers[lease.job.note].push_back(&lease);
    json.key("workers").beginArray();
    for (const auto& [worker, leases] : workers) {
        json.beginObject()
            .field("worker", worker)
            .field("leased", leases.size())
            .key("messages")
            .beginArray();
        for (const queues::HeldLease* lease : leases)
            json.beginObject()
                .field("seq", lease->job.seq)
                .field("attempt", lease->job.attempts)
                .field("since", lease->job.at)
                .field("expires", lease->expires)
                .endObject();
        json.endArray().endObject();
    }
    json.endArray().key("blocked_keys").beginArray();
    for (const queues::BusyKey& busy : queue.keys)
        json.beginObject()
            .field("waiting", busy.waiting)
            .field("seq", busy.first)
            .field("key", busy.key)
            .endObject();
    json.endArray();
}

std::optional<Refusal> readChange(const Request& request, const Caller& caller, queues::ChangeQueue& change)
{
    change.queue = request.segment;
    messaging::FieldSet options;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readRecords(request.body, caller.limits(),
                              {targetOf(change.rule), {{requests::queueChange, &change}, &options}});
    if (!refusal && options.any() && !change.fromFirst && !change.setsFilter())
        return Refusal{400, "from: now sets where a filter starts; give the filter, too"};
    return refusal;
}

} // namespace

std::optional<Refusal> readListing(const Request& request, const HttpLimits& limits,
                                   queues::ShowQueues& asked)
{
    constexpr std::array<std::string_view, 4> sorts{"name", "worst", "ready", "dead"};
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    const auto sort = named<queues::ShowQueues::Sort>(sorts, query->find("sort").value_or("name"));
    if (!sort)
        return Refusal{400, "sort must be name, worst, ready or dead"};
    const auto offset = decodeCounter(query->find("offset").value_or("0"));
    if (!offset)
        return Refusal{400, "offset must be a whole number, 0 or more"};
    if (query->find("after") && *sort != queues::ShowQueues::Sort::Name)
        return Refusal{400, "after works only with sort=name; otherwise page with offset"};
    if (const auto idle = query->find("idle")) {
        const auto seconds = decodeCounter(*idle);
        if (!seconds || *seconds > UINT32_MAX)
            return Refusal{400, "idle must be a whole number of seconds, 0 or more"};
        asked.idle = std::chrono::seconds(*seconds);
    }
    asked.sort = *sort;
    asked.offset = *offset;
    asked.after = query->find("after").value_or("");
    asked.search = query->find("search").value_or("");
    return readLimit(*query, limits, asked.limit);
}

void showQueue(const Request& request, const Caller& caller)
{
    const auto show = [](const queues::QueueReport& report) {
        const queues::QueueSummary& queue = report.queues.front();
        OkJson json;
        writeSummary(json, queue);
        writeWorkers(json, queue);
        writeSettings(json, queue.rule);
        json.field("exists", queue.exists);
        return json.finish();
    };
    caller.administer(request, queues::ShowQueues{request.segment, {}, 1, detailMax}, show);
}

void listQueues(const Request& request, const Caller& caller)
{
    queues::ShowQueues asked;
    if (const auto refusal = readListing(request, caller.limits(), asked))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(asked), [](const queues::QueueReport& report) {
        OkJson json;
        json.key("queues").beginArray();
        for (const queues::QueueSummary& queue : report.queues) {
            json.beginObject();
            writeSummary(json, queue);
            if (!queue.exists)
                json.field("implied", true);
            json.endObject();
        }
        json.endArray().field("count", report.matching).field("more", report.more);
        writeSums(json.key("sums"), report);
        json.field("own_only", report.ownOnly);
        return json.finish();
    });
}

void changeQueue(const Request& request, const Caller& caller)
{
    queues::ChangeQueue change;
    if (const auto refusal = readChange(request, caller, change))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(change),
                      [queue = request.segment](const messaging::QueueRule& rule) {
                          OkJson json;
                          json.field("queue", queue);
                          writeSettings(json, rule);
                          return json.finish();
                      });
}

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The operators' routes of queues (API.md, Queues): their status, their rules, and their dead messages.
#include <array>

#include "core/api/MessagesQuery.h"
#include "core/api/SteeringGuard.h"
#include "core/api/json/MessageJson.h"
#include "core/api/json/OrderReader.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

constexpr std::size_t detailMax = 100;

void writeRule(JsonWriter& json, const messaging::QueueRule& rule)
{
    json.beginObject()
        .field("lease", rule.lease)
        .field("attempts", rule.attempts)
        .key("backoff")
        .beginArray();
    for (const Duration pause : rule.backoff)
        json.value(pause);
    json.endArray().field("on_dead", rule.deadHold ? "hold" : "pass").endObject();
}

void writeSummary(JsonWriter& json, const Caller& caller, const replica::QueueSummary& queue)
{
    // Messages that the leader has not scanned yet are counted here.
    const auto more = caller.client.lags().queued(queue.queue, queue.seen);
    json.field("queue", queue.queue)
        .field("ready", queue.ready + (more ? more->messages : 0))
        .field("ready_counted", more && more->all)
        .field("leased", queue.leased)
        .field("delayed", queue.delayed)
        .field("dead", queue.dead)
        .field("blocked", queue.blocked)
        .field("oldest_age", queue.oldestAge);
}

void writeWorkers(JsonWriter& json, const Caller& caller, const replica::QueueSummary& queue)
{
    std::map<std::string, std::vector<const messaging::Job*>> workers;
    for (const messaging::Job& job : queue.leases)
        workers[job.note].push_back(&job);
    json.key("workers").beginArray();
    for (const auto& [worker, jobs] : workers) {
        json.beginObject().field("worker", worker).field("leased", jobs.size()).key("messages").beginArray();
        for (const messaging::Job* job : jobs)
            json.beginObject()
                .field("seq", job->seq)
                .field("attempt", job->attempts)
                .field("since", job->at)
                .field("expires", job->at + job->time)
                .endObject();
        json.endArray().endObject();
    }
    json.endArray().key("blocked_keys").beginArray();
    for (const replica::BusyKey& busy : queue.keys) {
        const auto first = caller.reader().bySeq(busy.first);
        json.beginObject().field("waiting", busy.waiting).field("seq", busy.first);
        if (first && *first)
            json.field("key", (*first)->message.key);
        json.endObject();
    }
    json.endArray();
}

Response counted(const char* name, const replica::JobCount& count)
{
    Response response;
    JsonWriter(response.body).beginObject().field("status", "ok").field(name, count.jobs).endObject();
    return response;
}

std::optional<Refusal> readBackoff(const JsonValue& value, std::optional<std::vector<Duration>>& backoff)
{
    if (value.missing())
        return std::nullopt;
    backoff.emplace();
    bool sound = value.kind == JsonKind::Array;
    if (sound) {
        forEachElement(value.raw, [&](const JsonValue& element) {
            const auto seconds = doubleIn(element);
            const auto pause =
                seconds && *seconds == 0 ? std::optional(Duration::zero()) : readLease(element);
            sound = pause && backoff->size() < messaging::backoffStepsMax;
            if (sound)
                backoff->push_back(*pause);
            return sound;
        });
    }
    return sound ? std::nullopt
                 : std::optional(Refusal{
                       400, "backoff must be an array of at most " +
                                std::to_string(messaging::backoffStepsMax) +
                                " numbers of seconds, each 0 or from 0.1 to a year, such as [1, 10, 60]"});
}

std::optional<Refusal> readChange(const Request& request, const Caller& caller, replica::ChangeQueue& change)
{
    constexpr std::array<std::string_view, 4> names{"lease", "attempts", "backoff", "on_dead"};
    std::array<JsonValue, 4> values;
    if (auto refusal = changeRefusal(request, caller))
        return refusal;
    if (auto refusal = readOrder(request.body, caller.limits(), names, values))
        return refusal;
    change.queue = request.segment;
    if (!values[0].missing()) {
        change.lease = readLease(values[0]);
        if (!change.lease)
            return Refusal{400, leaseRefusal};
    }
    if (!values[1].missing()) {
        const auto attempts = decodeCounter(numberIn(values[1]));
        if (!attempts || *attempts > UINT32_MAX)
            return Refusal{400, "attempts must be a whole number, 0 for no limit"};
        change.attempts = static_cast<std::uint32_t>(*attempts);
    }
    if (!values[3].missing()) {
        if (values[3].raw != "\"pass\"" && values[3].raw != "\"hold\"")
            return Refusal{400, "on_dead must be \"pass\" or \"hold\""};
        change.deadHold = values[3].raw == "\"hold\"";
    }
    return readBackoff(values[2], change.backoff);
}

} // namespace

void showQueue(const Request& request, const Caller& caller)
{
    const auto show = [caller](const replica::QueueReport& report) {
        const replica::QueueSummary& queue = report.queues.front();
        Response response;
        JsonWriter json(response.body);
        json.beginObject().field("status", "ok");
        writeSummary(json, caller, queue);
        writeWorkers(json, caller, queue);
        writeRule(json.key("settings"), queue.rule);
        json.endObject();
        return response;
    };
    caller.administer(request, replica::ShowQueues{request.segment, {}, 1, detailMax}, show);
}

void listQueues(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    const auto limit = decodeCounter(query->find("limit").value_or("1000"));
    if (!limit || *limit == 0 || *limit > caller.limits().pageMax)
        return caller.refuse(
            {400, "limit must be a whole number from 1 to " + std::to_string(caller.limits().pageMax)});
    const replica::ShowQueues wish{std::nullopt,
                                   std::string(query->find("after").value_or(std::string_view())), *limit, 0};
    const auto show = [caller](const replica::QueueReport& report) {
        Response response;
        JsonWriter json(response.body);
        json.beginObject().field("status", "ok").key("queues").beginArray();
        for (const replica::QueueSummary& queue : report.queues) {
            json.beginObject();
            writeSummary(json, caller, queue);
            json.endObject();
        }
        json.endArray().endObject();
        return response;
    };
    caller.administer(request, wish, show);
}

void changeQueue(const Request& request, const Caller& caller)
{
    replica::ChangeQueue change;
    if (const auto refusal = readChange(request, caller, change))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(change),
                      [queue = request.segment](const messaging::QueueRule& rule) {
                          Response response;
                          JsonWriter json(response.body);
                          json.beginObject().field("status", "ok").field("queue", queue).key("settings");
                          writeRule(json, rule);
                          json.endObject();
                          return response;
                      });
}

void purgeQueue(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 2> parameters{"only", "forget"};
    auto refusal = changeRefusal(request, caller, parameters);
    if (refusal)
        return caller.refuse(*refusal);
    replica::PurgeQueue purge{request.segment, replica::PurgeQueue::What::All};
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto only = query ? query->find("only") : std::nullopt;
    if (only && *only != "dead")
        return caller.refuse({400, "only=dead purges the dead messages; without it all are settled"});
    if (only)
        purge.what = replica::PurgeQueue::What::Dead;
    else if (query && query->find("forget") == "true")
        purge.what = replica::PurgeQueue::What::Queue;
    const auto show = [caller, queue = request.segment](replica::JobCount count) {
        const auto more =
            count.seen ? caller.client.lags().queued(queue, *count.seen) : front::InboxLags::Queued();
        count.jobs += more ? more->messages : 0;
        return counted("settled", count);
    };
    caller.administer(request, std::move(purge), show);
}

void reviveJobs(const Request& request, const Caller& caller)
{
    replica::ReviveJobs revive{request.segment, {}};
    constexpr std::array<std::string_view, 1> names{"seqs"};
    std::array<JsonValue, 1> values;
    auto refusal = changeRefusal(request, caller);
    if (!refusal && !request.body.empty())
        refusal = readOrder(request.body, caller.limits(), names, values);
    bool sound = values[0].missing() || values[0].kind == JsonKind::Array;
    if (!refusal && sound && !values[0].missing()) {
        forEachElement(values[0].raw, [&](const JsonValue& element) {
            const auto seq = decodeCounter(numberIn(element));
            sound = seq && *seq > 0 && revive.seqs.size() < messaging::changesMax;
            if (sound)
                revive.seqs.emplace_back(*seq);
            return sound;
        });
        sound = sound && !revive.seqs.empty();
    }
    if (!refusal && !sound)
        refusal =
            Refusal{400, "seqs must be an array of the numbers of 1 to " +
                             std::to_string(messaging::changesMax) + " messages; leave it out to revive all"};
    if (refusal)
        return caller.refuse(*refusal);
    caller.administer(request, std::move(revive),
                      [](const replica::JobCount& count) { return counted("revived", count); });
}

void showDead(const Request& request, const Caller& caller)
{
    MessagesQuery query;
    auto refusal = readMessagesQuery(request.query, caller.limits(), query);
    if (refusal)
        return caller.refuse(*refusal);
    const replica::ShowDead dead{request.segment, query.page.after.value_or(Seq()), query.page.limit};
    caller.administer(request, dead, [](const replica::DeadMessages& found) {
        Response response;
        JsonWriter json(response.body);
        json.beginObject().field("status", "ok").key("messages").beginArray();
        for (const replica::DeadMessage& one : found.messages) {
            beginMessage(json, *one.message);
            json.field("attempts", one.job.attempts)
                .field("died", one.job.at)
                .field("dead_reason", one.job.note)
                .endObject();
        }
        json.endArray().field("more", found.more);
        json.field("next_after",
                   found.more ? std::optional(found.messages.back().message->seq) : std::nullopt);
        json.endObject();
        return response;
    });
}

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/QueueJson.h"

#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/Seconds.h"

namespace dsmsg::api {

namespace {

std::optional<Refusal> unlessNamedOnce(bool hasId, bool hasSeq, const queues::JobName& name)
{
    if (hasId != hasSeq && (hasId || name.seq))
        return std::nullopt;
    return Refusal{400, "name the job either by id, which is its msg_id, or by seq"};
}

} // namespace

std::optional<Refusal> readJobName(const http::Query& query, queues::JobName& name)
{
    const auto id = query.find("id");
    const auto seq = query.find("seq");
    name = {Seq(decodeCounter(seq.value_or("")).value_or(0)), std::string(id.value_or("")),
            query.findText("id_space")};
    return unlessNamedOnce(id.has_value(), seq.has_value(), name);
}

std::optional<Refusal> readJobName(const JsonValue& id, const JsonValue& idSpace, const JsonValue& seq,
                                   const HttpLimits& limits, queues::JobName& name)
{
    constexpr std::size_t widening = 8; // an id may include its space, and be percent-encoded
    auto refusal = readText("id", id, widening * limits.nameBytesMax, name.msgId);
    if (!refusal && !idSpace.missing())
        refusal = readText("id_space", idSpace, limits.nameBytesMax, name.idSpace.emplace());
    name.seq = Seq(decodeCounter(seq.raw).value_or(0));
    return refusal ? refusal : unlessNamedOnce(!id.missing(), !seq.missing(), name);
}

void writeState(JsonWriter& json, messaging::JobStatus status)
{
    const bool hasFailed = status == messaging::JobStatus::Failed;
    json.field("state",
               statusNames[static_cast<std::size_t>(hasFailed ? messaging::JobStatus::Done : status)]);
    if (hasFailed)
        json.field("failed", true);
}

void writeCounts(JsonWriter& json, const queues::QueueSummary& queue)
{
    json.field("ready", queue.ready)
        .field("ready_counted", queue.counted)
        .field("leased", queue.leased)
        .field("delayed", queue.delayed)
        .field("dead", queue.dead)
        .field("blocked", queue.blocked)
        .field("oldest_age", queue.oldestAge)
        .key("totals")
        .beginObject()
        .field("sent", queue.sent())
        .field("done", queue.totals.done)
        .field("retried", queue.totals.retried)
        .field("dead", queue.totals.dead)
        .field("dropped", queue.totals.dropped)
        .field("expired", queue.totals.expired)
        .field("failed", queue.totals.failed)
        .endObject()
        .field("idle", queue.idle);
}

void writeHealth(JsonWriter& json, const queues::QueueSummary& queue)
{
    if (queue.rule.paused)
        json.field("state", queue.rule.disabled.empty() ? "paused" : "disabled");
    else
        json.field("state", queue.health.failures > 0 ? "failing" : "active");
    writeMembers(json, queue.health);
}

void writeRelatives(JsonWriter& json, std::string_view name, std::string_view moreName,
                    const queues::Relatives& page)
{
    json.key(name).beginArray();
    for (const queues::Relative& job : page.jobs) {
        json.beginObject().field("id", job.id).field("seq", job.seq).field("queue", job.queue);
        json.field("state", nameOf(job.state));
        if (!job.outcome.empty() && job.state == messaging::LinkState::Done)
            json.key("result").payload(job.outcome);
        else if (!job.outcome.empty())
            json.field("reason", job.outcome);
        if (job.isRemoved)
            json.field("removed", true);
        json.endObject();
    }
    json.endArray().field(moreName, page.next.has_value());
}

void writeAttempt(JsonWriter& json, const messaging::Attempt& attempt)
{
    writeMembers(json, attempt);
    if (!attempt.answer.isGiven())
        return;
    writeMembers(json.key("answer").beginObject(), attempt.answer);
    json.endObject();
}

void writeDestination(JsonWriter& json, const queues::LeasedMessage& leased, UnixTime now)
{
    const auto endpoint = messaging::Endpoint::decoded(leased.endpoint);
    json.key("endpoint")
        .beginObject()
        .field("name", leased.lease.endpoint)
        .field("url", endpoint.url)
        .field("sign", endpoint.sign);
    json.key("secrets").beginArray().value(endpoint.secret);
    for (std::size_t i = 0; i < endpoint.previous.size() && endpoint.previousEnds > now; ++i)
        json.value(endpoint.previous[i]);
    json.endArray().key("headers").beginObject();
    for (std::size_t i = 0; i + 1 < endpoint.headers.size(); i += 2)
        json.field(endpoint.headers[i], endpoint.headers[i + 1]);
    json.endObject().key("pass_headers").beginArray();
    for (const std::string& pattern : endpoint.passHeaders)
        json.value(pattern);
    json.endArray().endObject();
}

Response CountedAs::operator()(const queues::JobCount& count) const
{
    OkJson json;
    if (name != nullptr)
        json.field(name, count.jobs);
    return json.finish();
}

} // namespace dsmsg::api

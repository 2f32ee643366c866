// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes of flows (QUEUES.md): list, show, await, cancel and retry them.
#include <array>

#include "core/api/json/OkJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

/// Within this time, a worker of the clients has stopped or given back the jobs that it holds and has not
/// begun.
constexpr Milliseconds stoppingTime{2000};

void writeUnlessEmpty(JsonWriter& json, std::string_view name, const std::string& text)
{
    json.field(name, text.empty() ? std::nullopt : std::optional<std::string_view>(text));
}

void writeMemberCounts(JsonWriter& json, const queues::FlowCounts& counts)
{
    std::uint64_t total = 0;
    for (std::size_t state = 0; state < counts.jobs.size(); ++state) {
        json.field(queues::memberStateNames.at(state), counts.jobs.at(state));
        total += counts.jobs.at(state);
    }
    json.field("total", total);
}

void writeFlowFacts(JsonWriter& json, const queues::FlowReport& report)
{
    const queues::Flow& flow = report.flow;
    json.field("seq", flow.seq).field("state", queues::flowStateNames.at(std::to_underlying(report.state)));
    writeUnlessEmpty(json, "id", flow.id);
    writeUnlessEmpty(json, "queue", flow.queue);
    writeUnlessEmpty(json, "name", flow.name);
    writeUnlessEmpty(json, "ref", flow.ref);
    writeUnlessEmpty(json, "group", flow.group);
    json.field("began", flow.began).field("changed", flow.changed).field("fail_fast", flow.failsFast);
    json.field("growing", flow.outputs > 0);
    queues::FlowCounts all;
    for (std::size_t state = 0; state < all.jobs.size(); ++state)
        all.jobs.at(state) = flow.count(static_cast<queues::MemberState>(state));
    writeMemberCounts(json.key("jobs").beginObject(), all);
    json.endObject();
}

void writeFlow(JsonWriter& json, const queues::FlowReport& report)
{
    writeFlowFacts(json.key("flow").beginObject(), report);
    json.key("names").beginArray();
    for (const queues::FlowCounts& counts : report.flow.counts) {
        writeUnlessEmpty(json.beginObject(), "queue", counts.queue);
        writeUnlessEmpty(json, "name", counts.name);
        writeMemberCounts(json, counts);
        json.endObject();
    }
    json.endArray().key("holdups").beginArray();
    for (const queues::Holdup& job : report.holdups) {
        json.beginObject().field("seq", job.seq).field("id", job.id).field("queue", job.queue);
        writeUnlessEmpty(json, "name", job.name);
        json.field("state", queues::memberStateNames.at(std::to_underlying(job.state)));
        json.field("reason", job.reason).endObject();
    }
    json.endArray().endObject();
}

Response flowResponse(const queues::FlowReport& report)
{
    OkJson json;
    writeFlow(json, report);
    return json.finish();
}

Response retriedResponse(const queues::FlowReport& report)
{
    OkJson json;
    json.field("retried", report.retried);
    writeFlow(json, report);
    return json.finish();
}

std::optional<Refusal> readFlowListing(const Request& request, const HttpLimits& limits,
                                       queues::ShowFlows& asked)
{
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    const auto state = query->find("state");
    asked.isUnfinished = state == "unfinished";
    asked.state = named<queues::FlowState>(queues::flowStateNames, state.value_or(""));
    if (state && !asked.state && !asked.isUnfinished)
        return Refusal{
            400,
            "state must be running, stopping, failed, cancelled, done, or unfinished for the first three"};
    for (const auto& [name, text] : {std::pair("ref", &asked.ref), std::pair("group", &asked.group)}) {
        if (query->find(name) == "")
            return Refusal{400, std::string(name) + " is empty; leave it out to list all flows"};
        *text = query->find(name).value_or("");
    }
    const auto after = decodeCounter(query->find("after").value_or("0"));
    if (!after)
        return Refusal{400, "after must be next_after from the previous page"};
    asked.after = Seq(*after);
    return readLimit(*query, limits, asked.limit);
}

std::optional<Refusal> readFlowChange(const Request& request, const Caller& caller,
                                      queues::ChangeFlow& change)
{
    constexpr std::array<std::string_view, 4> names{"id", "seq", "id_space", "do"};
    std::array<JsonValue, names.size()> values;
    const auto& [id, seq, idSpace, action] = values;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readArguments(request.body, caller.limits(), names, values);
    if (!refusal)
        refusal = readJobName(id, idSpace, seq, caller.limits(), change.job);
    change.cancels = action.raw == R"("cancel")";
    if (!refusal && !change.cancels && action.raw != R"("retry")")
        refusal = Refusal{400, R"(do must be "cancel" or "retry")"};
    return refusal;
}

} // namespace

void listFlows(const Request& request, const Caller& caller)
{
    queues::ShowFlows asked;
    if (const auto refusal = readFlowListing(request, caller.limits(), asked))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(asked), [](const queues::FlowPage& page) {
        OkJson json;
        json.key("flows").beginArray();
        for (const queues::FlowReport& flow : page.flows) {
            writeFlowFacts(json.beginObject(), flow);
            json.endObject();
        }
        json.endArray().field("more", bool(page.next));
        json.field("next_after", page.next ? std::optional(page.next.value) : std::nullopt);
        return json.finish();
    });
}

void showFlow(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    queues::ShowFlow show;
    auto refusal = readJobName(*query, show.job);
    if (!refusal)
        refusal = readLeaderWait(parseSeconds(query->find("wait").value_or("0")), caller.limits(), show.wait);
    if (refusal)
        return caller.refuse(*refusal);
    if (show.wait > Milliseconds::zero())
        caller.services.sink.idles(caller.to);
    if (show.wait > Milliseconds::zero() && request.fromProxy) {
        caller.services.sink.onStop(caller.to, [caller, job = show.job] {
            caller.client.administer(queues::ShowFlow{job}, caller.answerWith(flowResponse));
        });
    }
    caller.administer(request, std::move(show), flowResponse);
}

/// A worker may hold jobs that it has not begun. So a cancellation is confirmed when the flow has stopped, or
/// when those workers know of it.
void changeFlow(const Request& request, const Caller& caller)
{
    queues::ChangeFlow change;
    if (const auto refusal = readFlowChange(request, caller, change))
        return caller.refuse(*refusal);
    if (!change.cancels)
        return caller.administer(request, std::move(change), retriedResponse);
    const auto answer = caller.answerWith(flowResponse, request.rawPath, request.query);
    caller.client.administer(
        std::move(change), [caller, answer](front::Outcome<queues::FlowReport> cancelled) {
            const auto* report = std::get_if<queues::FlowReport>(&cancelled);
            if (report == nullptr || report->state != queues::FlowState::Stopping)
                return answer(cancelled);
            caller.client.administer(queues::ShowFlow{{report->flow.seq}, {}, stoppingTime},
                                     [answer, cancelled](const front::Outcome<queues::FlowReport>& later) {
                                         answer(std::holds_alternative<front::Failure>(later) ? cancelled
                                                                                              : later);
                                     });
        });
}

} // namespace dsmsg::api

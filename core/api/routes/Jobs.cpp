// SPDX-License-Identifier: GPL-3.0-or-later
//
// The operators' routes for the jobs of a queue (QUEUES.md): list and find them, and change one.
#include <array>

#include <QByteArray>

#include "core/api/MessagesQuery.h"
#include "core/api/QueryFlag.h"
#include "core/api/json/MessageJson.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"
#include "core/front/Drafts.h"
#include "core/queues/state/JobIndex.h"

namespace dsmsg::api {

namespace {

using messaging::JobStatus;

void writeHistory(JsonWriter& json, const messaging::JobHistory& history)
{
    json.key("history").beginArray();
    for (const messaging::Attempt& attempt : history.attempts) {
        writeAttempt(json.beginObject(), attempt);
        json.endObject();
    }
    json.endArray();
    if (!history.progress.empty())
        json.key("progress").payload(history.progress);
    if (!history.result.empty())
        json.key("result").payload(history.result);
}

void writeJob(JsonWriter& json, const queues::JobReport& report, bool brief = false)
{
    const messaging::Job& job = report.job;
    if (brief)
        json.beginObject().field("seq", report.message->seq);
    else
        beginMessage(json, *report.message);
    writeState(json, report.status);
    json.field("attempts", job.attempts);
    const queues::Awaited& awaited = report.awaited;
    const std::string_view reason = awaited.whyHeld.empty() ? job.note : awaited.whyHeld;
    const bool hasReason = report.status != JobStatus::Leased && !reason.empty();
    json.field("reason", hasReason ? std::optional(reason) : std::nullopt).field("due", report.due);
    if (awaited.total > 0) {
        json.key("awaits").beginObject().field("total", awaited.total).field("open", awaited.open);
        json.field("unsuccessful", awaited.unsuccessful).field("held", !awaited.whyHeld.empty()).endObject();
    }
    if (!report.predecessors.jobs.empty())
        writeRelatives(json, "predecessors", "more_predecessors", report.predecessors);
    if (!report.successors.jobs.empty() || report.successors.next)
        writeRelatives(json, "successors", "more_successors", report.successors);
    if (report.flow)
        json.field("flow", report.flow);
    if (!report.groupLimit.empty())
        json.field("group_limit", report.groupLimit);
    if (report.status == JobStatus::Leased)
        json.field("worker", job.note).field("since", job.at).field("expires", report.expires);
    if (report.status == JobStatus::Delayed)
        json.field("retrying", queues::awaitsRetry(report.status, job));
    if (job.stopping)
        json.field("cancelling", true);
    if (report.status == JobStatus::Dead)
        json.field("died", job.at);
    if (!brief)
        writeHistory(json, report.history);
    json.endObject();
}

Response jobResponse(const queues::JobReport& report)
{
    OkJson json;
    writeJob(json.key("job"), report);
    return json.finish();
}

Response relativesResponse(const queues::JobReport& report)
{
    const queues::Relatives& page =
        report.predecessors.jobs.empty() ? report.successors : report.predecessors;
    OkJson json;
    writeRelatives(json, "jobs", "more", page);
    json.field("next_after", page.next);
    return json.finish();
}

std::optional<Refusal> readJobListing(const Request& request, const HttpLimits& limits,
                                      queues::ShowJobs& asked)
{
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    if (auto refusal = readLabels(*query, asked.labels))
        return refusal;
    asked.hasAnyStatus = asked.labels.areGiven() && !query->find("state");
    const auto status = asked.hasAnyStatus ? JobStatus::Done
                                           : named<JobStatus>(statusNames, query->find("state").value_or(""));
    if (!status)
        return Refusal{
            400,
            "state must be ready, delayed, blocked, leased, dead, cancelled, done, failed or purged; with name or ref it may be left out"};
    if (auto refusal = unlessListed(*status, asked.labels))
        return refusal;
    const QByteArray after = QByteArray::fromStdString(std::string(query->find("after").value_or("")));
    if (QByteArray::fromHex(after).toHex() != after)
        return Refusal{400, "after must be next_after from the previous page"};
    const std::string_view order = query->find("order").value_or("oldest");
    asked.backwards = order == "newest";
    if (order != "oldest" && !asked.backwards)
        return Refusal{400, "order must be oldest or newest"};
    if (asked.backwards && !asked.labels.areGiven() &&
        (*status == JobStatus::Ready || *status == JobStatus::Delayed))
        return Refusal{400,
                       "ready and delayed jobs are listed in the order in which they run; leave order out"};
    if (auto refusal = readQueryFlag(*query, "brief", asked.brief))
        return refusal;
    if (query->find("retrying")) {
        if (*status != JobStatus::Delayed)
            return Refusal{400, "retrying selects only delayed jobs; add state=delayed"};
        if (auto refusal = readQueryFlag(*query, "retrying", asked.retrying.emplace()))
            return refusal;
    }
    asked.queue = request.segment;
    asked.status = *status;
    asked.after = QByteArray::fromHex(after).toStdString();
    asked.reason = query->find("reason").value_or("");
    return readLimit(*query, limits, asked.limit);
}

std::optional<Refusal> readNewTime(const JsonValue& delay, const JsonValue& at, queues::ChangeJob& change)
{
    const auto seconds = decodeDouble(delay.missing() ? at.raw : delay.raw);
    if (delay.missing() == at.missing() || !seconds || *seconds < 0)
        return Refusal{400,
                       "reschedule needs either delay, in seconds from now, or at, in seconds since 1970"};
    const UnixTime time = timeFromSeconds(*seconds);
    if (delay.missing())
        change.at = time;
    else
        change.delay = time.time_since_epoch();
    const auto failure = front::checkUnit(delay.missing() ? "at" : "delay", time);
    return failure ? std::optional(refusalOf(*failure)) : std::nullopt;
}

std::optional<Refusal> readJobChange(const Request& request, const Caller& caller, queues::ChangeJob& change)
{
    constexpr std::array<std::string_view, 7> names{"id", "seq", "do", "delay", "at", "id_space", "running"};
    std::array<JsonValue, names.size()> values;
    const auto& [id, seq, action, delay, at, idSpace, running] = values;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readArguments(request.body, caller.limits(), names, values);
    if (!refusal)
        refusal = readJobName(id, idSpace, seq, caller.limits(), change.job);
    if (refusal)
        return refusal;
    change.queue = request.segment;
    using Action = queues::ChangeJob::Action;
    change.action = action.raw == R"("cancel")"  ? Action::Cancel
                    : action.raw == R"("rerun")" ? Action::Rerun
                                                 : Action::Reschedule;
    if (!running.missing() && (running.kind != JsonKind::Boolean || change.action != Action::Cancel))
        return Refusal{400, R"(running must be true or false, and needs "do": "cancel")"};
    if (running.raw == "true")
        change.action = Action::Stop;
    if (action.raw == R"("reschedule")")
        return readNewTime(delay, at, change);
    if (change.action == Action::Reschedule && action.raw != R"("run")")
        return Refusal{400, R"(do must be "cancel", "run", "rerun" or "reschedule")"};
    if (!delay.missing() || !at.missing())
        return Refusal{400, R"(delay and at need "do": "reschedule")"};
    return std::nullopt;
}

} // namespace

void listJobs(const Request& request, const Caller& caller)
{
    queues::ShowJobs asked;
    if (const auto refusal = readJobListing(request, caller.limits(), asked))
        return caller.refuse(*refusal);
    const bool brief = asked.brief;
    caller.administer(request, std::move(asked), [brief](const queues::JobPage& page) {
        OkJson json;
        json.key("jobs").beginArray();
        for (const queues::JobReport& job : page.jobs)
            writeJob(json, job, brief);
        const std::string next = QByteArray::fromStdString(page.next.value_or("")).toHex().toStdString();
        json.endArray().field("more", page.next.has_value());
        json.field("next_after", page.next ? std::optional<std::string_view>(next) : std::nullopt);
        return json.finish();
    });
}

void showDead(const Request& request, const Caller& caller)
{
    MessagesQuery query;
    if (const auto refusal = readMessagesQuery(request.query, caller.limits(), query))
        return caller.refuse(*refusal);
    queues::ShowJobs dead{request.segment, JobStatus::Dead,
                          queues::JobIndex::placeOf(query.page.after.value_or(Seq())), query.page.limit};
    if (const auto parameters = Query::parse(request.query, caller.limits().queryPairsMax))
        dead.reason = parameters->find("reason").value_or("");
    caller.administer(request, std::move(dead), [](const queues::JobPage& page) {
        OkJson json;
        json.key("messages").beginArray();
        for (const queues::JobReport& one : page.jobs) {
            beginMessage<JsonWriter>(json, *one.message);
            json.field("attempts", one.job.attempts)
                .field("died", one.job.at)
                .field("dead_reason", one.job.note)
                .endObject();
        }
        json.endArray().field("more", page.next.has_value());
        json.field("next_after",
                   page.next ? std::optional(messaging::lastNumberIn(*page.next)) : std::nullopt);
        return json.finish();
    });
}

void showJob(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    queues::ShowJob show{request.segment, {}};
    if (const auto refusal = readJobName(*query, show.job))
        return caller.refuse(*refusal);
    if (const auto refusal =
            readLeaderWait(parseSeconds(query->find("wait").value_or("0")), caller.limits(), show.wait))
        return caller.refuse(*refusal);
    constexpr std::array<std::string_view, 3> lists{"", "predecessors", "successors"};
    const auto list = named<queues::ShowJob::List>(lists, query->find("list").value_or(""));
    const auto after = decodeCounter(query->find("after").value_or("0"));
    const bool isList = list != queues::ShowJob::List::None;
    if (!list || !after || query->find(isList ? "wait" : "after"))
        return caller.refuse(
            {400,
             "list must be predecessors or successors, without wait; after is next_after from the previous page"});
    show.list = *list;
    show.after = after.value_or(0);
    if (query->find("wait")) {
        show.wait = std::max(show.wait, Milliseconds(1));
        caller.services.sink.idles(caller.to);
        if (request.fromProxy) {
            caller.services.sink.onStop(caller.to, [caller, show]() mutable {
                show.wait = Milliseconds(1);
                caller.client.administer(std::move(show), caller.answerWith(jobResponse));
            });
        }
    }
    caller.administer(request, std::move(show), isList ? relativesResponse : jobResponse);
}

void changeJob(const Request& request, const Caller& caller)
{
    queues::ChangeJob change;
    if (const auto refusal = readJobChange(request, caller, change))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(change), jobResponse);
}

} // namespace dsmsg::api

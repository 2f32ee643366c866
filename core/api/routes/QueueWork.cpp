// SPDX-License-Identifier: GPL-3.0-or-later
//
// The workers' routes of queues (QUEUES.md): take messages, and settle them.
#include <algorithm>
#include <array>
#include <charconv>

#include "core/api/json/DraftReader.h"
#include "core/api/json/MessageJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/Seconds.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

constexpr std::size_t resultsMax = 1000;
constexpr int leaseLost = 409;

constexpr std::array<std::string_view, 6> takeNames{"max", "lease", "take_id", "worker", "wait", "ahead"};

/// Reads the members of a take, except for `wait`.
std::optional<Refusal> readTaker(std::span<const JsonValue> values, const HttpLimits& limits,
                                 queues::TakeJobs& call)
{
    if (!values[0].missing()) {
        const auto max = decodeCounter(values[0].raw);
        if (!max || *max == 0 || *max > queues::takenMax)
            return Refusal{400, "max must be a whole number from 1 to " + std::to_string(queues::takenMax)};
        call.max = static_cast<std::uint32_t>(*max);
    }
    if (!values[5].missing()) {
        const auto ahead = decodeCounter(values[5].raw);
        if (!ahead || *ahead > call.max)
            return Refusal{400, "ahead must be a whole number from 0 to max"};
        call.ahead = static_cast<std::uint32_t>(*ahead);
    }
    if (!values[1].missing()) {
        call.lease = readLease(values[1]);
        if (!call.lease)
            return Refusal{400, leaseRefusal};
    }
    if (auto refusal = readText("take_id", values[2], limits.nameBytesMax, call.takeId))
        return refusal;
    return readText("worker", values[3], messaging::workerBytesMax, call.worker);
}

/// Cuts a forwarded take to one job when this node's answer budget is low. The leader knows only its own.
void fitIntoBudget(queues::TakeJobs& call, const Caller& caller)
{
    if (caller.services.answers.budget().free() < AnswerBudget::bytesMax / 4 && caller.client.isForwarded()) {
        call.ahead = call.ahead == call.max ? 1 : 0;
        call.max = 1;
    }
}

std::optional<Refusal> readTake(const Request& request, const Caller& caller, queues::TakeJobs& call)
{
    std::array<JsonValue, takeNames.size()> values;
    if (!request.body.empty()) {
        if (auto refusal = readArguments(request.body, caller.limits(), takeNames, values))
            return refusal;
    }
    call.queue = request.segment;
    if (auto refusal = readTaker(values, caller.limits(), call))
        return refusal;
    fitIntoBudget(call, caller);
    return readLeaderWait(values[4].missing() ? 0.0 : decodeDouble(values[4].raw), caller.limits(),
                          call.wait);
}

void writeLeft(JsonWriter& json, Instant now, Instant until, UnixTime expires)
{
    const Duration left = std::max(until - now, Duration::zero());
    json.field("expires", expires).field("expires_in", left);
}

void writeTaken(JsonWriter& json, const Caller& caller, const queues::TakenJobs& jobs, bool minimal)
{
    const Instant now = caller.services.clock.now();
    // Workers report results only if this field is present.
    if (jobs.release >= Release::V1_1 && !jobs.messages.empty())
        json.field("release", formatsOf(jobs.release).name);
    json.key("messages").beginArray();
    for (const queues::LeasedMessage& leased : jobs.messages) {
        minimal ? beginJob(json, *leased.message) : beginMessage(json, *leased.message);
        json.field("lease", leaseText(leased.lease)).field("attempt", leased.attempt);
        writeLeft(json, now, leased.until, leased.expires);
        if (leased.allowed)
            json.field("time_left", *leased.allowed);
        if (leased.message->message.hasPredecessors())
            writeRelatives(json, "predecessors", "more_predecessors", leased.predecessors);
        if (minimal && !leased.endpoint.empty())
            json.field("recipient", leased.message->message.recipient);
        if (!leased.endpoint.empty())
            writeDestination(json, leased, leased.expires - (leased.until - now));
        json.endObject();
    }
    json.endArray();
}

/// Copies a job's result or progress, which is any JSON value, unchanged. Null counts as absent.
std::optional<Refusal> readReported(std::string_view name, const JsonValue& value, std::size_t bytesMax,
                                    std::string& json)
{
    if (value.raw.size() > bytesMax)
        return Refusal{413, std::string(name) + " is larger than " + std::to_string(bytesMax) +
                                " bytes; store it elsewhere, and report its location"};
    json = value.missing() ? std::string_view() : value.raw;
    return std::nullopt;
}

std::optional<Refusal> readResult(const JsonValue& value, const HttpLimits& limits, queues::JobResult& result)
{
    constexpr std::array<std::string_view, 11> names{"lease",  "do",  "after", "reason", "result", "progress",
                                                     "answer", "ran", "once",  "group",  "sends"};
    std::array<JsonValue, names.size()> values;
    if (value.kind != JsonKind::Object)
        return Refusal{400, "each item of results must be an object: {\"lease\": ..., \"do\": \"done\"}"};
    if (auto refusal = readArguments(value.raw, limits, names, values))
        return refusal;
    const auto lease = values[0].kind == JsonKind::String ? decodeString(values[0].raw) : std::nullopt;
    const auto known = lease ? leaseIn(*lease) : std::nullopt;
    if (!known)
        return Refusal{400, "lease must be the string that came with the job"};
    result.lease = *known;
    using queues::SettleAction;
    constexpr std::array actions{
        std::pair(std::string_view("\"done\""), SettleAction::Done),
        std::pair(std::string_view("\"extend\""), SettleAction::Extend),
        std::pair(std::string_view("\"return\""), SettleAction::Return),
        std::pair(std::string_view("\"retry\""), SettleAction::Retry),
        std::pair(std::string_view("\"dead\""), SettleAction::Dead),
        std::pair(std::string_view("\"check\""), SettleAction::Check),
        std::pair(std::string_view("\"fail\""), SettleAction::Fail),
        std::pair(std::string_view("\"cancel\""), SettleAction::Cancel),
        std::pair(std::string_view("\"resent\""), SettleAction::Resent),
        std::pair(std::string_view("\"stopping\""), SettleAction::Stopping),
    };
    const auto action =
        std::ranges::find(actions, values[1].raw, &std::pair<std::string_view, SettleAction>::first);
    if (action == actions.end())
        return Refusal{
            400,
            R"(do must be "done", "extend", "stopping", "return", "retry", "dead", "check", "fail", "cancel" or "resent")"};
    result.action = action->second;
    if (!values[2].missing()) {
        const auto after = decodeDouble(values[2].raw);
        const bool mayBeNone = result.action != SettleAction::Extend &&
                               result.action != SettleAction::Stopping && after && *after == 0;
        result.after = mayBeNone ? std::optional(Duration::zero()) : readLease(values[2]);
        if (!result.after)
            return Refusal{400, "after must be a number of seconds, from 0.1 to a year; 0 for no pause"};
    }
    if (!values[7].missing()) {
        const auto seconds = decodeDouble(values[7].raw);
        if (!seconds || *seconds < 0 || *seconds > toSeconds(Duration(messaging::forms::leaseMost)))
            return Refusal{400, "ran must be a number of seconds, from 0 to a year"};
        result.ran = timeFromSeconds(*seconds).time_since_epoch();
    }
    const auto sends = values[10].missing() ? std::optional<std::uint64_t>(0) : decodeCounter(values[10].raw);
    if (!sends || *sends > UINT32_MAX)
        return Refusal{400, "sends must be the number of this job's messages in send"};
    result.sends = static_cast<std::uint32_t>(*sends);
    result.once = values[8].raw == "true";
    if (!values[8].missing() &&
        (values[8].kind != JsonKind::Boolean || result.action != SettleAction::Extend))
        return Refusal{400, R"(once must be true or false, and needs "do": "extend")"};
    result.putsOffGroup = values[9].raw == "true";
    const bool comesBack = result.action == SettleAction::Return || result.action == SettleAction::Retry;
    if (!values[9].missing() &&
        (values[9].kind != JsonKind::Boolean || !comesBack || result.after <= Duration::zero()))
        return Refusal{
            400, R"(group must be true or false, and needs "do": "return" or "retry", and seconds in after)"};
    if (!values[4].missing() && result.action != SettleAction::Done && result.action != SettleAction::Fail)
        return Refusal{400, R"(result needs "do": "done" or "fail"; for a failed attempt, give a reason)"};
    if (!values[5].missing() && result.action == SettleAction::Check)
        return Refusal{400, R"(a check stores nothing; report progress with "do": "extend")"};
    auto refusal = readReported("result", values[4], messaging::resultBytesMax, result.result);
    if (!refusal)
        refusal = readReported("progress", values[5], messaging::progressBytesMax, result.progress);
    if (!refusal && !values[6].missing()) {
        messaging::HttpAnswer& answer = result.answer.emplace();
        refusal = values[6].kind == JsonKind::Object ? readRecords(values[6].raw, limits, {{answer}})
                                                     : Refusal{400, "answer must be an object"};
        answer.duration = std::max(answer.duration, Duration(1));
    }
    return refusal ? refusal : readText("reason", values[3], value.raw.size(), result.reason);
}

std::optional<Refusal> readOutput(const JsonValue& value, HttpLimits limits,
                                  std::vector<replica::Draft>& send)
{
    if (value.kind != JsonKind::Array)
        return Refusal{400, "send must be an array of messages"};
    limits.batchMessagesMax = messaging::outputMessagesMax;
    std::vector<DraftOrRefusal> drafts;
    readDrafts(value.raw, limits, drafts);
    if (drafts.size() > messaging::outputMessagesMax)
        return Refusal{413, "a job returns at most " + std::to_string(messaging::outputMessagesMax) +
                                " messages; return jobs that each return some of them"};
    send.reserve(drafts.size());
    for (DraftOrRefusal& draft : drafts) {
        if (const auto* wrong = std::get_if<Refusal>(&draft))
            return Refusal{wrong->status, "send: " + wrong->reason};
        send.push_back(std::move(std::get<replica::Draft>(draft)));
    }
    return std::nullopt;
}

std::optional<Refusal> readSettle(const Request& request, const Caller& caller, queues::SettleJobs& call)
{
    const HttpLimits& limits = caller.limits();
    call.queue = request.segment;
    constexpr std::array<std::string_view, 3> names{"results", "send", "take"};
    std::array<JsonValue, 3> values;
    if (auto refusal = readArguments(request.body, limits, names, values))
        return refusal;
    std::optional<Refusal> refusal;
    if (!values[2].missing()) {
        std::array<JsonValue, takeNames.size()> taker;
        call.take.emplace().queue = call.queue;
        refusal = values[2].kind == JsonKind::Object
                      ? readArguments(values[2].raw, limits, takeNames, taker)
                      : Refusal{400, R"(take must be an object, such as {"max":1})"};
        if (!refusal && !taker[4].missing() && decodeDouble(taker[4].raw) != 0.0)
            refusal = Refusal{400, "a take inside a settlement cannot wait; leave out wait"};
        if (!refusal)
            refusal = readTaker(taker, limits, *call.take);
        if (refusal)
            return refusal;
        fitIntoBudget(*call.take, caller);
    }
    if (values[0].kind == JsonKind::Array) {
        forEachElement(values[0].raw, [&](const JsonValue& element) {
            refusal = call.results.size() < resultsMax
                          ? readResult(element, limits, call.results.emplace_back())
                          : Refusal{413, "more than " + std::to_string(resultsMax) + " results"};
            return !refusal;
        });
    }
    if (!refusal && call.results.empty())
        refusal =
            Refusal{400, "results must list the outcomes of jobs: [{\"lease\": ..., \"do\": \"done\"}]"};
    if (!refusal && !values[1].missing())
        refusal = readOutput(values[1], limits, call.send);
    std::uint64_t sends = 0;
    for (const queues::JobResult& result : call.results)
        sends += result.sends;
    if (!refusal && sends != 0 && sends != call.send.size())
        refusal = Refusal{400, "the sends of the results must add up to the number of messages in send"};
    return refusal;
}

std::string_view nameOf(std::optional<messaging::JobState> state)
{
    if (!state)
        return "done";
    switch (*state) {
    case messaging::JobState::Leased:
        return "leased";
    case messaging::JobState::Dead:
        return "dead";
    case messaging::JobState::Cancelled:
        return "cancelled";
    case messaging::JobState::Waiting:
        break;
    }
    return "waiting";
}

void writeResults(JsonWriter& json, const Caller& caller, const queues::SettleJobs& call,
                  const queues::SettledJobs& jobs, bool nothing)
{
    json.key("results").beginArray();
    for (std::size_t i = 0; i < jobs.results.size(); ++i) {
        const queues::SettledJob& result = jobs.results[i];
        json.beginObject().field("lease", leaseText(call.results[i].lease));
        if (!result.lost.empty()) {
            json.field("status", "lost")
                .field("reason_code",
                       dsmsg::nameOf(result.isCancelled ? Code::JobCancelled : Code::LeaseLost))
                .field("reason", result.lost);
        } else {
            json.field("status", nothing ? "unchanged" : "ok").field("state", nameOf(result.state));
            if (result.state == messaging::JobState::Leased)
                writeLeft(json, caller.services.clock.now(), result.until, result.expires);
        }
        json.endObject();
    }
    json.endArray();
}

Response settled(const Caller& caller, const queues::SettleJobs& call, const queues::SettledJobs& jobs,
                 bool minimal)
{
    const bool anyLost =
        std::ranges::any_of(jobs.results, [](const auto& result) { return !result.lost.empty(); });
    const bool nothing = anyLost && !call.send.empty();
    const bool allDone = std::ranges::all_of(
        jobs.results, [](const auto& result) { return result.lost.empty() && !result.state; });
    Response response{.status = nothing ? leaseLost : 200, .minimal = minimal};
    JsonWriter json(response.body);
    json.beginObject().field("status", nothing ? "lost" : anyLost ? "partial" : "ok");
    if (nothing) {
        constexpr std::string_view why =
            "a lease counts no more, so nothing was settled and nothing was sent";
        json.field("code", dsmsg::nameOf(Code::LeaseLost)).field("reason", why).field("message", why);
    }
    json.field("queue", call.queue);
    if (!minimal || !allDone)
        writeResults(json, caller, call, jobs, nothing);
    if (!jobs.sent.empty()) {
        json.key("sent").beginArray();
        for (const queues::SentMessage& sent : jobs.sent) {
            json.beginObject()
                .field("seq", sent.seq)
                .field("msg_id", sent.msgId)
                .field("duplicate", sent.duplicate);
            if (sent.yielded)
                json.field("already_open", true);
            if (sent.isDropped)
                json.field("id_taken", true);
            json.endObject();
        }
        json.endArray();
    }
    if (call.take)
        writeTaken(json, caller, jobs.taken, minimal);
    json.endObject();
    return response;
}

} // namespace

void takeJobs(const Request& request, const Caller& caller)
{
    queues::TakeJobs call;
    if (const auto refusal = readTake(request, caller, call))
        return caller.refuse(*refusal);
    // The size of a job is known only when it is leased.
    if (const auto admitted = caller.services.answers.admitLarge(caller.client.account()); !admitted)
        return caller.refuse(readRefusal(admitted.error()));
    const auto show = [caller, queue = call.queue,
                       minimal = request.prefersMinimal()](const queues::TakenJobs& jobs) {
        Response response{.minimal = minimal};
        JsonWriter json(response.body);
        json.beginObject().field("status", "ok").field("queue", queue);
        writeTaken(json, caller, jobs, minimal);
        json.endObject();
        return response;
    };
    if (call.wait > Milliseconds::zero())
        caller.services.sink.idles(caller.to);
    if (call.wait > Milliseconds::zero() && request.fromProxy) {
        caller.services.sink.onStop(caller.to, [caller, show, call]() mutable {
            // Only with an id does a second take get what the first may just have been given, and no more.
            if (call.takeId.empty())
                return caller.answer(show({}));
            call.wait = Milliseconds::zero();
            caller.client.take(std::move(call), caller.answerWith(show));
        });
    }
    caller.client.take(std::move(call), caller.answerWith(show, request.rawPath, request.query));
}

void settleJobs(const Request& request, const Caller& caller)
{
    queues::SettleJobs call;
    if (const auto refusal = readSettle(request, caller, call))
        return caller.refuse(*refusal);
    queues::SettleJobs shown{call.queue, call.results, {}, call.take};
    shown.send.resize(call.send.empty() ? 0 : 1);
    const auto show = [caller, shown, minimal = request.prefersMinimal()](const queues::SettledJobs& jobs) {
        return settled(caller, shown, jobs, minimal);
    };
    // A large output goes in parts for seconds, one at a time. Meanwhile its worker must extend other leases.
    if (call.send.size() > messaging::entryMessagesMax)
        caller.services.sink.idles(caller.to);
    caller.client.settle(std::move(call), caller.answerWith(show, request.rawPath, request.query));
}

} // namespace dsmsg::api

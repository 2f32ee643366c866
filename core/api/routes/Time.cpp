// SPDX-License-Identifier: GPL-3.0-or-later
#include <array>

#include "core/api/json/ArgumentReader.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/Seconds.h"
#include "core/api/json/TimeJson.h"
#include "core/api/routes/Handlers.h"
#include "core/base/Json.h"

namespace dsmsg::api {

namespace {

/// Both stamps are read on the boot-time clock and told on the node's own clock as it was at one moment: a
/// wall clock that is set in between, or an answer that waits for earlier ones on its connection, makes the
/// exchange look slower, but never wrong.
Response exchanged(const replica::TimeStatus& time, Instant arrived, const Clock& clock)
{
    const Duration since = clock.now() - time.asOf;
    const UnixTime sent = time.localTime + since;
    Response response;
    JsonWriter(response.body)
        .beginObject()
        .field("server_receive_time", time.localTime - (time.asOf - arrived))
        .field("server_send_time", sent)
        .field("synchronized_time", time.clusterTime + since)
        .field("local_time", sent)
        .field("node_id", time.nodeId)
        .field("is_synchronized", time.synchronized)
        .field("clock_offset", time.clockOffset)
        .field("sync_accuracy", time.bound)
        .field("last_sync_time", time.lastSync)
        .field("bound", time.bound)
        .endObject();
    return response;
}

std::string inWords(const replica::TimeRound& round)
{
    if (round.good)
        return "Time synchronization completed";
    if (round.asked == 0)
        return "No peer can be reached. Cluster time continues from the last measurements.";
    const std::string count = std::to_string(round.answered) + " of " + std::to_string(round.asked);
    if (round.answered == 0)
        return count + " peers answered in time. Cluster time continues from the last measurements.";
    return count + (round.asked == 1 ? " peer answered." : " peers answered.");
}

Response synced(const replica::TimeRound& round)
{
    Response response{.status = round.good ? 200 : 206};
    JsonWriter json(response.body);
    json.beginObject()
        .field("status", round.good ? "ok" : "partial")
        .field("message", inWords(round))
        .key("sync_status");
    writeTimeSync(json, round.status);
    json.field("node_id", round.status.nodeId)
        .field("asked", round.asked)
        .field("answered", round.answered)
        .endObject();
    return response;
}

/// Unlike those of message routes, a 400 here says `error`.
Response refused(const std::string& why)
{
    Response response{.status = 400};
    JsonWriter(response.body)
        .beginObject()
        .field("status", "error")
        .field("code", nameOf(Code::Invalid))
        .field("message", why)
        .field("reason", why)
        .endObject();
    return response;
}

Result<UnixTime> readTimestamp(std::string_view body, const HttpLimits& limits)
{
    const auto invalid = [](std::string text) { return Error{Error::Kind::Invalid, std::move(text)}; };
    constexpr std::array<std::string_view, 2> names{"timestamp", "sender"};
    std::array<JsonValue, 2> values;
    if (auto refusal = readArguments(body.empty() ? "{}" : body, limits, names, values))
        return invalid(std::move(refusal->reason));
    const auto& [timestamp, sender] = values;
    if (timestamp.missing())
        return invalid("Missing timestamp parameter");
    const auto seconds = timestamp.kind == JsonKind::Number ? decodeDouble(timestamp.raw) : std::nullopt;
    if (!seconds)
        return invalid("Timestamp must be numeric: a finite number of seconds since the Unix epoch");
    if (!sender.missing() && sender.kind != JsonKind::String)
        return invalid("sender must be a string");
    return timeFromSeconds(*seconds);
}

Response corrected(const Result<timesync::CorrectedTime>& result)
{
    if (!result)
        return refused(result.error().text);
    OkJson json;
    json.field("original_timestamp", result->original).field("corrected_timestamp", result->corrected());
    writeCorrected(json, *result);
    json.field("client_clock", result->verified ? "verified" : "unverified");
    return json.finish();
}

Response wasReset(const replica::TimeStatus& time)
{
    OkJson json;
    json.field("message", "The statistics of corrections and clock skew are reset. Cluster time is "
                          "unchanged.")
        .field("timestamp", time.localTime);
    return json.finish();
}

} // namespace

/// The server's half of an exchange of four timestamps.
void tellTime(const Request& request, const Caller& caller)
{
    caller.ask(replica::GetTime{},
               [arrived = request.arrived, &clock = caller.services.clock](const replica::TimeStatus& time) {
                   return exchanged(time, arrived, clock);
               });
}

/// Asks every peer for its time, now. 206 when none answered.
void syncTime(const Request&, const Caller& caller)
{
    caller.ask(replica::SyncTime{}, synced);
}

/// A client's timestamp as cluster time.
void correctTime(const Request& request, const Caller& caller)
{
    const auto timestamp = readTimestamp(request.body, caller.limits());
    if (!timestamp)
        return caller.answer(refused(timestamp.error().text));
    caller.ask(replica::CorrectTime{*timestamp}, corrected);
}

/// Forgets the figures of clocks and corrections.
void resetTime(const Request&, const Caller& caller)
{
    caller.ask(replica::ResetTimeFigures{}, wasReset);
}

} // namespace dsmsg::api

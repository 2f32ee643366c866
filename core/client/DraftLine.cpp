// SPDX-License-Identifier: MIT
#include "core/client/DraftLine.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/UnixSeconds.h"
#include "core/client/HeadersJson.h"
#include "core/client/JsonText.h"
#include "core/client/MessageJson.h"

namespace dsmsg::client {

namespace {

Error invalid(std::string_view text, std::string_view rest = {})
{
    return Error{Error::Kind::Invalid, std::string(text).append(rest)};
}

/// Members that only a stored message has. They are ignored when it is sent to another cluster.
constexpr std::array<std::string_view, 17> storedOnly{
    "seq",       "delivery_seq", "receive_ts",       "late",       "term",     "index", "clamped",
    "lease",     "attempt",      "expires",          "expires_in", "attempts", "died",  "dead_reason",
    "time_left", "predecessors", "more_predecessors"};
/// Further members of a job that a queue has listed. In any other line they are unknown.
constexpr std::array<std::string_view, 16> jobOnly{
    "state",  "reason", "due",        "worker",          "since",       "cancelling", "history", "progress",
    "result", "awaits", "successors", "more_successors", "group_limit", "retrying",   "failed",  "flow"};

/// The send times of a stored message.
struct Times
{
    std::optional<double> ts;
    std::optional<double> original;  ///< by the sender's clock
    std::optional<double> corrected; ///< by the clock of its original cluster
    std::optional<double> error;     ///< of `corrected`
};

Result<void> readName(const JsonValue& value, const char* name, QString& out)
{
    if (value.kind != JsonKind::String && value.kind != JsonKind::Number)
        return invalid(name, " must be a string");
    // A number is kept digit for digit.
    out = value.kind == JsonKind::String ? textOf(value) : QString::fromLatin1(bytesOf(value.raw));
    return {};
}

Result<void> readNumber(const JsonValue& value, const char* name, std::optional<double>& out)
{
    out = numberOf(value);
    if (value.kind == JsonKind::String) {
        const QByteArray text = textOf(value).toUtf8();
        JsonScanner scanner = scannerOf(viewOf(text));
        JsonValue number;
        if (scanner.value(number) && scanner.atEnd())
            out = numberOf(number);
    }
    return out ? Result<void>() : invalid(name, " must be a number of seconds");
}

Result<void> readTs(const JsonValue& value, const char* name, std::optional<double>& out)
{
    if (const auto read = readNumber(value, name, out); !read)
        return read;
    const std::string why = whyNotSeconds(*out);
    return why.empty() ? Result<void>() : invalid(name, " is " + why);
}

Result<void> addHeaders(const JsonValue& value, Headers& out)
{
    const auto headers = readHeaders(value);
    if (!headers)
        return headers.error();
    out += *headers;
    return checkHeaders(out);
}

Result<void> readMember(std::string_view name, const JsonValue& value, Draft& draft, Times& times)
{
    if (name == "payload") {
        draft.payload = bytesOf(value.raw);
        return {};
    }
    if (value.kind == JsonKind::Null)
        return {};
    if (name == "msg_id")
        return readName(value, "msg_id", draft.msgId);
    if (name == "id_space")
        return readName(value, "id_space", draft.idSpace);
    if (name == "sender")
        return readName(value, "sender", draft.sender);
    if (name == "recipient") {
        const auto read = readName(value, "recipient", draft.recipient);
        return read && draft.recipient.isEmpty() ? invalid("recipient is empty; a broadcast names all")
                                                 : read;
    }
    if (name == "ts")
        return readTs(value, "ts", times.ts);
    if (name == "original_ts")
        return readTs(value, "original_ts", times.original);
    if (name == "corrected_ts")
        return readTs(value, "corrected_ts", times.corrected);
    if (name == "ttl")
        return readNumber(value, "ttl", draft.ttl);
    if (name == "headers")
        return addHeaders(value, draft.headers);
    if (name == "key")
        return readName(value, "key", draft.key);
    if (name == "group")
        return readName(value, "group", draft.group);
    if (name == "priority") {
        draft.priority = priorityOf(value);
        return draft.priority ? Result<void>() : invalid("priority must be a whole number from -9 to 9");
    }
    if (name == "keep_first") {
        draft.keepFirst = isTrue(value);
        return value.kind == JsonKind::Boolean ? Result<void>() : invalid("keep_first must be true or false");
    }
    if (name == "delay")
        return readNumber(value, "delay", draft.delay);
    if (name == "at")
        return readTs(value, "at", draft.at);
    if (name == "job") {
        const auto job = jobOptionsOf(value);
        draft.job = job.value_or(JobOptions());
        return job ? Result<void>()
                   : invalid(
                         R"(job must be an object such as {"unique": "a", "replace": true, "attempts": 3, "backoff": [1, 10], "max_time": 60, "after": ["id-1"], "after_failure": "hold", "fail_fast": true, "unique_for": "flow", "flow": "id-0"})");
    }
    if (name == "correction_metadata") {
        times.error = numberOf(JsonObject(JsonObject(value.raw)["accuracy"].raw)["confidence_interval"]);
        return {};
    }
    if (std::ranges::find(storedOnly, name) != storedOnly.end())
        return {};
    return invalid(
        "unknown member '" + std::string(name) +
        "'; a message has payload, sender, recipient, msg_id, ts, ttl, headers, key, priority, group, delay, at, keep_first and job");
}

/// Unescapes the name of a member: programs may write any character of it as an escape.
std::string plainName(std::string_view name)
{
    const std::string quoted = '"' + std::string(name) + '"';
    return textOf({JsonKind::String, quoted}).toStdString();
}

/// Preserves both times of a stored message, by stating their difference as the sender's clock offset.
void setTimes(const Times& times, Draft& draft)
{
    constexpr double offsetMax = 99 * 365.25 * 86400; // the largest offset that nodes accept
    constexpr double errorMax = 3600;                 // the largest error that nodes accept
    draft.ts = times.original ? times.original : times.ts;
    if (!times.original || !times.corrected)
        return;
    const double offset = *times.corrected - *times.original;
    const bool believed = std::abs(offset) < offsetMax;
    if (!believed)
        draft.ts = times.corrected;
    const auto micros = [](double seconds) { return Duration(std::llround(seconds * 1e6)); };
    draft.clock = {micros(believed ? offset : 0),
                   micros(std::clamp(times.error.value_or(errorMax), 0.0, errorMax))};
}

} // namespace

Result<Draft> readDraftLine(const QByteArray& line)
{
    JsonScanner scanner = scannerOf(viewOf(line));
    JsonObject object;
    if (!object.scan(scanner) || !scanner.atEnd() || !QByteArrayView(line).isValidUtf8())
        return invalid("not a JSON object on one line");
    Draft draft;
    Times times;
    const bool isJob = !object["seq"].missing() && !object["attempts"].missing();
    for (const auto& [name, value] : object) {
        if (isJob && std::ranges::find(jobOnly, name) != jobOnly.end())
            continue;
        if (const auto read = readMember(plainName(name), value, draft, times); !read)
            return read.error();
    }
    if (draft.payload.isEmpty())
        return invalid("no payload");
    if (draft.delay && draft.at)
        return invalid("give delay or at, not both");
    setTimes(times, draft);
    return draft;
}

} // namespace dsmsg::client

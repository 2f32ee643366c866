// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/DraftReader.h"

#include <algorithm>
#include <array>

#include "core/api/json/RecordJson.h"
#include "core/api/json/Seconds.h"
#include "core/base/MemberScanner.h"

namespace dsmsg::api {

namespace {

enum Member : std::size_t
{
    MsgId,
    Sender,
    Recipient,
    Payload,
    Ts,
    OriginalTs,
    Clock,
    Delay,
    FirstProperty
};

constexpr std::size_t countMembers(const auto& counts)
{
    std::size_t count = FirstProperty;
    messaging::forEachProperty([&](const messaging::Property& property, auto) {
        count += !property.name.empty() && counts(property) ? 1U : 0U;
    });
    return count;
}

constexpr std::size_t fromJobMember = countMembers([](const messaging::Property&) { return true; });
constexpr std::size_t misplacedAfter = fromJobMember + 1;
constexpr std::size_t memberCount = misplacedAfter + 1;
/// Only the untagged properties are checked for misspellings. Programs may have sent a member such as
/// "header" before a property got a similar name, and must go on working.
constexpr std::size_t watchedCount =
    countMembers([](const messaging::Property& one) { return !one.isTagged(); });

constexpr auto memberNames = [] {
    std::array<std::string_view, memberCount> names{"msg_id", "sender",      "recipient", "payload",
                                                    "ts",     "original_ts", "clock",     "delay"};
    std::size_t next = FirstProperty;
    messaging::forEachProperty([&](const messaging::Property& property, auto) {
        if (!property.name.empty())
            names[next++] = property.name;
    });
    names[fromJobMember] = "from_job";
    names[misplacedAfter] = "after";
    return names;
}();

/// Not inlined: with a constant name, GCC 12 wrongly warns that the text is copied out of bounds.
[[gnu::noinline]] Refusal wrongField(std::string_view name, std::string_view complaint)
{
    return {400, std::string(name).append(complaint)};
}

std::optional<Refusal> readField(std::string_view name, const JsonValue& value, bool& out)
{
    out = value.raw == "true";
    if (!out && !value.missing() && value.raw != "false")
        return wrongField(name, " must be true or false");
    return std::nullopt;
}

/// Leaves `out` alone when the member is absent or null. A number is read as the text of its digits.
std::optional<Refusal> readField(std::string_view name, const JsonValue& value, std::string& out)
{
    if (value.missing())
        return std::nullopt;
    if (value.kind == JsonKind::Number) {
        out = value.raw;
        return std::nullopt;
    }
    if (value.kind != JsonKind::String)
        return wrongField(name, " must be a string");
    if (const std::string_view plain = value.raw.substr(1, value.raw.size() - 2);
        !plain.contains('\\')) { // spares a string and two moves
        out.assign(plain.data(), plain.size());
        return std::nullopt;
    }
    std::optional<std::string> text = decodeString(value.raw);
    if (!text)
        return wrongField(name, " contains an unpaired surrogate");
    out = std::move(*text);
    return std::nullopt;
}

std::optional<Refusal> readField(std::string_view name, const JsonValue& value, std::optional<UnixTime>& out)
{
    if (value.missing())
        return std::nullopt;
    const auto seconds = doubleIn(value);
    if (!seconds)
        return wrongField(name, " must be a finite number of seconds since the Unix epoch");
    out = timeFromSeconds(*seconds);
    return std::nullopt;
}

std::optional<Refusal> readField(std::string_view name, const JsonValue& value, std::optional<Duration>& out)
{
    if (value.missing())
        return std::nullopt;
    out = readDuration(value);
    if (!out)
        return wrongField(name, " must be a positive number of seconds, at most 5e11");
    return std::nullopt;
}

/// Reads the priority. A value that is no number is ignored: older programs may use that name for other data.
std::optional<Refusal> readField(std::string_view, const JsonValue& value, std::optional<std::int8_t>& out)
{
    if (value.kind != JsonKind::Number)
        return std::nullopt;
    const double beyond = value.raw.starts_with('-') ? -messaging::priorityMax : messaging::priorityMax;
    out = messaging::nearestPriority(decodeDouble(value.raw).value_or(beyond));
    return std::nullopt;
}

/// Appends one header. False: its name or value is no valid text. At most one header beyond the limit is
/// kept, so that front::completeDraft() reports the excess.
bool addHeader(const JsonValue& name, const JsonValue& text, messaging::Headers& headers)
{
    if (text.kind == JsonKind::Null || headers.size() > messaging::headersMax)
        return true;
    const bool bare = text.kind == JsonKind::Number || text.kind == JsonKind::Boolean;
    auto decodedName = name.kind == JsonKind::String ? decodeString(name.raw) : std::nullopt;
    auto decodedText = bare                            ? std::optional(std::string(text.raw))
                       : text.kind == JsonKind::String ? decodeString(text.raw)
                                                       : std::nullopt;
    if (decodedName && decodedText)
        headers.emplace_back(std::move(*decodedName), std::move(*decodedText));
    return decodedName && decodedText;
}

std::optional<Refusal> readField(std::string_view name, const JsonValue& value, messaging::Headers& out)
{
    bool sound = value.missing() || value.kind == JsonKind::Object || value.kind == JsonKind::Array;
    if (value.kind == JsonKind::Object) {
        forEachMember(value.raw, [&](std::string_view rawName, const JsonValue& texts) {
            const auto add = [&](const JsonValue& text) {
                return sound = addHeader({JsonKind::String, rawName}, text, out);
            };
            if (texts.kind == JsonKind::Array)
                forEachElement(texts.raw, add);
            else
                add(texts);
            return sound;
        });
    } else if (value.kind == JsonKind::Array) {
        forEachElement(value.raw, [&](const JsonValue& pair) {
            std::vector<JsonValue> parts;
            if (pair.kind == JsonKind::Array) {
                forEachElement(pair.raw, [&](const JsonValue& part) {
                    parts.push_back(part);
                    return parts.size() <= 2;
                });
            }
            return sound = parts.size() == 2 && addHeader(parts[0], parts[1], out);
        });
    }
    return sound ? std::nullopt : std::optional(wrongField(name, headersComplaint));
}

/// {"offset": s, "error": s}: cluster time minus the client's clock is within offset +- error.
std::optional<Refusal> readClock(const JsonValue& value, const HttpLimits& limits,
                                 std::optional<timesync::StatedClock>& out)
{
    if (value.missing())
        return std::nullopt;
    constexpr std::array<std::string_view, 2> names{"offset", "error"};
    std::array<JsonValue, 2> members;
    const bool object = value.kind == JsonKind::Object &&
                        readMembers(value.raw, limits.jsonDepthMax, names, members).ok() &&
                        members[0].kind == JsonKind::Number && members[1].kind == JsonKind::Number;
    const auto offset = object ? decodeDouble(members[0].raw) : std::nullopt;
    const auto error = object ? decodeDouble(members[1].raw) : std::nullopt;
    if (!offset || !error)
        return Refusal{400, "clock must be {\"offset\": seconds, \"error\": seconds}"};
    out = {timeFromSeconds(*offset).time_since_epoch(), timeFromSeconds(*error).time_since_epoch()};
    return std::nullopt;
}

std::optional<Refusal> readProperties(std::span<const JsonValue> values, DraftForm form,
                                      const HttpLimits& limits, replica::Draft& draft)
{
    std::optional<Refusal> refusal;
    std::size_t next = FirstProperty;
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        if (refusal || property.name.empty())
            return;
        const JsonValue& value = values[next++];
        if (value.kind == JsonKind::Absent)
            return;
        if constexpr (std::is_same_v<decltype(member), decltype(&messaging::Properties::job)>) {
            // A "job" that is no object is ignored: older programs may use that name for other data.
            if (value.kind == JsonKind::Object)
                refusal = readJobOptions(value.raw, limits, draft, form);
        } else if (value.kind == JsonKind::String || !messaging::ignoresOtherThanText(member)) {
            refusal = readField(property.name, value, draft.*member);
        }
    });
    if (refusal || values[Delay].missing())
        return refusal;
    const auto delay = doubleIn(values[Delay]);
    if (!delay || *delay < 0)
        return Refusal{400, "delay must be a number of seconds, 0 or more"};
    draft.delay = timeFromSeconds(*delay).time_since_epoch();
    return std::nullopt;
}

std::optional<Refusal> readValues(const OtherMembers& others, std::span<const JsonValue> values,
                                  DraftForm form, const HttpLimits& limits, replica::Draft& draft)
{
    if (!others.misspelt.empty())
        return Refusal{400, "unknown member " + std::string(others.misspelt) + "; did you mean " +
                                std::string(others.meant) + "?"};
    if (form == DraftForm::InGraph && !values[misplacedAfter].missing())
        return Refusal{400, R"(after belongs inside job, as in "job":{"after":["resize-1"]})"};
    if (values[Sender].missing())
        draft.sender = messaging::unnamedSender;
    if (values[Recipient].missing())
        draft.recipient = messaging::everybody;
    for (const auto& [member, target] : {std::pair(MsgId, &draft.msgId), std::pair(Sender, &draft.sender),
                                         std::pair(Recipient, &draft.recipient)})
        if (auto refusal = readField(memberNames[member], values[member], *target))
            return refusal;
    const bool original = form == DraftForm::Replicated && !values[OriginalTs].missing();
    if (auto refusal = readField(memberNames[Ts], values[original ? OriginalTs : Ts], draft.ts))
        return refusal;
    if (auto refusal = readClock(values[Clock], limits, draft.clock))
        return refusal;
    if (auto refusal = readProperties(values, form, limits, draft))
        return refusal;
    // Any other value is ignored: older programs may use that name for other data.
    draft.fromJob = values[fromJobMember].raw == "true";
    setJsonPayload(draft, values[Payload].raw);
    return std::nullopt;
}

} // namespace

void setJsonPayload(replica::Draft& draft, std::string_view json)
{
    messaging::Body body = messaging::storedFormOf(json.empty() ? "\"\"" : json);
    draft.contentType = std::move(body.contentType);
    draft.payload = std::move(body.bytes);
}

std::optional<Refusal> readJobOptions(std::string_view object, const HttpLimits& limits,
                                      replica::Draft& draft, DraftForm form)
{
    messaging::Patch<messaging::JobOptions> given;
    if (const auto refusal = form == DraftForm::InGraph ? readRecords(object, limits, {targetOf(given)})
                                                        : readLeniently(object, limits, targetOf(given)))
        return Refusal{400, "job: " + refusal->reason};
    messaging::JobOptions& options = given.values;
    if (options.unique.empty() && (options.replace || given.gives(options.unique)))
        return Refusal{400, R"(job: unique must be a name, such as "sync-anna", and replace needs unique)"};
    if (options.backoff.empty() && given.gives(options.backoff))
        options.backoff = {Duration::zero()}; // as for a queue, an empty list means no pause
    if (const std::string& policy = options.afterFailure;
        given.gives(policy) && policy != "hold" && policy != "cancel" && policy != "run")
        return Refusal{400, R"(job: after_failure must be "hold", "cancel" or "run")"};
    if (options.after.empty())
        options.afterFailure.clear();
    if (options != messaging::JobOptions())
        draft.job = std::move(options);
    return std::nullopt;
}

std::optional<Refusal> readDraft(std::string_view json, DraftForm form, const HttpLimits& limits,
                                 replica::Draft& draft)
{
    std::array<JsonValue, memberCount> values;
    OtherMembers others;
    if (const auto read = readMembers(json, limits.jsonDepthMax, memberNames, values, &others, watchedCount);
        !read)
        return Refusal{400, read.error().text};
    return readValues(others, values, form, limits, draft);
}

std::size_t readDrafts(std::string_view text, const HttpLimits& limits, std::vector<DraftOrRefusal>& out,
                       DraftForm form)
{
    out.clear();
    const std::uint32_t elementDepthMax = limits.jsonDepthMax - 1;
    MemberScanner scanner(text, elementDepthMax - 1);
    if (!scanner.take('[') || scanner.at(']'))
        return 0;
    do {
        if (out.size() == 1) // the others are likely to be as long as the first
            out.reserve(std::min(text.size() / scanner.position(), limits.batchMessagesMax) + 1);
        std::array<JsonValue, memberCount> values;
        if (!scanner.at('{')) {
            out.emplace_back(Refusal{400, "a message must be an object"});
            if (!scanner.value(values[0], elementDepthMax))
                return 0;
            continue;
        }
        if (!scanner.object(memberNames, values, watchedCount))
            return 0;
        DraftOrRefusal& message = out.emplace_back();
        auto& draft = std::get<replica::Draft>(message);
        if (auto refusal = readValues(scanner.others(), values, form, limits, draft))
            message = std::move(*refusal);
    } while (out.size() <= limits.batchMessagesMax && scanner.take(','));
    return scanner.take(']') ? scanner.position() : 0;
}

} // namespace dsmsg::api

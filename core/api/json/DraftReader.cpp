// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/DraftReader.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/api/json/ArgumentReader.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/Seconds.h"
#include "core/base/HeaderText.h"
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
    Clock,
    Delay,
    FromJob,
    KeepFirst,
    FirstProperty
};

constexpr std::size_t memberCount = [] {
    std::size_t count = FirstProperty;
    messaging::forEachProperty(
        [&](const messaging::Property& property, auto) { count += property.name.empty() ? 0U : 1U; });
    return count;
}();

/// What a stored message has besides.
constexpr std::array<std::string_view, 10> storedNames{
    "original_ts",  "seq",  "corrected_ts", "receive_ts", "correction_metadata",
    "delivery_seq", "late", "clamped",      "term",       "index"};

/// The members of a message that is sent, and then `storedNames`.
constexpr auto allNames = [] {
    std::array<std::string_view, memberCount + storedNames.size()> names{
        "msg_id", "sender", "recipient", "payload", "ts", "clock", "delay", "from_job", "keep_first"};
    std::size_t next = FirstProperty;
    messaging::forEachProperty([&](const messaging::Property& property, auto) {
        if (!property.name.empty())
            names[next++] = property.name;
    });
    std::ranges::copy(storedNames, names.begin() + memberCount);
    return names;
}();
constexpr std::span memberNames = std::span(allNames).first<memberCount>();
constexpr std::size_t originalTsMember = memberCount;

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
    const auto seconds = name == "ts" ? doubleIn(value) : decodeDouble(value.raw); // ts may be in quotes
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

std::optional<Refusal> readField(std::string_view name, const JsonValue& value,
                                 std::optional<std::int8_t>& out)
{
    if (value.missing() || (value.kind == JsonKind::Number && setPriority(out, decodeDouble(value.raw))))
        return std::nullopt;
    return wrongField(name, priorityComplaint);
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
    if (auto refusal =
            value.kind == JsonKind::Object ? readArguments(value.raw, limits, names, members) : std::nullopt)
        return Refusal{400, "clock: " + refusal->reason};
    const bool object = members[0].kind == JsonKind::Number && members[1].kind == JsonKind::Number;
    const auto offset = object ? decodeDouble(members[0].raw) : std::nullopt;
    const auto error = object ? decodeDouble(members[1].raw) : std::nullopt;
    if (!offset || !error)
        return Refusal{400, "clock must be {\"offset\": seconds, \"error\": seconds}"};
    out = {timeFromSeconds(*offset).time_since_epoch(), timeFromSeconds(*error).time_since_epoch()};
    return std::nullopt;
}

std::optional<Refusal> readProperties(std::span<const JsonValue> values, const HttpLimits& limits,
                                      replica::Draft& draft)
{
    std::optional<Refusal> refusal;
    std::size_t next = FirstProperty;
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        if (refusal || property.name.empty())
            return;
        const JsonValue& value = values[next++];
        if (value.missing())
            return;
        if constexpr (!std::is_same_v<decltype(member), decltype(&messaging::Properties::job)>)
            refusal = readField(property.name, value, draft.*member);
        else if (value.kind == JsonKind::Object)
            refusal = readJobOptions(value.raw, limits, draft);
        else
            refusal = wrongField(property.name, jobComplaint);
    });
    if (refusal || values[Delay].missing())
        return refusal;
    const auto delay = decodeDouble(values[Delay].raw);
    if (!delay || *delay < 0)
        return Refusal{400, "delay must be a number of seconds, 0 or more"};
    draft.delay = timeFromSeconds(*delay).time_since_epoch();
    return std::nullopt;
}

std::optional<Refusal> readValues(const OtherMembers& others, std::span<const JsonValue> values,
                                  DraftForm form, const HttpLimits& limits, replica::Draft& draft)
{
    if (!others.first.empty())
        return unknownInMessage(decodeString(others.first).value_or(std::string(others.first)));
    if (!others.repeated.empty())
        return checkMembers(others, memberNames);
    if (values[Sender].missing())
        draft.sender = messaging::unnamedSender;
    for (const auto& [member, target] : {std::pair(MsgId, &draft.msgId), std::pair(Sender, &draft.sender),
                                         std::pair(Recipient, &draft.recipient)})
        if (auto refusal = readField(memberNames[member], values[member], *target))
            return refusal;
    const bool original = form == DraftForm::Replicated && !values[originalTsMember].missing();
    const std::size_t ts = original ? originalTsMember : std::size_t{Ts};
    if (auto refusal = readField(allNames[ts], values[ts], draft.ts))
        return refusal;
    if (auto refusal = readClock(values[Clock], limits, draft.clock))
        return refusal;
    if (auto refusal = readProperties(values, limits, draft))
        return refusal;
    for (const auto& [member, flag] :
         {std::pair(FromJob, &draft.fromJob), std::pair(KeepFirst, &draft.keepFirst)})
        if (auto refusal = readField(memberNames[member], values[member], *flag))
            return refusal;
    if (draft.recipient.empty() && (form != DraftForm::Unaddressed || !values[Recipient].missing()))
        return Refusal{400, recipientMissing};
    setJsonPayload(draft, values[Payload].raw);
    return std::nullopt;
}

} // namespace

[[gnu::cold]] Refusal unknownInMessage(std::string_view name)
{
    if (std::ranges::count(messaging::JobOptions::table.fields, name, &messaging::Field::name) > 0)
        return {400, "the member \"" + std::string(name) + R"(" belongs inside job, as in "job":{")" +
                         std::string(name) + "\":...}"};
    // The words that other systems use.
    const std::string_view meant = isOneOf(name, {"to", "queue", "topic", "subject", "channel"}) ? "recipient"
                                   : isOneOf(name, {"body", "data", "message", "text", "value"}) ? "payload"
                                   : isOneOf(name, {"id", "message_id", "job_id", "jobId"})      ? "msg_id"
                                   : name == "from"                                              ? "sender"
                                                                                                 : "";
    return unknownName("member", name, memberNames, meant);
}

bool setPriority(std::optional<std::int8_t>& priority, std::optional<double> number)
{
    if (!number || std::abs(*number) > messaging::priorityMax || std::trunc(*number) != *number)
        return false;
    priority = *number == 0 ? std::nullopt : std::optional(static_cast<std::int8_t>(*number));
    return true;
}

void setJsonPayload(replica::Draft& draft, std::string_view json)
{
    messaging::Body body = messaging::storedFormOf(json.empty() ? "\"\"" : json);
    draft.contentType = std::move(body.contentType);
    draft.payload = std::move(body.bytes);
}

std::optional<Refusal> readJobOptions(std::string_view object, const HttpLimits& limits,
                                      replica::Draft& draft)
{
    messaging::Patch<messaging::JobOptions> given;
    if (const auto refusal = readRecords(object, limits, {targetOf(given)}))
        return Refusal{400, "job: " + refusal->reason};
    messaging::JobOptions& options = given.values;
    if (options.unique.empty() && (options.replace || given.gives(options.unique)))
        return Refusal{400, R"(job: unique must be a name, such as "sync-anna", and replace needs unique)"};
    if (options.backoff.empty() && given.gives(options.backoff))
        options.backoff = {Duration::zero()}; // as for a queue, an empty list means no pause
    if (options.after.empty())
        options.afterFailure.clear();
    if (options != messaging::JobOptions())
        draft.job = std::move(options);
    return std::nullopt;
}

std::optional<Refusal> readDraft(std::string_view json, DraftForm form, const HttpLimits& limits,
                                 replica::Draft& draft)
{
    std::array<JsonValue, allNames.size()> values;
    const std::size_t count = form == DraftForm::Replicated ? allNames.size() : memberCount;
    OtherMembers others;
    if (const auto read = readMembers(json, limits.jsonDepthMax, std::span(allNames).first(count),
                                      std::span(values).first(count), &others);
        !read)
        return Refusal{400, read.error().text};
    return readValues(others, values, form, limits, draft);
}

std::size_t readDrafts(std::string_view text, const HttpLimits& limits, std::vector<DraftOrRefusal>& out)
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
        if (!scanner.object(memberNames, values))
            return 0;
        DraftOrRefusal& message = out.emplace_back();
        auto& draft = std::get<replica::Draft>(message);
        if (auto refusal = readValues(scanner.others(), values, DraftForm::Sent, limits, draft))
            message = std::move(*refusal);
    } while (out.size() <= limits.batchMessagesMax && scanner.take(','));
    return scanner.take(']') ? scanner.position() : 0;
}

} // namespace dsmsg::api

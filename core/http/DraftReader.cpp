// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/DraftReader.h"

#include <algorithm>
#include <array>

#include "core/base/MemberScanner.h"
#include "core/base/NewUuid.h"
#include "core/http/Seconds.h"

namespace dsmsg::http {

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
    Ttl,
    Key,
    Delay,
    At,
    MemberCount
};
constexpr std::array<std::string_view, MemberCount> memberNames{
    "msg_id", "sender", "recipient", "payload", "ts", "original_ts", "clock", "ttl", "key", "delay", "at"};

/// Leaves `out` alone when the member is absent or null. A number is as good as its digits.
std::optional<Refusal> readName(std::string_view name, const JsonValue& value, std::string& out)
{
    if (value.missing())
        return std::nullopt;
    if (value.kind == JsonKind::Number) {
        out = value.raw;
        return std::nullopt;
    }
    if (value.kind != JsonKind::String)
        return Refusal{400, std::string(name) + " must be a string"};
    std::optional<std::string> text = decodeString(value.raw);
    if (!text)
        return Refusal{400, std::string(name) + " holds half of a surrogate pair"};
    out = std::move(*text);
    return std::nullopt;
}

std::optional<Refusal> readTime(const JsonValue& value, std::optional<UnixTime>& out)
{
    if (value.missing())
        return std::nullopt;
    const auto seconds = doubleIn(value);
    if (!seconds)
        return Refusal{400, "ts must be a finite number of seconds since the Unix epoch"};
    out = timeFromSeconds(*seconds);
    return std::nullopt;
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

/// What counts when a queue hands the message out.
std::optional<Refusal> readForQueues(std::span<const JsonValue> values, replica::Draft& draft)
{
    if (auto refusal = readName(memberNames[Key], values[Key], draft.key))
        return refusal;
    const auto delay = doubleIn(values[Delay]);
    if (!values[Delay].missing() && (!delay || *delay < 0))
        return Refusal{400, "delay must be a number of seconds, 0 or more"};
    if (delay)
        draft.delay = timeFromSeconds(*delay).time_since_epoch();
    if (values[At].missing())
        return std::nullopt;
    const auto at = doubleIn(values[At]);
    if (!at)
        return Refusal{400, "at must be a finite number of seconds since the Unix epoch"};
    draft.at = timeFromSeconds(*at);
    return std::nullopt;
}

std::optional<Refusal> readValues(const OtherMembers& others, std::span<const JsonValue> values,
                                  DraftForm form, const HttpLimits& limits, replica::Draft& draft)
{
    if (!others.misspelt.empty())
        return Refusal{400, "unknown member " + std::string(others.misspelt) + "; did you mean " +
                                std::string(others.meant) + "?"};
    draft.sender = messaging::unnamedSender;
    draft.recipient = "all";
    for (const auto& [member, target] : {std::pair(MsgId, &draft.msgId), std::pair(Sender, &draft.sender),
                                         std::pair(Recipient, &draft.recipient)})
        if (auto refusal = readName(memberNames[member], values[member], *target))
            return refusal;
    const bool original = form == DraftForm::Replicated && !values[OriginalTs].missing();
    if (auto refusal = readTime(values[original ? OriginalTs : Ts], draft.ts))
        return refusal;
    if (auto refusal = readClock(values[Clock], limits, draft.clock))
        return refusal;
    if (!values[Ttl].missing()) {
        draft.ttl = readDuration(values[Ttl]);
        if (!draft.ttl)
            return Refusal{400, "ttl must be a positive number of seconds, at most 5e11"};
    }
    if (auto refusal = readForQueues(values, draft))
        return refusal;
    draft.payload = values[Payload].raw;
    return completeDraft(limits, draft);
}

} // namespace

std::optional<Refusal> completeDraft(const HttpLimits& limits, replica::Draft& draft)
{
    for (const auto& [member, text] : {std::pair(MsgId, &draft.msgId), std::pair(Sender, &draft.sender),
                                       std::pair(Recipient, &draft.recipient), std::pair(Key, &draft.key)}) {
        if (text->size() > limits.nameBytesMax)
            return Refusal{400, std::string(memberNames[member]) + " is longer than " +
                                    std::to_string(limits.nameBytesMax) + " bytes"};
    }
    // Browsers, curl and most libraries take these out of a path, also when they are percent-encoded.
    if (draft.recipient == "." || draft.recipient == "..")
        return Refusal{400, "a recipient cannot be named \"" + draft.recipient +
                                "\", because no URL leads to its inbox or queue; choose another name"};
    if (std::string flaw = replica::flawOf(draft); !flaw.empty())
        return Refusal{400, std::move(flaw)};
    if (draft.ts) {
        if (auto refusal = checkUnit(memberNames[Ts], *draft.ts))
            return refusal;
    }
    if (draft.at && draft.delay)
        return Refusal{400, "give delay or at, not both"};
    if (draft.at) {
        if (auto refusal = checkUnit(memberNames[At], *draft.at))
            return refusal;
    }
    if (draft.clock) {
        if (const auto checked = timesync::checkStated(*draft.clock); !checked)
            return Refusal{400, checked.error().text};
    }
    if (draft.payload.size() > limits.payloadBytesMax)
        return Refusal{413,
                       "the payload is larger than " + std::to_string(limits.payloadBytesMax) + " bytes"};
    if (draft.payload.empty())
        draft.payload = "\"\"";
    if (draft.msgId.empty())
        draft.msgId = newUuid();
    return std::nullopt;
}

std::optional<Refusal> readDraft(std::string_view json, DraftForm form, const HttpLimits& limits,
                                 replica::Draft& draft)
{
    std::array<JsonValue, MemberCount> values;
    OtherMembers others;
    if (const auto read = readMembers(json, limits.jsonDepthMax, memberNames, values, &others); !read)
        return Refusal{400, read.error().text};
    return readValues(others, values, form, limits, draft);
}

void readDrafts(std::string_view validArray, const HttpLimits& limits, std::vector<DraftOrRefusal>& out)
{
    // The array is valid already, so its own length is a depth that suffices.
    MemberScanner scanner(validArray, static_cast<std::uint32_t>(validArray.size()));
    if (!scanner.take('[') || scanner.take(']'))
        return;
    do {
        if (out.size() == 1) // the others are likely to be as long as the first
            out.reserve(std::min(validArray.size() / scanner.position(), limits.batchMessagesMax) + 1);
        std::array<JsonValue, MemberCount> values;
        JsonValue other;
        DraftOrRefusal& message = out.emplace_back();
        if (!scanner.at('{')) {
            scanner.value(other);
            message = Refusal{400, "a message must be an object"};
            continue;
        }
        scanner.object(memberNames, values);
        auto& draft = std::get<replica::Draft>(message);
        if (auto refusal = readValues(scanner.others(), values, DraftForm::Sent, limits, draft))
            message = std::move(*refusal);
    } while (out.size() <= limits.batchMessagesMax && scanner.take(','));
}

} // namespace dsmsg::http

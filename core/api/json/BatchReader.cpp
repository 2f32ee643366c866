// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/BatchReader.h"

#include <algorithm>
#include <array>

#include "core/api/json/ArgumentReader.h"
#include "core/base/HeaderText.h"
#include "core/base/Json.h"
#include "core/base/PlainText.h"

namespace dsmsg::api {

namespace {

using Batch = std::variant<std::vector<DraftOrRefusal>, Refusal>;

constexpr std::string_view spaces = " \t\r\n";

/// The media type without its parameters (RFC 9110 section 8.3.1).
bool statesLines(std::string_view contentType)
{
    const std::string_view type = contentType.substr(0, contentType.find_first_of("; \t"));
    return isOneOf(type, {"application/x-ndjson", "application/ndjson", "application/jsonl"});
}

bool isBlank(std::string_view text)
{
    return text.find_first_not_of(spaces) == std::string_view::npos;
}

/// Whether a body that does not state its form is one message a line.
bool looksLikeLines(std::string_view body, const HttpLimits& limits)
{
    body.remove_prefix(std::min(body.find_first_not_of(spaces), body.size()));
    const std::size_t end = body.find('\n');
    if (end == std::string_view::npos || isBlank(body.substr(end)))
        return false;
    constexpr std::array<std::string_view, 1> names{"messages"};
    std::array<JsonValue, 1> values;
    return readMembers(body.substr(0, end), limits.jsonDepthMax, names, values).ok() &&
           values[0].kind == JsonKind::Absent;
}

Refusal tooMany(const HttpLimits& limits)
{
    return {413, "a batch holds at most " + std::to_string(limits.batchMessagesMax) + " messages"};
}

Batch readLines(std::string_view body, const HttpLimits& limits)
{
    std::vector<DraftOrRefusal> messages;
    while (!body.empty()) {
        const std::size_t end = std::min(body.find('\n'), body.size());
        const std::string_view line = withoutMark(body.substr(0, end));
        body.remove_prefix(std::min(end + 1, body.size()));
        if (isBlank(line))
            continue;
        if (messages.size() == limits.batchMessagesMax)
            return tooMany(limits);
        replica::Draft draft;
        if (auto refusal = readDraft(line, DraftForm::Sent, limits, draft))
            messages.emplace_back(std::move(*refusal));
        else
            messages.emplace_back(std::move(draft));
    }
    if (messages.empty())
        return Refusal{400, "the batch holds no message; send one JSON object a line"};
    return messages;
}

Batch readObject(std::string_view body, const HttpLimits& limits)
{
    constexpr std::array<std::string_view, 1> names{"messages"};
    std::array<JsonValue, 1> values;
    std::vector<DraftOrRefusal> messages;
    const ArrayReader array{0, [&](std::string_view text) { return readDrafts(text, limits, messages); }};
    if (auto refusal = readArguments(body, limits, names, values, &array))
        return std::move(*refusal);
    if (values[0].kind != JsonKind::Array)
        return Refusal{400, "messages must be an array of messages; or send one message a line as "
                            "application/x-ndjson"};
    if (messages.size() > limits.batchMessagesMax)
        return tooMany(limits);
    if (messages.empty())
        return Refusal{400, "messages must hold at least one message"};
    return messages;
}

} // namespace

Batch readBatch(std::string_view contentType, std::string_view body, const HttpLimits& limits)
{
    if (statesLines(contentType) || looksLikeLines(body, limits))
        return readLines(body, limits);
    return readObject(body, limits);
}

} // namespace dsmsg::api

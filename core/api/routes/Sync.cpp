// SPDX-License-Identifier: GPL-3.0-or-later
#include <array>

#include "core/api/PageReader.h"
#include "core/api/json/ArgumentReader.h"
#include "core/api/routes/Handlers.h"
#include "core/base/Json.h"

namespace dsmsg::api {

namespace {

/// An empty body is an empty object; a negative `since` is the start, as in `after`.
std::optional<Refusal> readSince(std::string_view body, const HttpLimits& limits, Seq& since)
{
    constexpr std::array<std::string_view, 1> names{"since"};
    std::array<JsonValue, 1> values;
    if (auto refusal = readArguments(body.empty() ? "{}" : body, limits, names, values))
        return refusal;
    if (values[0].missing())
        return std::nullopt;
    std::string_view digits = values[0].raw;
    const bool negative = digits.starts_with('-');
    if (negative)
        digits.remove_prefix(1);
    const auto number = decodeCounter(digits);
    constexpr std::uint64_t seqMax = INT64_MAX;
    if (!number || *number > seqMax)
        return Refusal{400, "since must be integer"};
    since = Seq(negative ? 0 : *number);
    return std::nullopt;
}

} // namespace

/// Committed messages after a seq; bounded, so the caller goes on from `next_since` while `has_more`.
void syncMessages(const Request& request, const Caller& caller)
{
    Seq since;
    if (const auto refusal = readSince(request.body, caller.limits(), since))
        return caller.refuse(*refusal);
    const messaging::PageQuery query{
        .after = since, .limit = caller.limits().pageMax, .sender = {}, .recipient = {}};
    const auto answer = std::make_shared<PageAnswer>(
        PageReader(caller.reader(), caller.services.answers, query, caller.client.account()));
    caller.services.answers.write(caller.to.connection, [caller, since, answer] {
        const auto more = answer->page.writeMore(answer->response.body, answer->json);
        if (more && *more)
            return true;
        const WrittenPage& page = answer->page.written();
        answer->json.endArray()
            .field("has_more", page.more)
            .field("next_since", page.last.value_or(since.value))
            .endObject();
        caller.answer(more ? std::move(answer->response) : refusalResponse(readRefusal(more.error())));
        return false;
    });
}

} // namespace dsmsg::api

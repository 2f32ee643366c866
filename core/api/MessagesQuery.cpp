// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/MessagesQuery.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "core/api/FeedPosition.h"
#include "core/api/Names.h"
#include "core/api/QueryFlag.h"
#include "core/api/json/FilterReader.h"
#include "core/api/json/Seconds.h"

namespace dsmsg::api {

namespace {

using MaybeRefusal = std::optional<Refusal>;

bool allDigits(std::string_view text)
{
    return !text.empty() &&
           std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

/// Any positive whole number, however large, is cut to the greatest page.
MaybeRefusal readLimit(const Query& query, std::uint32_t max, std::uint32_t& limit)
{
    const auto text = query.find("limit");
    if (!text)
        return std::nullopt;
    if (!allDigits(*text) || text->find_first_not_of('0') == std::string_view::npos)
        return Refusal{400, "limit must be positive integer"};
    const auto parsed = std::from_chars(text->data(), text->data() + text->size(), limit);
    limit = parsed.ec == std::errc() ? std::min(limit, max) : max;
    return std::nullopt;
}

MaybeRefusal readPosition(const Query& query, std::string_view name, std::optional<std::int64_t>& given,
                          std::optional<Seq>& position)
{
    const auto text = query.find(name);
    if (!text)
        return std::nullopt;
    std::int64_t number = 0;
    const char* end = text->data() + text->size();
    const auto parsed = std::from_chars(text->data(), end, number);
    if (parsed.ec != std::errc() || parsed.ptr != end)
        return Refusal{400, std::string(name) + " must be integer"};
    given = number;
    position = Seq(static_cast<std::uint64_t>(std::max<std::int64_t>(number, 0)));
    return std::nullopt;
}

MaybeRefusal readPositions(const Query& query, MessagesQuery& asked)
{
    if (auto refusal = readPosition(query, "after", asked.after, asked.page.after))
        return refusal;
    if (auto refusal = readPosition(query, "before", asked.before, asked.page.before))
        return refusal;
    if (asked.after && asked.before)
        return Refusal{400, "after reads forwards and before reads backwards: give one of them"};
    return readClusterId(query.find("cluster_id"), asked.cluster);
}

MaybeRefusal readPageOrder(const Query& query, MessagesQuery& asked)
{
    const std::string_view order = query.find("order").value_or("seq");
    asked.byDelivery = order == "delivery";
    if (!asked.byDelivery && order != "seq")
        return Refusal{400, "order must be seq or delivery"};
    return std::nullopt;
}

MaybeRefusal readFilters(const Query& query, messaging::PageQuery& page)
{
    if (const auto sender = query.find("sender"))
        page.sender = std::string(*sender);
    if (const auto recipient = query.find("recipient"))
        page.recipient = std::string(*recipient);
    if (auto refusal = readFilter(query, page.filters))
        return refusal;
    if (auto refusal = readTime(query, "from_ts", page.from))
        return refusal;
    return readEnd(query, "to_ts", page.to);
}

MaybeRefusal readMsgId(const Query& query, const HttpLimits& limits, MessagesQuery& asked)
{
    const auto id = query.find("msg_id");
    if (!id)
        return std::nullopt;
    if (id->empty() || id->size() > limits.nameBytesMax)
        return Refusal{400, "msg_id must be 1 to " + std::to_string(limits.nameBytesMax) + " bytes"};
    constexpr std::array<std::string_view, 8> meaningless{"filter",    "after",   "before", "sender",
                                                          "recipient", "from_ts", "to_ts",  "wait"};
    for (const std::string_view name : meaningless)
        if (query.find(name))
            return Refusal{400, "msg_id names one message; leave out " + std::string(name)};
    asked.msgId = std::string(*id);
    asked.idSpace = query.findText("id_space");
    return std::nullopt;
}

MaybeRefusal readWait(const Query& query, const HttpLimits& limits, MessagesQuery& asked)
{
    const auto text = query.find("wait");
    if (!text)
        return std::nullopt;
    const double max = std::chrono::duration<double>(limits.waitMax).count();
    const auto seconds = parseSeconds(*text);
    if (!seconds || *seconds < 0 || *seconds > max)
        return Refusal{400,
                       "wait must be a number of seconds from 0 to " +
                           std::to_string(std::chrono::floor<std::chrono::seconds>(limits.waitMax).count())};
    if (asked.before)
        return Refusal{400, "wait applies only to new messages; leave out before"};
    asked.wait = std::chrono::ceil<Milliseconds>(std::chrono::duration<double>(*seconds));
    return std::nullopt;
}

} // namespace

MaybeRefusal readMessagesQuery(const std::string& raw, const HttpLimits& limits, MessagesQuery& asked)
{
    if (raw.empty())
        return std::nullopt;
    const auto query = Query::parse(raw, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    MaybeRefusal refusal = readLimit(*query, limits.pageMax, asked.page.limit);
    if (!refusal)
        refusal = readPositions(*query, asked);
    if (!refusal)
        refusal = readPageOrder(*query, asked);
    if (!refusal)
        refusal = readQueryFlag(*query, "advance", asked.advances);
    if (!refusal)
        refusal = readQueryFlag(*query, "complete", asked.isComplete);
    if (!refusal)
        refusal = readFilters(*query, asked.page);
    if (!refusal)
        refusal = readMsgId(*query, limits, asked);
    if (!refusal)
        refusal = readWait(*query, limits, asked);
    return refusal;
}

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the lists about MQTT share.
#pragma once

#include "core/api/Caller.h"
#include "core/base/Json.h"

namespace dsmsg::api {

inline constexpr std::size_t listedBytesMax = std::size_t{1} << 20; ///< of one page; it has at least one item

/// Reads the query and its `limit`. None: the request is refused, and the caller has its answer.
inline std::optional<Query> readPageQuery(const Request& request, const Caller& caller, std::size_t& limit)
{
    auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto given = query ? decodeCounter(query->find("limit").value_or("100")) : std::nullopt;
    limit = std::min<std::uint64_t>(given.value_or(0), caller.limits().pageMax);
    if (limit > 0)
        return std::move(*query);
    caller.refuse({400, query ? "limit must be a positive whole number" : query.error().text});
    return std::nullopt;
}

} // namespace dsmsg::api

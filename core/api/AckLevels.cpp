// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/AckLevels.h"
#include "core/api/Names.h"

namespace dsmsg::api {

std::optional<Refusal> readAckLevel(std::string_view name, replica::AckLevel& level)
{
    if (name == "leader")
        level = replica::AckLevel::Leader;
    else if (name == "quorum")
        level = replica::AckLevel::Quorum;
    else if (name == "all")
        level = replica::AckLevel::All;
    else
        return Refusal{400, "ack must be leader, quorum or all"};
    return std::nullopt;
}

std::optional<Refusal> readAckParameter(const std::string& rawQuery, const HttpLimits& limits,
                                        replica::AckLevel& level)
{
    if (rawQuery.empty())
        return std::nullopt;
    const auto query = Query::parse(rawQuery, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    const auto ack = query->find("ack");
    return ack ? readAckLevel(*ack, level) : std::nullopt;
}

} // namespace dsmsg::api

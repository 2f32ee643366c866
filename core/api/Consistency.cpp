// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Consistency.h"

#include "core/base/Json.h"

namespace dsmsg::api {

std::optional<Refusal> readConsistency(std::optional<std::string_view> consistency,
                                       replica::ReadBarrier& barrier)
{
    if (!consistency || consistency == "linearizable")
        barrier.level = raft::ReadLevel::Acknowledged;
    else if (consistency == "leader")
        barrier.level = raft::ReadLevel::Leader;
    else if (consistency == "local")
        barrier.level.reset();
    else
        return Refusal{400, "consistency must be local, leader or linearizable"};
    return std::nullopt;
}

std::optional<Refusal> readBarrier(const Request& request, const HttpLimits& limits,
                                   replica::ReadBarrier& barrier)
{
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    const auto minSeq = decodeCounter(query->find("min_seq").value_or("0"));
    if (!minSeq)
        return Refusal{400, "min_seq must be a seq"};
    barrier.minSeq = Seq(*minSeq);
    return readConsistency(query->find("consistency"), barrier);
}

} // namespace dsmsg::api

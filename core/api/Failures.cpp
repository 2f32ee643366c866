// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Failures.h"

#include "core/base/JsonWriter.h"

namespace dsmsg::api {

Response redirectResponse(const replica::Redirected& redirected, std::string_view path,
                          std::string_view query)
{
    Response response{.status = statusOf(front::Code::NotLeader)};
    response.location = redirected.leaderUrl;
    response.location += path;
    if (!query.empty())
        response.location.append("?").append(query);
    JsonWriter(response.body)
        .beginObject()
        .field("status", "redirect")
        .field("code", nameOf(Code::NotLeader))
        .field("leader_url", redirected.leaderUrl)
        .field("reason", "node_is_not_leader")
        .endObject();
    return response;
}

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Failures.h"

#include "core/base/JsonWriter.h"

namespace dsmsg::api {

int statusOf(front::Code code)
{
    using front::Code;
    // clang-format off
    switch (code) {
    case Code::NotLeader:       return 307;
    case Code::Invalid:         return 400;
    case Code::Unauthenticated: return 401;
    case Code::Forbidden:       return 403;
    case Code::NotFound:        return 404;
    case Code::Conflict:        return 409;
    case Code::TooLarge:        return 413;
    case Code::OverLimit:       return 429;
    case Code::Unavailable:     return 503;
    case Code::LimitReached:
    case Code::DiskFull:        return 507;
    case Code::Internal:        break;
    }
    // clang-format on
    return 500;
}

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
        .field("leader_url", redirected.leaderUrl)
        .field("reason", "node_is_not_leader")
        .endObject();
    return response;
}

} // namespace dsmsg::api

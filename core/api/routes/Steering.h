// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/api/Caller.h"
#include "core/api/SteeringGuard.h"
#include "core/api/json/ArgumentReader.h"

namespace dsmsg::api {

/// Why this request may not change the node or the cluster.
inline std::optional<Refusal> changeRefusal(const Request& request, const Caller& caller)
{
    return steeringRefusal(request, caller.services.allowedOrigins);
}

} // namespace dsmsg::api

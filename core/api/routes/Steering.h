// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/api/Caller.h"
#include "core/api/SteeringGuard.h"
#include "core/api/json/ArgumentReader.h"

namespace dsmsg::api {

/// Why this request may not change the node or the cluster. `parameters`: those that the query may have.
inline std::optional<Refusal> changeRefusal(const Request& request, const Caller& caller,
                                            Names parameters = {})
{
    auto refusal = steeringRefusal(request, caller.services.allowedOrigins);
    return refusal ? refusal : checkParameters(request, caller.limits(), parameters);
}

} // namespace dsmsg::api

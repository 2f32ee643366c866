// SPDX-License-Identifier: GPL-3.0-or-later
//
// Holds a request against the signature of its route, before the handler reads it. What a handler would
// ignore is refused, because without it the request means something else: ?recipent=bob would return the
// messages to everybody. The handlers check the values, and the members of the bodies that they read.
#pragma once

#include <optional>

#include "core/api/Routes.h"

namespace dsmsg::api {

/// Refuses a parameter that the route does not declare, a second value for one that is no list, and members
/// in the body of a route that takes none. `route` is one of allRoutes().
std::optional<Refusal> checkParameters(const Route& route, const Request& request, const HttpLimits& limits);

} // namespace dsmsg::api

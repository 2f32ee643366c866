// SPDX-License-Identifier: GPL-3.0-or-later
//
// The acknowledgement a client asks for, by name: of `?ack=` and of a `pub` frame.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/api/Names.h"
#include "core/node/Gateway.h"

namespace dsmsg::api {

/// Accepts "leader", "quorum" or "all", and refuses any other name.
std::optional<Refusal> readAckLevel(std::string_view name, replica::AckLevel& level);
/// Of a query's `ack`; leaves `level` alone when there is none.
std::optional<Refusal> readAckParameter(const std::string& rawQuery, const HttpLimits& limits,
                                        replica::AckLevel& level);

} // namespace dsmsg::api

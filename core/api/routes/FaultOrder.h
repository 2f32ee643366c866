// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string_view>

#include "core/api/Names.h"
#include "core/node/Faults.h"

namespace dsmsg::api {

/// Reads and checks the body of POST /faults. None: `order` holds the fault.
std::optional<Refusal> readFaultOrder(std::string_view body, const HttpLimits& limits,
                                      node::FaultOrder& order);

} // namespace dsmsg::api

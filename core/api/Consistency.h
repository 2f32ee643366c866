// SPDX-License-Identifier: GPL-3.0-or-later
//
// How fresh a read of replicated data must be (API.md, Reading): the parameters `consistency` and `min_seq`,
// and the header `Prefer: fresh`.
#pragma once

#include <optional>
#include <string_view>

#include "core/api/Names.h"
#include "core/replica/Requests.h"

namespace dsmsg::api {

/// Sets `barrier.level`. Without `consistency`, a read sees every acknowledged write.
std::optional<Refusal> readConsistency(std::optional<std::string_view> consistency,
                                       replica::ReadBarrier& barrier);
/// Reads `consistency` and `min_seq` from the query.
std::optional<Refusal> readBarrier(const Request& request, const HttpLimits& limits,
                                   replica::ReadBarrier& barrier);

} // namespace dsmsg::api

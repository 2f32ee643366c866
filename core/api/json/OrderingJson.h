// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/JsonWriter.h"
#include "core/messaging/Access.h"
#include "core/node/OrderingStatus.h"

namespace dsmsg::api {

/// 0 of nothing.
double share(std::uint64_t part, std::uint64_t whole);

void writeOrdering(JsonWriter& json, const node::OrderingStatus& status);

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/JsonWriter.h"
#include "core/messaging/Access.h"
#include "core/node/OrderingStatus.h"

namespace dsmsg::http {

/// 0 of nothing.
double share(std::uint64_t part, std::uint64_t whole);

/// {buffer_size, ..., sample_deliverable_messages}. The sample has what `holder` may read; null: everything.
void writeOrdering(JsonWriter& json, const node::OrderingStatus& status, const messaging::Token* holder);

} // namespace dsmsg::http

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/JsonWriter.h"
#include "core/messaging/Bridges.h"

namespace dsmsg::api {

/// Writes the bridges as an array. `last`: the last seq of the cluster.
void writeBridges(JsonWriter& json, const messaging::BridgeRegistry::Bridges& bridges, Seq last,
                  UnixTime now);

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an owner has, as JSON.
#pragma once

#include "core/base/JsonWriter.h"
#include "core/state/owners/OwnerReport.h"

namespace dsmsg::api {

/// Writes the members `owns`, `things`, `own_names` and `shared_names`.
void writeOwned(JsonWriter& json, const messaging::OwnerReport& report);
/// Writes all members of an owner that has left.
void writeLeaver(JsonWriter& json, const messaging::OwnerReport& report);

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of a route: those that its row names, and the failures that follow from its front::Operation.
#pragma once

#include "core/api/Routes.h"
#include "core/api/openapi/SchemaWriter.h"

namespace dsmsg::api::openapi {

/// `signature` holds the members of Route::signature.
void writeResponses(JsonWriter& json, SchemaWriter& schemas, const Route& route,
                    const std::vector<Member>& signature);
/// The failures that writeResponses() refers to, by name.
void writeSharedResponses(JsonWriter& json, SchemaWriter& schemas);

} // namespace dsmsg::api::openapi

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/api/openapi/Notation.h"

namespace dsmsg::api::openapi {

/// The definitions of the folder schemas/, and those that follow from the tables of messages and records:
/// Given... as a client writes the fields, and Shown... as a node does.
Definitions allSchemas();

} // namespace dsmsg::api::openapi

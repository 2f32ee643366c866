// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/api/openapi/Notation.h"

namespace dsmsg::api::openapi {

/// The definitions of the folder schemas/, and the two that list the properties of a message:
/// GivenProperties as a client writes them, and ShownProperties as a node does.
Definitions allSchemas();

} // namespace dsmsg::api::openapi

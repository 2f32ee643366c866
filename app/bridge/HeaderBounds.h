// SPDX-License-Identifier: GPL-3.0-or-later
//
// Fits the headers of another engine to the bounds of a node, so that a node never refuses a message for
// them.
#pragma once

#include "core/client/Types.h"

namespace dsmsg::bridge {

/// The header that is appended when others were removed. Its text is their number.
inline constexpr const char* omittedHeadersName = "dsmsg-omitted-headers";

/// Removes the headers that are beyond the bounds, and keeps the order of the others. Returns whether it has
/// removed any.
bool fitHeaders(client::Headers& headers);

} // namespace dsmsg::bridge

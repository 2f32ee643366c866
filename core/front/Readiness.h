// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "core/node/NodeStatus.h"

namespace dsmsg::front {

/// Why the node cannot serve; empty when it can.
std::string problemOf(const node::NodeStatus& status);

} // namespace dsmsg::front

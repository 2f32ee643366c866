// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides what is wrong with the nodes, the members and the limits. Each node judges by what it sees itself.
#pragma once

#include <span>

#include "core/api/concerns/Bounds.h"
#include "core/api/concerns/Concern.h"

namespace dsmsg::api {

std::vector<Concern> judgeCluster(const node::NodeStatus& node, std::span<const Bound> bounds,
                                  const messaging::Token* viewer = nullptr);

} // namespace dsmsg::api

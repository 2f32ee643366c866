// SPDX-License-Identifier: GPL-3.0-or-later
//
// Small graphs of jobs, as clients and workers send them: fan-outs, joins, chains and mixtures.
#pragma once

#include "app/sim/checkers/Checker.h"
#include "core/base/Random.h"

namespace dsmsg::sim {

/// The ids begin with `name`. Some jobs also wait for one of the `earlier` ids.
std::vector<replica::Draft> drawGraph(Random& random, const std::string& name,
                                      std::span<const std::string> earlier);
/// Now and then makes the flow of this job unique or fail fast, or has it join that of an `earlier` job.
void drawFlowOptions(Random& random, replica::Draft& first, std::span<const std::string> earlier);
GraphView viewOf(std::span<const replica::Draft> graph);

} // namespace dsmsg::sim

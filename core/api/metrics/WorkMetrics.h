// SPDX-License-Identifier: GPL-3.0-or-later
//
// The counters and histograms of the cluster's work. Their sums over the nodes have each event once.
#pragma once

#include "core/api/metrics/PrometheusText.h"
#include "core/node/WorkCounts.h"

namespace dsmsg::api {

void writeWork(PrometheusText& text, const node::WorkCounts& work);

} // namespace dsmsg::api

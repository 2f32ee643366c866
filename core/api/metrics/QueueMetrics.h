// SPDX-License-Identifier: GPL-3.0-or-later
//
// The gauges of queues, and of the names of their jobs.
#pragma once

#include "core/api/metrics/PrometheusText.h"
#include "core/queues/QueueQueries.h"

namespace dsmsg::api {

void writeQueues(PrometheusText& text, const queues::QueueReport& report);

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/monitor/work/WorkConcerns.h"

namespace dsmsg::monitor::work {

/// The nodes' findings as the overview shows them. Each kind names its worst cases and sums up the rest, so
/// the list stays short on a cluster with thousands of queues.
QList<Concern> wordsOf(const QList<Finding>& findings);

} // namespace dsmsg::monitor::work

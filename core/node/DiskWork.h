// SPDX-License-Identifier: GPL-3.0-or-later
//
// Code shared by the two threads that write to the disk: LogWorker and ApplyWorker.
#pragma once

#include <chrono>

namespace dsmsg::node {

/// Between two steps of background work, so that the entries that arrive meanwhile go first.
constexpr std::chrono::milliseconds maintenancePause{5};
constexpr std::chrono::milliseconds fullDiskRetry{250};
constexpr const char* fullDisk = "the disk is full";

} // namespace dsmsg::node

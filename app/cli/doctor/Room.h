// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reports what uses the space on the disk of each node, and when the disk will be full.
#pragma once

#include "app/cli/doctor/Finding.h"

namespace dsmsg::doctor {

/// One finding for each status that reports its disk usage.
Findings examineRoom(const std::vector<QJsonObject>& statuses);

} // namespace dsmsg::doctor

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reports when the nodes' certificates, their authorities and the tokens expire, with the nodes' warnings.
#pragma once

#include "app/cli/doctor/Finding.h"

namespace dsmsg::doctor {

/// One finding for each kind that a status names. `now` is Unix time.
Findings examineExpiries(const std::vector<QJsonObject>& statuses, double now);

} // namespace dsmsg::doctor

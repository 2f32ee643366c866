// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks whether the cluster requires tokens, and how long the caller's token remains valid.
#pragma once

#include "app/cli/doctor/Finding.h"

namespace dsmsg::doctor {

/// `statuses`: of the nodes that answered. `whoami`: one node's description of the token in use; may be
/// empty. There are no findings if all nodes run a version without tokens.
Findings examineAccess(const std::vector<QJsonObject>& statuses, const QJsonObject& whoami);

} // namespace dsmsg::doctor

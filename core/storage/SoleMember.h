// SPDX-License-Identifier: GPL-3.0-or-later
//
// The configuration that a restored or recovered cluster begins with.
#pragma once

#include <string>

#include "core/messaging/Store.h"
#include "core/raft/Configuration.h"

namespace dsmsg::storage {

/// A configuration with one voter. Its new cluster id records that `state` is shared with the former cluster
/// (messaging/Lineage.h).
raft::Configuration soleMember(ServerId server, const std::string& nodeId, const std::string& url,
                               const ClusterId& former, const messaging::AppliedState& state);

} // namespace dsmsg::storage

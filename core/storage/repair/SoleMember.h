// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first node of a cluster that is restored, salvaged or recovered.
#pragma once

#include <functional>
#include <string>

#include <QString>

#include "core/messaging/Lineage.h"
#include "core/raft/Configuration.h"
#include "core/storage/state/StateStore.h"

namespace dsmsg::storage {

/// The cluster that the data comes from, and up to where its seqs stay valid.
struct Former
{
    ClusterId cluster;
    messaging::Shared shared;
};

/// A configuration with one voter. Its new cluster id records what it shares with the former cluster.
raft::Configuration soleMember(ServerId server, const std::string& nodeId, const std::string& url,
                               const Former& former);

/// Creates the data directory of such a voter; `fill` writes its state. The directory may be missing, empty,
/// a link or a mount point. Refused: it has files other than lost+found. An error leaves it unchanged.
Result<raft::Configuration> makeSoleMember(const QString& dataDirectory, const std::string& nodeId,
                                           const std::string& url,
                                           const std::function<Result<Former>(StateStore&)>& fill);

} // namespace dsmsg::storage

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Two ways back for an operator whose cluster is gone, both to a cluster of one node under a new cluster id,
// so that nothing of the old cluster can ever mix with it; the others join it anew.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <QString>

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/storage/repair/RestoredTokens.h"
#include "core/storage/snapshots/Backup.h"

namespace dsmsg::storage {

struct RestoredCluster
{
    ClusterId cluster; ///< new
    ServerId server;   ///< the new incarnation of its only node
    BackupTotals totals;
    BackupHeader header;
    RestoredTokens tokens;
};

/// Makes the data directory of a node whose state is the backup's. `url` is normalised. Refused: the
/// directory is not empty (SoleMember.h). A failed restore leaves nothing behind. Busy: `stopped`, which is
/// polled, returned true.
Result<RestoredCluster> restoreBackup(const QString& file, const QString& dataDirectory,
                                      const std::string& nodeId, const std::string& url,
                                      const std::function<bool()>& stopped = {},
                                      const UnwantedTokens& unwanted = {});

struct RecoveredNode
{
    ClusterId formerCluster;
    ClusterId cluster; ///< new
    std::string node;
    ServerId server;    ///< new
    LogIndex lastIndex; ///< of the log as it was found
    messaging::AppliedState applied;
    std::vector<std::string> certain;   ///< a sentence each
    std::vector<std::string> mayBeLost; ///< same
    std::vector<std::string> next;      ///< what to do now
    RestoredTokens tokens;              ///< once the whole log is applied
};

enum class Loss : std::uint8_t
{
    Accepted,
    Refused ///< recovery fails with Invalid, unless the node was its cluster's only voter
};

/// Makes the node of this directory the only member of a new cluster, for when the majority of the old one is
/// gone for good. Its log is kept, committed or not. May be repeated. Refused: in use, or the node never
/// belonged to a cluster. Corrupt: what is stored cannot be trusted; restore a backup instead.
Result<RecoveredNode> recoverAsSoleMember(const QString& dataDirectory, const std::string& url,
                                          const UnwantedTokens& unwanted = {}, Loss loss = Loss::Accepted);

} // namespace dsmsg::storage

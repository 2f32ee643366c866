// SPDX-License-Identifier: GPL-3.0-or-later
//
// The last resort for a node that has no peer and no backup: the readable part of its directory becomes the
// first node of a new cluster. The damaged directory stays as it is.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <QString>

#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/storage/repair/RestoredTokens.h"

namespace dsmsg::storage {

struct SalvageOrder
{
    QString damaged;
    QString dataDirectory; ///< as for makeSoleMember()
    std::string nodeId;
    std::string url; ///< normalised
    UnwantedTokens unwanted{};
    std::function<bool()> stopped{}; ///< polled; true aborts the salvage with Busy
};

struct SalvagedNode
{
    ClusterId cluster; ///< new
    messaging::AppliedState state;
    std::vector<messaging::SeqRange> lostSeqs; ///< their messages could not be read
    std::vector<std::string> missing;          ///< one sentence for each loss
    RestoredTokens tokens;                     ///< only a lock, if they could not be read
};

/// NotFound: nothing can be read. Refused: a directory is in use, or the new one is not empty.
Result<SalvagedNode> salvage(const SalvageOrder& order);

} // namespace dsmsg::storage

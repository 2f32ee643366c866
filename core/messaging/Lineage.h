// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which cluster succeeds which. A restored or recovered cluster shares the first messages of the former one
// and gives the numbers after them out anew. A subscriber that comes with a position of the former cluster
// can only go on without a loss when it is told how far both are the same.
//
// The answer is part of the new cluster id, because that is the one thing that every node of a cluster has
// and keeps: those that join later, those of earlier versions, logs, snapshots and backups. Without the
// former id, the new one looks as random as any.
#pragma once

#include <optional>

#include "core/base/Ids.h"
#include "core/base/Random.h"

namespace dsmsg::messaging {

/// The last numbers that two clusters have in common.
struct Shared
{
    Seq seq;
    DeliverySeq delivery;
    bool operator==(const Shared&) const = default;
};

/// A new id for the cluster that goes on from `former` after `shared`.
ClusterId idOfSuccessor(const ClusterId& former, const Shared& shared, Random& random);
/// None: `cluster` does not go on from `former` directly, or was made by a version that does not tell.
std::optional<Shared> sharedWith(const ClusterId& former, const ClusterId& cluster);

} // namespace dsmsg::messaging

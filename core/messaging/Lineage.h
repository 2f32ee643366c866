// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which cluster succeeds which. A restored or recovered cluster shares the first messages of the former one
// and reuses the numbers after them. A subscriber with a position from the former cluster can resume without
// loss only if it is told the last position that both have in common.
//
// That position is encoded in the new cluster id, because the id is kept everywhere: by nodes that join
// later, by nodes of earlier versions, and in logs, snapshots and backups. Without the former id, the new one
// looks as random as any.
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
/// Decodes from the id `cluster` what it shares with `former`. None: `cluster` is not the direct successor of
/// `former`, or its id is from a version without lineage.
std::optional<Shared> sharedWith(const ClusterId& former, const ClusterId& cluster);

} // namespace dsmsg::messaging

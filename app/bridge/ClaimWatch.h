// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides whether a bridge may go on from the position that it finds.
//
// A position of another cluster means nothing here, and taking it would stop that cluster's bridge. So the
// bridge waits for its operator. The exception is the cluster from whose backup this one was restored: the
// two share their first messages. That cluster may still run, as when a copy is restored for a test, so its
// bridge must first be silent for a while.
#pragma once

#include "app/bridge/Settings.h"
#include "app/bridge/Side.h"
#include "core/base/Clock.h"

namespace dsmsg::bridge {

inline constexpr std::chrono::seconds claimRenewalInterval{10};

/// The last seq that `cluster` shares with `former`; none: it was not restored from that one.
std::optional<quint64> lastSharedSeq(const QString& former, const QString& cluster);

class ClaimWatch
{
public:
    /// Fails with the reason why the bridge must wait. An empty `clusterId` is unknown, and fits any claim.
    Result<void> check(const BridgeSettings& bridge, const Claim& claim, const QString& clusterId,
                       Instant now);

private:
    QString served_;       ///< the cluster whose position this process has found to be its own
    Claim watched_;        ///< another cluster's claim, as it was first seen
    Instant since_;        ///< when watched_ was first seen
    bool isAlive_ = false; ///< that claim has changed since. Stays true while its bridge restarts
};

} // namespace dsmsg::bridge

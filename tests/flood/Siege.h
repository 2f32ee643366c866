// SPDX-License-Identifier: GPL-3.0-or-later
//
// A crowd at the leader of a cluster whose regular clients go on sending: what becomes of them, of the node's
// memory and of its leadership.
#pragma once

#include "tests/flood/Crowd.h"
#include "tests/support/process/ProcessCluster.h"

namespace dsmsg::flood {

struct SiegePlan
{
    Manner manner = Manner::Connections;
    std::size_t guests = 10'000;
    double timesCapacity = 3; ///< Manner::Requests
    std::size_t regulars = 64;
    int calmSeconds = 10; ///< measured before the crowd comes and after it has gone
    int seconds = 60;     ///< of the crowd
    bool tls = false;     ///< the nodes have certificates whose authority Qt's default configuration trusts
};

struct SiegeFigures
{
    double before = 0, during = 0, after = 0; ///< messages of the regular clients a second
    double flood = 0;                         ///< messages of the crowd a second
    std::size_t present = 0;                  ///< of the crowd, most at once
    std::uint64_t turnedOut = 0;
    qint64 residentBefore = 0, residentMost = 0; ///< kB, of the leader
    quint64 termBefore = 0, termAfter = 0;

    /// The requirements that were not met, in words; empty: all were met.
    QStringList findings() const;
};

/// The cluster has a leader.
SiegeFigures besiege(test::ProcessCluster& cluster, const SiegePlan& plan);

} // namespace dsmsg::flood

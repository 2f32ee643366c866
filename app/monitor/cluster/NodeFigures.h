// SPDX-License-Identifier: GPL-3.0-or-later
//
// The figures of a node's newest sample, for QML: NaN where they are not known, or there is no sample yet.
#pragma once

#include "app/monitor/cluster/Figures.h"
#include "app/monitor/cluster/Sample.h"

namespace dsmsg::monitor {

struct NodeFigures
{
    bool serving = false;
    double term = unknown;
    QString leaderId;
    QString leaderUrl;
    double commit = unknown;
    double applied = unknown;
    double lastIndex = unknown;
    double durableIndex = unknown;
    double firstIndex = unknown;
    double snapshotIndex = unknown;
    double committedSeq = unknown;
    double deliveredSeq = unknown;
    double acknowledgedPerS = unknown;
    double appliedPerS = unknown;
    double p50Ms = unknown; ///< also NaN when nothing was sent
    double p95Ms = unknown;
    double p99Ms = unknown;
    double fsyncMs = unknown;
    double freeBytes = unknown;
    QString diskFailure;
    double clusterTs = unknown;
    double boundMs = unknown;             ///< of cluster time; NaN: not synchronised
    double electionTimeoutMs = unknown;   ///< a leader has none
    double held = unknown;                ///< messages that wait for their delivery
    double pending = unknown;             ///< submissions without an answer
    double connections = unknown;
    int subscribers = 0;
    int faults = 0;
    QString explain;
};

NodeFigures figuresOf(const Sample& sample);

} // namespace dsmsg::monitor

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/cluster/NodeFigures.h"

namespace dsmsg::monitor {

NodeFigures figuresOf(const Sample& sample)
{
    const bool leads = sample.role == Role::Leader;
    return {.serving = sample.serving,
            .term = double(sample.term),
            .leaderId = sample.leaderId,
            .leaderUrl = sample.leaderUrl,
            .commit = double(sample.commit),
            .applied = double(sample.applied),
            .lastIndex = double(sample.logLast),
            .durableIndex = double(sample.logDurable),
            .firstIndex = double(sample.logFirst),
            .snapshotIndex = double(sample.snapshot),
            .committedSeq = double(sample.committedSeq),
            .deliveredSeq = double(sample.deliveredSeq),
            .acknowledgedPerS = sample.acknowledgedPerS,
            .appliedPerS = sample.appliedPerS,
            .p50Ms = orUnknown(sample.p50Ms),
            .p95Ms = orUnknown(sample.p95Ms),
            .p99Ms = orUnknown(sample.p99Ms),
            .fsyncMs = orUnknown(sample.fsyncMs),
            .freeBytes = double(sample.freeBytes),
            .diskFailure = sample.diskFailure,
            .clusterTs = sample.clusterTs,
            .boundMs = msOrUnknown(sample.bound),
            .electionTimeoutMs = leads ? unknown : orUnknown(sample.electionTimeoutMs),
            .held = sample.queues.value("held", unknown),
            .pending = sample.queues.value("submissions", unknown),
            .connections = sample.queues.value("connections", unknown),
            .subscribers = sample.subscribers,
            .faults = sample.faults,
            .explain = sample.explain};
}

} // namespace dsmsg::monitor

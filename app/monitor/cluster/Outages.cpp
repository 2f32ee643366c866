// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/cluster/Outages.h"

#include <algorithm>

#include <QDateTime>

#include "app/monitor/cluster/NodeModel.h"

namespace dsmsg::monitor {

namespace {

/// The cluster time of a sample, or of a later moment; by this machine's clock if the node knows none.
double clusterTimeAt(const Sample& sample, qint64 momentMs)
{
    if (sample.clusterTs > 0)
        return sample.clusterTs + double(momentMs - sample.receivedMs) / 1000;
    return double(QDateTime::currentMSecsSinceEpoch() - (monotonicMs() - momentMs)) / 1000;
}

} // namespace

// The texts are English like those of the nodes, and NodeWords.cpp translates them.

std::optional<RaftEvent> NodeOutage::look(const NodeState& node)
{
    const SamplePtr sample = node.sample();
    if (!sample || gone_ == !node.answers())
        return std::nullopt;
    gone_ = !gone_;
    RaftEvent event;
    event.nodeId = node.name();
    event.term = sample->term;
    event.clusterTs = clusterTimeAt(*sample, gone_ ? sample->receivedMs : monotonicMs());
    if (!gone_) {
        event.kind = QStringLiteral("node_back");
        event.text = QStringLiteral("The node answers the monitor again.");
        return event;
    }
    event.cause = node.problem();
    event.kind = node.leads() ? QStringLiteral("leader_gone") : QStringLiteral("node_gone");
    event.text = node.leads() ? QStringLiteral("The leader has stopped answering the monitor.")
                              : QStringLiteral("The node has stopped answering the monitor.");
    return event;
}

RaftEvent eventOf(ClusterOutage outage, const NodeModel& nodes)
{
    RaftEvent event;
    for (const NodeState* node : nodes.nodes()) {
        if (const SamplePtr sample = node->sample()) {
            event.term = std::max(event.term, sample->term);
            event.clusterTs = std::max(event.clusterTs, clusterTimeAt(*sample, monotonicMs()));
        }
    }
    switch (outage) {
    case ClusterOutage::NoLeader:
        event.kind = QStringLiteral("no_leader");
        event.text = QStringLiteral("The cluster has no leader.");
        break;
    case ClusterOutage::NoMajority:
        event.kind = QStringLiteral("no_majority");
        event.text = QStringLiteral("No majority: too few nodes answer and can store messages.");
        break;
    case ClusterOutage::Over:
        event.kind = QStringLiteral("majority_back");
        event.text = QStringLiteral("A majority of the nodes is back.");
        break;
    }
    return event;
}

} // namespace dsmsg::monitor

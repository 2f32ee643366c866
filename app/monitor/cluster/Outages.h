// SPDX-License-Identifier: GPL-3.0-or-later
//
// Events that the monitor writes itself. A node that has died reports nothing, and no node reports a leader
// that dies together with the majority. So the nodes' own events miss the start of an outage.
#pragma once

#include <optional>

#include "app/monitor/cluster/NodeState.h"
#include "app/monitor/cluster/Sample.h"

namespace dsmsg::monitor {

class NodeModel;

/// Follows the link to one node.
class NodeOutage
{
public:
    /// An event if the node has stopped answering since the last call, or answers again.
    std::optional<RaftEvent> look(const NodeState& node);

private:
    bool gone_ = false;
};

enum class ClusterOutage
{
    NoLeader,
    NoMajority,
    Over
};

RaftEvent eventOf(ClusterOutage outage, const NodeModel& nodes);

} // namespace dsmsg::monitor

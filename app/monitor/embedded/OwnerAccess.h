// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the monitor's way into its embedded cluster open, whatever becomes of the cluster's tokens. The nodes
// get an administrator's token of their own, as by --admin-token-file, when they refuse the monitor. That
// token also closes a node, so they have it only while the cluster has tokens.
#pragma once

namespace dsmsg::monitor {

class ClusterMonitor;
class EmbeddedCluster;

/// From now on `monitor` connects to the nodes whenever they have started. `embedded` outlives it.
void connectAsOwner(EmbeddedCluster& embedded, ClusterMonitor& monitor);

} // namespace dsmsg::monitor

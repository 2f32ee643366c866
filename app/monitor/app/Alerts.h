// SPDX-License-Identifier: GPL-3.0-or-later
//
// What of a cluster is worth a notification: the leader or the quorum lost, that it is back, and each
// new kind of trouble with the work. A cluster that finds its first leader after it was connected is no news.
#pragma once

#include <QObject>
#include <QSet>

#include "app/monitor/app/Notifier.h"

namespace dsmsg::monitor {

class ClusterMonitor;
class NodeState;
class WorkWatch;

class Alerts : public QObject
{
    Q_OBJECT

public:
    /// All outlive it.
    Alerts(ClusterMonitor& cluster, WorkWatch& work, Notifier& notifier, QObject* parent = nullptr);

private:
    void onLeaderLost();
    void onQuorumLost();
    void onLeaderFound(const NodeState* leader);
    void onWorkJudged();

    ClusterMonitor& cluster_;
    WorkWatch& work_;
    Notifier& notifier_;
    bool missing_ = false; ///< something was lost, and told
    QSet<int> toldKinds_;  ///< of concerns, since the work last had none
};

} // namespace dsmsg::monitor

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides which changes of a cluster cause a notification: the loss of the leader or the quorum, its return,
// and each new kind of concern with the work. The first leader after connecting causes none.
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
    QSet<QString> toldKinds_; ///< of concerns, since the work last had none
};

} // namespace dsmsg::monitor

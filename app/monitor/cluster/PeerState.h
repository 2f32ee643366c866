// SPDX-License-Identifier: GPL-3.0-or-later
//
// One peer as one node sees it: the link between them, and, on the leader, how far the peer has come. GUI
// thread only.
#pragma once

#include <QJsonObject>
#include <QObject>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/Figures.h"
#include "app/monitor/cluster/Sample.h"

namespace dsmsg::monitor {

class NodeState;

/// A peer's figures for QML. An unknown value is -1, or NaN for clocks.
struct PeerFigures
{
    QString url;
    bool alive = false;
    QString state;
    bool voter = true;
    double next = -1;
    double match = -1;
    double inflight = -1;
    double lag = -1;
    double lastAckMs = -1;
    double rttMs = -1;
    double offsetMs = unknown;
    double boundMs = unknown;
};

/// One peer as a node sees it. Lives as long as its NodeState.
class PeerState : public QObject, private PeerFigures
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("made by NodeState")
    Q_MOC_INCLUDE("app/monitor/cluster/NodeState.h")
    Q_PROPERTY(dsmsg::monitor::NodeState* node READ node CONSTANT) ///< who sees it so
    Q_PROPERTY(QString id READ id CONSTANT)
    Q_PROPERTY(QString url MEMBER url NOTIFY changed)
    Q_PROPERTY(bool alive MEMBER alive NOTIFY changed)
    Q_PROPERTY(QString state MEMBER state NOTIFY changed)
    Q_PROPERTY(bool voter MEMBER voter NOTIFY changed)
    Q_PROPERTY(double next MEMBER next NOTIFY changed)
    Q_PROPERTY(double match MEMBER match NOTIFY changed)
    Q_PROPERTY(double inflight MEMBER inflight NOTIFY changed)
    Q_PROPERTY(double lag MEMBER lag NOTIFY changed)
    Q_PROPERTY(double lastAckMs MEMBER lastAckMs NOTIFY changed)
    Q_PROPERTY(double rttMs MEMBER rttMs NOTIFY changed)
    Q_PROPERTY(double offsetMs MEMBER offsetMs NOTIFY changed)
    Q_PROPERTY(double boundMs MEMBER boundMs NOTIFY changed)
    /// Seconds since the node last heard of it; -1: never. From /status.
    Q_PROPERTY(double lastHeardS READ lastHeardS NOTIFY changed)
    Q_PROPERTY(double delayMs READ delayMs NOTIFY changed) ///< round trip of the clock exchange, NaN unknown
    Q_PROPERTY(QString problem MEMBER problem_ NOTIFY changed) ///< of the link to it, in words; "" none

public:
    PeerState(const QString& id, NodeState* node);
    void take(const PeerSample& sample);
    /// `url`: its key in the maps of /status. `nowTs`: cluster time, for how long ago it was heard.
    void takeStatus(const QJsonObject& status, const QString& url, double nowTs);

    NodeState* node() const { return node_; }
    QString id() const { return id_; }
    const PeerFigures& figures() const { return *this; }
    double lastHeardS() const { return lastHeardS_; }
    double delayMs() const { return delayMs_; }

Q_SIGNALS:
    void changed();

private:
    NodeState* const node_;
    const QString id_;
    PeerSample sample_;
    double lastHeardS_ = -1;
    double delayMs_ = unknown;
    QString problem_;
};

} // namespace dsmsg::monitor

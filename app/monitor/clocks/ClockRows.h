// SPDX-License-Identifier: GPL-3.0-or-later
//
// Clocks as rows on a common axis. Without an observer: cluster time minus each node's own clock, as the API
// reports it. With one: the clocks of its peers minus its own, as it measures them. Changed rows are updated
// twice a second. The axis (`reachMs` to both sides) grows at once but shrinks after a delay, so that bands
// do not jump.
#pragma once

#include <vector>

#include <QPointer>
#include <QTimer>
#include <QVariantMap>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/ClusterMonitor.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class ClockRows : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(dsmsg::monitor::ClusterMonitor* cluster READ cluster WRITE setCluster NOTIFY sourceChanged)
    Q_PROPERTY(dsmsg::monitor::NodeState* observer READ observer WRITE setObserver NOTIFY sourceChanged)
    /// The observer's answer to GET /clock, for what its samples do not have.
    Q_PROPERTY(QVariantMap details MEMBER details_ NOTIFY sourceChanged)
    Q_PROPERTY(bool active READ active WRITE setActive NOTIFY activeChanged)
    Q_PROPERTY(double reachMs READ reachMs NOTIFY reachChanged)

public:
    explicit ClockRows(QObject* parent = nullptr);

    ClusterMonitor* cluster() const { return cluster_; }
    void setCluster(ClusterMonitor* cluster);
    NodeState* observer() const { return observer_; }
    void setObserver(NodeState* observer);
    bool active() const { return refresh_.isActive(); }
    void setActive(bool active);
    double reachMs() const { return reachMs_; }

    /// The reach that shows `greatest`, coming from `reach`: 1, 2 or 5 times a power of ten.
    static double reachFor(double greatest, double reach);

Q_SIGNALS:
    void sourceChanged();
    void activeChanged();
    void reachChanged();

private:
    struct Row
    {
        QString name;
        QPointer<QObject> clock;
        double offsetMs = 0;
        double boundMs = 0;
        double drift = 0;
        double delayMs = 0;
        double agoS = 0;
        QString exchanges;
        int freshness = 0;
        bool operator==(const Row&) const = default;
    };
    Row ofNode(NodeState* node) const;
    Row ofPeer(PeerState* peer) const;
    void update();

    QPointer<ClusterMonitor> cluster_;
    QPointer<NodeState> observer_;
    QVariantMap details_;
    Rows<Row> rows_;
    double reachMs_ = 0.05;
    QTimer refresh_;
};

} // namespace dsmsg::monitor

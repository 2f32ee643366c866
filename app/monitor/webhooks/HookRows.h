// SPDX-License-Identifier: GPL-3.0-or-later
//
// The hooks of a cluster. Each node counts only the requests that it got, so every node is asked, and the
// counts are added up. A node that is slow to answer does not hold up the others.
#pragma once

#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/EachNode.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

/// The field `entry` of a row is an element of GET /cluster/hooks, with the counts of all nodes and a
/// `state`: "refused" if its last request was refused, else "active", or "" before its first event. Those
/// that refuse come first.
class HookRows : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(
        dsmsg::monitor::ClusterMonitor* cluster READ cluster WRITE setCluster NOTIFY questionChanged REQUIRED)
    Q_PROPERTY(bool active MEMBER active_ NOTIFY questionChanged) ///< false: nothing is asked
    /// The only hook to read; "": all. Its `refusals` are then those of all nodes, each with its `node`.
    Q_PROPERTY(QString name MEMBER name_ NOTIFY questionChanged)
    Q_PROPERTY(QString search MEMBER search_ NOTIFY searchChanged) ///< a part of the name, in any case
    /// Set while the user points at a row: every row keeps its place.
    Q_PROPERTY(bool steady MEMBER steady_ NOTIFY steadyChanged)
    Q_PROPERTY(bool known MEMBER known_ NOTIFY stateChanged)     ///< some node has answered
    Q_PROPERTY(int total READ total NOTIFY stateChanged)         ///< without the search
    Q_PROPERTY(QVariantMap first READ first NOTIFY stateChanged) ///< the entry of the first row; empty: none
    Q_PROPERTY(QStringList silent MEMBER silent_ NOTIFY stateChanged) ///< the nodes whose counts are missing
    Q_PROPERTY(QString error MEMBER error_ NOTIFY stateChanged)       ///< why no node has answered
    Q_PROPERTY(QString curl READ curl NOTIFY stateChanged)

public:
    explicit HookRows(QObject* parent = nullptr);

    /// Reads at once, also if refreshing is off.
    Q_INVOKABLE void refresh();

    ClusterMonitor* cluster() const { return nodes_.cluster(); }
    void setCluster(ClusterMonitor* cluster);
    int total() const { return int(hooks_.size()); }
    QVariantMap first() const { return hooks_.value(0); }
    QString curl() const { return nodes_.curl(); }

Q_SIGNALS:
    void questionChanged();
    void searchChanged();
    void steadyChanged();
    void stateChanged();

private:
    void tick();
    void addUp();
    QList<QVariantMap> found() const;

    EachNode nodes_;
    QTimer asking_;
    QTimer adding_; ///< once for the answers that come together
    Rows<QVariantMap> rows_;
    QList<QVariantMap> hooks_;
    QString name_;
    QString search_;
    QStringList silent_;
    QString error_;
    bool active_ = false;
    bool steady_ = false;
    bool known_ = false;
    bool forced_ = false;
};

} // namespace dsmsg::monitor

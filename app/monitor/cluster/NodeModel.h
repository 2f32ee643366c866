// SPDX-License-Identifier: GPL-3.0-or-later
//
// The nodes in the order of their names, as a list for QML. Rows come and go with members, never with
// figures: those change in the NodeState of the row.
#pragma once

#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/NodeState.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class NodeModel : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("ClusterMonitor.nodes")

public:
    explicit NodeModel(QObject* parent = nullptr);

    Q_INVOKABLE dsmsg::monitor::NodeState* at(int row) const;
    Q_INVOKABLE dsmsg::monitor::NodeState* byId(const QString& id) const; ///< null: none
    NodeState* byUrl(const QUrl& url) const;
    const std::deque<NodeState*>& nodes() const { return nodes_.all(); }

    void insert(NodeState* node);
    void remove(NodeState* node);
    void clear();

private:
    int placeOf(const NodeState* node) const; ///< its sorted position among the other nodes

    Rows<NodeState*> nodes_;
};

} // namespace dsmsg::monitor

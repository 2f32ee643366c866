// SPDX-License-Identifier: GPL-3.0-or-later
//
// What happened, newest first, of all nodes together, ordered by cluster time. At most 10 000: the oldest go.
#pragma once

#include <QHash>
#include <QVariantMap>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/Sample.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class EventModel : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("ClusterMonitor.events")

public:
    enum Severity
    {
        Note,    ///< routine: a vote, a compaction
        Notable, ///< a leader, a member
        Warning, ///< a peer lost, an election, a fault
        Critical ///< storage failed, contradiction
    };
    Q_ENUM(Severity)
    static constexpr int capacity = 10'000;
    explicit EventModel(QObject* parent = nullptr);

    /// An event that is there already is ignored: the ids of a node only rise. The id 0 is always added.
    void add(const RaftEvent& event);
    void clear();
    const RaftEvent& event(int row) const { return events_[row]; }
    static Severity severityOf(const QString& kind);
    /// The events that are at most so many seconds away from a time, the oldest first; of more than `most`
    /// those nearest to it.
    Q_INVOKABLE QVariantList around(double clusterTs, double seconds, int most) const;

private:
    Rows<RaftEvent> events_;          ///< newest first
    QHash<QString, quint64> lastIds_; ///< by node
};

} // namespace dsmsg::monitor

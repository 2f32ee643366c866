// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/cluster/EventModel.h"

#include <algorithm>

#include <QDateTime>

#include "app/monitor/cluster/Figures.h"
#include "app/monitor/cluster/NodeWords.h"

namespace dsmsg::monitor {

EventModel::EventModel(QObject* parent)
    : RowModel(parent)
    , events_(*this, {{"nodeId", &RaftEvent::nodeId},
                      {"kind", &RaftEvent::kind},
                      {"text", [](const RaftEvent& event) { return nodeWords(event.text); }},
                      {"cause", [](const RaftEvent& event) { return nodeWords(event.cause); }},
                      {"term", &RaftEvent::term},
                      {"logIndex", [](const RaftEvent& event) { return orMinusOne(event.index); }},
                      {"peer", &RaftEvent::peer},
                      {"clusterTs", &RaftEvent::clusterTs},
                      {"boundMs", [](const RaftEvent& event) { return msOrUnknown(event.bound); }},
                      {"severity", [](const RaftEvent& event) { return severityOf(event.kind); }},
                      {"timeText",
                       [](const RaftEvent& event) { // local
                           return QDateTime::fromMSecsSinceEpoch(qint64(event.clusterTs * 1000))
                               .toString(QStringLiteral("HH:mm:ss.zzz"));
                       }}})
{
}

void EventModel::add(const RaftEvent& event)
{
    // The events of Outages.h have no id.
    if (event.id != 0) {
        quint64& last = lastIds_[event.nodeId];
        if (event.id <= last)
            return;
        last = event.id;
    }
    const auto place =
        std::lower_bound(events_.begin(), events_.end(), event.clusterTs,
                         [](const RaftEvent& other, double ts) { return other.clusterTs > ts; });
    const int row = int(place - events_.begin());
    if (row >= capacity)
        return;
    if (count() == capacity)
        events_.remove(capacity - 1);
    events_.insert(row, event);
}

void EventModel::clear()
{
    events_.clear();
    lastIds_.clear();
}

EventModel::Severity EventModel::severityOf(const QString& kind)
{
    static const QHash<QString, Severity> severities{
        {QStringLiteral("storage_failed"), Critical}, {QStringLiteral("contradiction"), Critical},
        {QStringLiteral("disk_full"), Critical},      {QStringLiteral("election_started"), Warning},
        {QStringLiteral("stepped_down"), Warning},    {QStringLiteral("peer_lost"), Warning},
        {QStringLiteral("fault_on"), Warning},        {QStringLiteral("disk_stall"), Warning},
        {QStringLiteral("clock_jump"), Warning},      {QStringLiteral("time_unsynchronized"), Warning},
        {QStringLiteral("removal_late"), Warning},    {QStringLiteral("clock_slewed"), Notable},
        {QStringLiteral("leader_elected"), Notable},  {QStringLiteral("transferring"), Notable},
        {QStringLiteral("peer_found"), Notable},      {QStringLiteral("snapshot_installed"), Notable},
        {QStringLiteral("formed"), Notable},          {QStringLiteral("member_changed"), Notable},
        {QStringLiteral("member_removed"), Notable},  {QStringLiteral("fault_off"), Notable},
        {QStringLiteral("disk_recovered"), Notable},  {QStringLiteral("set_back"), Critical},
        {QStringLiteral("node_gone"), Warning},       {QStringLiteral("leader_gone"), Critical},
        {QStringLiteral("no_leader"), Critical},      {QStringLiteral("no_majority"), Critical},
        {QStringLiteral("node_back"), Notable},       {QStringLiteral("majority_back"), Notable},
    };
    return severities.value(kind, Note);
}

QVariantList EventModel::around(double clusterTs, double seconds, int most) const
{
    const auto later = [](const RaftEvent& event, double ts) { return event.clusterTs > ts; };
    const auto row = [&](double ts) {
        return int(std::lower_bound(events_.begin(), events_.end(), ts, later) - events_.begin());
    };
    int first = row(clusterTs + seconds);
    int last = row(clusterTs - seconds);
    while (last - first > most) {
        const double before = clusterTs - event(last - 1).clusterTs;
        const double after = event(first).clusterTs - clusterTs;
        before > after ? --last : ++first;
    }
    QVariantList found;
    for (int i = last - 1; i >= first; --i)
        found.append(get(i));
    return found;
}

} // namespace dsmsg::monitor

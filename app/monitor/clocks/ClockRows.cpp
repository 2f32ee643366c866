// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/clocks/ClockRows.h"

#include <algorithm>
#include <cmath>

#include "app/monitor/cluster/Figures.h"
#include "qml/Ui/Format.h"
#include "qml/Ui/chart/Ticks.h"

namespace dsmsg::monitor {

namespace {

constexpr double leastReachMs = 0.05;

QVariantMap mapAt(const QVariantMap& map, const QString& key)
{
    return map.value(key).toMap();
}

double numberAt(const QVariantMap& map, const QString& key)
{
    bool ok = false;
    const double number = map.value(key).toDouble(&ok);
    return ok ? number : unknown;
}

} // namespace

ClockRows::ClockRows(QObject* parent)
    : RowModel(parent)
    , rows_(*this, {{"name", &Row::name},
                    {"clock", [](const Row& row) { return row.clock.data(); }}, // for the drawer
                    {"offsetMs", &Row::offsetMs},
                    {"boundMs", &Row::boundMs},
                    {"drift", &Row::drift},
                    {"delayMs", &Row::delayMs},
                    {"agoS", &Row::agoS},
                    {"exchanges", &Row::exchanges},
                    {"freshness", &Row::freshness}})
{
    refresh_.setInterval(1000);
    connect(&refresh_, &QTimer::timeout, this, &ClockRows::update);
    connect(this, &ClockRows::sourceChanged, this, &ClockRows::update);
}

void ClockRows::setCluster(ClusterMonitor* cluster)
{
    if (cluster_ == cluster)
        return;
    cluster_ = cluster;
    Q_EMIT sourceChanged();
}

void ClockRows::setObserver(NodeState* observer)
{
    if (observer_ == observer)
        return;
    observer_ = observer;
    details_.clear(); // of another
    Q_EMIT sourceChanged();
}

void ClockRows::setActive(bool active)
{
    if (active == refresh_.isActive())
        return;
    if (active) {
        refresh_.start();
        update();
    } else {
        refresh_.stop();
    }
    Q_EMIT activeChanged();
}

double ClockRows::reachFor(double greatest, double reach)
{
    const double wanted = ui::niceStep(std::max(greatest * 1.15, leastReachMs), 1);
    return wanted > reach || greatest < reach / 3.5 ? wanted : reach;
}

ClockRows::Row ClockRows::ofNode(NodeState* node) const
{
    const QVariantMap sync = mapAt(node->status(), QStringLiteral("time_sync"));
    const double last = numberAt(sync, QStringLiteral("last_sync_time"));
    return {.name = node->name(),
            .clock = node,
            .offsetMs = node->clockOffsetMs(),
            .boundMs = node->figures().boundMs,
            .drift = node->driftPpm() / 1e6,
            .delayMs = numberAt(sync, QStringLiteral("network_delay")) * 1000,
            .agoS = last > 0 ? std::max(0.0, node->figures().clusterTs - last) : unknown,
            .exchanges = {},
            .freshness = static_cast<int>(node->freshness())};
}

ClockRows::Row ClockRows::ofPeer(PeerState* peer) const
{
    const QVariantMap sync = mapAt(details_, QStringLiteral("time_synchronization"));
    const QVariantMap known = mapAt(mapAt(sync, QStringLiteral("peers")), peer->figures().url);
    const QVariantMap drift = mapAt(
        mapAt(mapAt(details_, QStringLiteral("clock_skew_analysis")), QStringLiteral("peer_statistics")),
        peer->figures().url);
    const QVariantMap exchanges = mapAt(known, QStringLiteral("exchanges"));
    return {.name = peer->id(),
            .clock = peer,
            .offsetMs = peer->figures().offsetMs,
            .boundMs = peer->figures().boundMs,
            .drift = numberAt(drift, QStringLiteral("drift_rate")),
            .delayMs = peer->figures().rttMs,
            .agoS = numberAt(known, QStringLiteral("since_exchange")),
            .exchanges =
                exchanges.isEmpty()
                    ? QString()
                    : tr("%1 of %2")
                          .arg(ui::Format::count(exchanges.value(QStringLiteral("accepted")).toDouble()))
                          .arg(ui::Format::count(exchanges.value(QStringLiteral("attempts")).toDouble())),
            .freshness = observer_ ? static_cast<int>(observer_->freshness()) : 0};
}

void ClockRows::update()
{
    if (!refresh_.isActive())
        return;
    QList<Row> wanted;
    if (observer_) {
        for (PeerState* peer : observer_->peers())
            wanted.append(ofPeer(peer));
    } else if (cluster_) {
        for (NodeState* node : cluster_->nodes()->nodes())
            wanted.append(ofNode(node));
    }
    rows_.become(wanted, [](const Row& row) { return row.clock.data(); });
    double greatest = 0;
    for (const Row& row : rows_)
        greatest =
            std::fmax(greatest, std::fmax(std::abs(row.offsetMs), std::abs(row.offsetMs) + row.boundMs));
    if (const double reach = reachFor(greatest, reachMs_); reach != reachMs_) {
        reachMs_ = reach;
        Q_EMIT reachChanged();
    }
}

} // namespace dsmsg::monitor

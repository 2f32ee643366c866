// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/RetainedBranch.h"

#include <algorithm>

#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::monitor {

namespace {

constexpr int retainedPerCall = 1000;

} // namespace

RetainedBranch::RetainedBranch(QObject* parent)
    : QObject(parent)
{
    listing_.setRoute(QStringLiteral("listRetained"));
    removing_.setRoute(QStringLiteral("setRetained"));
    connect(&listing_, &ApiCall::answered, this, &RetainedBranch::takeListed);
    connect(&removing_, &ApiCall::answered, this, &RetainedBranch::takeRemoved);
    connect(&listing_, &ApiCall::busyChanged, this, &RetainedBranch::busyChanged);
    connect(&removing_, &ApiCall::busyChanged, this, &RetainedBranch::busyChanged);
}

void RetainedBranch::setCluster(ClusterMonitor* cluster)
{
    listing_.setCluster(cluster);
    removing_.setCluster(cluster);
    Q_EMIT clusterChanged();
}

void RetainedBranch::count(const QString& branch)
{
    if (busy())
        return;
    branch_ = branch;
    topics_.clear();
    removed_ = 0;
    list({});
}

void RetainedBranch::list(const QString& from)
{
    const QString below = branch_ + QStringLiteral("/#");
    const bool fits = std::size_t(below.toUtf8().size()) <= messaging::filterBytesMax;
    listing_.setQuery({{QStringLiteral("filter"), fits ? below : branch_},
                       {QStringLiteral("limit"), retainedPerCall},
                       {QStringLiteral("from"), from}});
    listing_.run();
}

void RetainedBranch::takeListed()
{
    if (!listing_.ok()) {
        // A call that ends without an error text was cleared, because the monitor changed clusters.
        topics_.clear();
        if (!listing_.error().isEmpty())
            Q_EMIT counted(branch_, 0, listing_.error());
        return;
    }
    const QVariantMap answer = listing_.answer();
    for (const QVariant& message : answer.value(QStringLiteral("messages")).toList()) {
        // A recipient from HTTP may have "+" as a level, which the filter takes for a wildcard.
        const QString topic = message.toMap().value(QStringLiteral("recipient")).toString();
        if (topic == branch_ || topic.startsWith(branch_ + u'/'))
            topics_.append(topic);
    }
    if (const QString next = answer.value(QStringLiteral("next")).toString(); !next.isEmpty())
        list(next);
    else
        Q_EMIT counted(branch_, int(topics_.size()), {});
}

void RetainedBranch::remove()
{
    QVariantList messages;
    for (const QString& topic : topics_.mid(removed_, retainedPerCall))
        messages.append(
            QVariantMap{{QStringLiteral("topic"), topic}, {QStringLiteral("text"), QStringLiteral("")}});
    if (messages.isEmpty())
        return;
    removing_.setBody(QVariantMap{{QStringLiteral("messages"), messages}});
    removing_.run();
}

void RetainedBranch::takeRemoved()
{
    if (!removing_.ok() && removing_.error().isEmpty())
        return;
    if (removing_.ok())
        removed_ = std::min(removed_ + retainedPerCall, int(topics_.size()));
    if (removing_.ok() && removed_ < topics_.size())
        remove();
    else
        Q_EMIT removed(removed_, removing_.error());
}

} // namespace dsmsg::monitor

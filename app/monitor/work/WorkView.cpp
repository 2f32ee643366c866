// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/work/WorkView.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrlQuery>

#include "core/client/Answers.h"

namespace dsmsg::monitor::work {

namespace {

/// Sets sight and problem, and returns the answer if it has the list `name`.
QJsonObject openListing(const client::HttpReply& reply, QStringView name, Listing& listing)
{
    QJsonObject answer = QJsonDocument::fromJson(reply.body).object();
    if (reply.status == 200 && answer.value(name).isArray()) {
        listing.sight = Sight::Seen;
        return answer;
    }
    listing.sight = reply.status == 401 || reply.status == 403 ? Sight::Hidden : Sight::Failed;
    listing.problem = reply.status == 0 ? reply.problem : client::readReason(reply.body);
    if (listing.problem.isEmpty())
        listing.problem = QStringLiteral("HTTP %1").arg(reply.status);
    return {};
}

QueueLoad readLoad(const QJsonValue& queue)
{
    return {.name = queue[u"queue"].toString(),
            .waiting = queue[u"ready"].toDouble() + queue[u"blocked"].toDouble(),
            .running = queue[u"leased"].toDouble(),
            .dead = queue[u"dead"].toDouble(),
            .oldestS = queue[u"oldest_age"].toDouble(),
            .idleS = queue[u"idle"].toDouble(),
            .paused = queue[u"paused"].toBool(),
            .counted = queue[u"ready_counted"].toBool(true)};
}

QueueTotals totalsOf(const QList<QueueLoad>& queues)
{
    QueueTotals totals;
    for (const QueueLoad& queue : queues) {
        totals.waiting += queue.waiting;
        totals.running += queue.running;
        totals.dead += queue.dead;
        totals.queuesWithDead += queue.dead > 0 ? 1 : 0;
    }
    return totals;
}

} // namespace

QueuePage readQueuePage(const client::HttpReply& reply)
{
    QueuePage page;
    const QJsonObject answer = openListing(reply, u"queues", page);
    if (page.sight != Sight::Seen)
        return page;
    const QJsonArray queues = answer[u"queues"].toArray();
    for (const auto& queue : queues)
        page.queues.append(readLoad(queue));
    page.count = answer[u"count"].toDouble(double(queues.size()));
    const QJsonValue sums = answer[u"sums"];
    page.older = !sums.isObject();
    if (page.older) {
        page.totals = totalsOf(page.queues);
        page.whole = queues.size() < QUrlQuery(reply.url).queryItemValue(QStringLiteral("limit")).toInt();
        return page;
    }
    page.whole = !answer[u"own_only"].toBool();
    page.totals = {.waiting = sums[u"ready"].toDouble() + sums[u"blocked"].toDouble(),
                   .running = sums[u"leased"].toDouble(),
                   .dead = sums[u"dead"].toDouble(),
                   .done = sums[u"done"].toDouble(),
                   .queuesWithDead = sums[u"queues_with_dead"].toDouble()};
    return page;
}

InboxPage readInboxPage(const client::HttpReply& reply)
{
    InboxPage page;
    const QJsonObject answer = openListing(reply, u"inboxes", page);
    const QJsonArray inboxes = answer[u"inboxes"].toArray();
    for (const auto& inbox : inboxes)
        page.inboxes.append(
            {inbox[u"recipient"].toString(), inbox[u"lag"].toDouble(), inbox[u"oldest_age"].toDouble(-1)});
    std::ranges::stable_sort(page.inboxes, std::greater(), &InboxLoad::waiting);
    page.count = answer[u"count"].toDouble();
    page.counted = answer[u"counted"].toBool(true);
    page.older = page.sight == Sight::Seen && !answer.contains(u"matching");
    page.whole = page.older ? double(inboxes.size()) >= page.count : !answer[u"own_only"].toBool();
    return page;
}

QList<Bridge> readBridges(const QVariantMap& status)
{
    QList<Bridge> bridges;
    const QJsonArray all = status.value(QStringLiteral("bridges")).toJsonArray();
    for (const auto& bridge : all)
        bridges.append({bridge[u"name"].toString(), bridge[u"works"].toBool(), bridge[u"trouble"].toString(),
                        bridge[u"set_aside"].toDouble()});
    return bridges;
}

QList<Expiry> readExpiries(const QVariantMap& status)
{
    QList<Expiry> expiries;
    const QJsonArray all = status.value(QStringLiteral("expiries")).toJsonArray();
    for (const auto& expiry : all) {
        if (expiry[u"warning"].isString())
            expiries.append({status.value(QStringLiteral("node_id")).toString(), expiry[u"kind"].toString(),
                             expiry[u"expires"].toDouble(), expiry[u"warning"].toString()});
    }
    return expiries;
}

QList<FillingDisk> readFillingDisk(const QVariantMap& status)
{
    const QJsonValue disk = status.value(QStringLiteral("disk")).toJsonValue();
    if (!disk[u"warning"].isString())
        return {};
    return {{status.value(QStringLiteral("node_id")).toString(), disk[u"full_in"].toDouble(),
             disk[u"advice"].toString()}};
}

QString quoted(const QString& text, qsizetype lettersMax)
{
    constexpr QChar isolate(0x2068);
    constexpr QChar endOfIsolate(0x2069);
    QString line = text.left(lettersMax).simplified();
    line.removeIf([](QChar letter) { return letter.unicode() >= 0x2066 && letter.unicode() <= 0x2069; });
    if (!line.isEmpty() && line.back().isHighSurrogate())
        line.chop(1);
    if (text.size() > lettersMax)
        line += QChar(0x2026);
    return isolate + line + endOfIsolate;
}

} // namespace dsmsg::monitor::work

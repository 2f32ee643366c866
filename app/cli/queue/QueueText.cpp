// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/QueueText.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Console.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

namespace {

quint64 countIn(const QJsonObject& object, const char* name)
{
    return quint64(std::max<qint64>(object.value(QLatin1String(name)).toInteger(), 0));
}

QString numberIn(const QJsonObject& object, const char* name)
{
    return grouped(countIn(object, name));
}

/// While a node reads a backlog, the number is a lower bound.
QString readyIn(const client::QueueStatus& queue)
{
    return grouped(queue.ready) + (queue.readyCounted ? QString() : QStringLiteral("+"));
}

QString withUnit(double seconds)
{
    return QString::number(seconds, 'g', 12) + QLatin1String(" s");
}

QStringList workersIn(const QJsonObject& queue)
{
    Table table({{"worker"}, {"seq", true}, {"attempt", true}, {"for", true}});
    const QJsonArray workers = queue.value(QLatin1String("workers")).toArray();
    for (const auto& value : workers) {
        const QJsonObject worker = value.toObject();
        const QString name = printable(worker.value(QLatin1String("worker")).toString());
        for (const auto& entry : worker.value(QLatin1String("messages")).toArray()) {
            const QJsonObject message = entry.toObject();
            table.addRow({{name.isEmpty() ? QStringLiteral("-") : name},
                          {QString::number(countIn(message, "seq"))},
                          {numberIn(message, "attempt")},
                          {sinceNow(message.value(QLatin1String("since")).toDouble())}});
        }
    }
    return workers.isEmpty() ? QStringList() : table.lines();
}

} // namespace

QStringList queuesInWords(const QList<client::QueueStatus>& queues)
{
    QList<Table::Column> columns{{"queue"},      {"ready", true},  {"at work", true}, {"delayed", true},
                                 {"dead", true}, {"oldest", true}, {"blocked", true}, {"done", true}};
    if (std::ranges::any_of(queues, &client::QueueStatus::paused))
        columns.append({"state"});
    Table table(columns);
    for (const client::QueueStatus& queue : queues) {
        QList<Table::Cell> cells{{printable(queue.queue)},
                                 {readyIn(queue)},
                                 {grouped(queue.leased)},
                                 {grouped(queue.delayed)},
                                 {grouped(queue.dead), queue.dead > 0 ? Style::Bad : Style::Plain},
                                 {queue.oldestAge ? durationInShort(*queue.oldestAge) : QStringLiteral("-")},
                                 {grouped(queue.blocked)},
                                 {queue.totals ? grouped(queue.totals->done) : QStringLiteral("-")}};
        if (queue.paused)
            cells.append({QStringLiteral("paused"), Style::Bold});
        table.addRow(cells);
    }
    return table.lines();
}

QStringList queueInWords(const client::QueueStatus& queue)
{
    QString line = QStringLiteral("%1: %2 ready, %3 at work, %4 delayed, %5 dead")
                       .arg(printable(queue.queue), readyIn(queue), grouped(queue.leased),
                            grouped(queue.delayed), grouped(queue.dead));
    if (queue.blocked > 0)
        line += QStringLiteral(", %1 blocked").arg(grouped(queue.blocked));
    if (queue.oldestAge)
        line += QStringLiteral("; the oldest has waited for %1").arg(durationInShort(*queue.oldestAge));
    QStringList lines{line};
    if (const auto& totals = queue.totals)
        lines.append(QStringLiteral("in total: %1 sent, %2 done, %3 retried, %4 dead, %5 dropped")
                         .arg(grouped(totals->sent), grouped(totals->done), grouped(totals->retried),
                              grouped(totals->dead), grouped(totals->dropped)));
    if (queue.totals && queue.totals->expired > 0)
        lines.last() +=
            QStringLiteral(", of which %1 expired before they were done").arg(grouped(queue.totals->expired));
    const QJsonObject answer = QJsonDocument::fromJson(queue.json).object();
    for (const auto& value : answer.value(QLatin1String("blocked_keys")).toArray()) {
        const QJsonObject busy = value.toObject();
        const QJsonValue key = busy.value(QLatin1String("key"));
        const bool isOne = countIn(busy, "waiting") == 1;
        lines.append(QStringLiteral("%1 with the key %2 %3 for seq %4")
                         .arg(isOne ? QStringLiteral("1 message")
                                    : numberIn(busy, "waiting") + QLatin1String(" messages"),
                              key.isString() ? printable(key.toString()) : QStringLiteral("of that message"),
                              isOne ? QStringLiteral("waits") : QStringLiteral("wait"))
                         .arg(countIn(busy, "seq")));
    }
    return lines + workersIn(answer) + settingsInWords(queue.settings);
}

QStringList settingsInWords(const client::QueueSettings& settings)
{
    QStringList pauses;
    for (const double pause : settings.backoff.value_or(QList<double>()))
        pauses.append(withUnit(pause));
    const quint64 attempts = settings.attempts.value_or(0);
    QStringList lines{
        QStringLiteral("lease %1; %2, with pauses of %3; a dead message %4")
            .arg(withUnit(settings.lease.value_or(0)),
                 attempts == 0 ? QStringLiteral("attempts without end") : attemptsInWords(attempts),
                 pauses.isEmpty() ? QStringLiteral("0 s") : pauses.join(QLatin1String(", ")),
                 settings.deadHoldsKey.value_or(false) ? QStringLiteral("holds those of its key")
                                                       : QStringLiteral("lets those of its key pass"))};
    QStringList limits;
    if (settings.concurrency.value_or(0) > 0)
        limits.append(grouped(*settings.concurrency) + QLatin1String(" at work"));
    if (settings.rate.value_or(0) > 0)
        limits.append(grouped(*settings.rate) + QLatin1String(" in ") +
                      withUnit(settings.ratePeriod.value_or(1)));
    if (settings.maxTime.value_or(0) > 0)
        limits.append(withUnit(*settings.maxTime) + QLatin1String(" for an attempt"));
    if (!limits.isEmpty())
        lines.append(QLatin1String("at most ") + limits.join(QLatin1String(", ")));
    if (settings.filter)
        lines.append(QLatin1String("its jobs are the messages that match ") + printable(*settings.filter));
    if (settings.keepDone)
        lines.append(*settings.keepDone > 0
                         ? QStringLiteral("done messages are removed after ") + withUnit(*settings.keepDone)
                         : QStringLiteral("done messages are removed at once"));
    if (settings.paused.value_or(false))
        lines.append(styled(QStringLiteral("paused: nothing is handed out until --resume"), Style::Bold));
    return lines;
}

} // namespace dsmsg::cli

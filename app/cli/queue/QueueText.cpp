// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/QueueText.h"

#include <algorithm>

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

#include "app/cli/Console.h"
#include "app/cli/MessageText.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype payloadMax = 60; ///< characters in a table

QString cutForTable(const QString& text)
{
    return text.size() > payloadMax ? text.first(payloadMax) + QChar(0x2026) : text;
}

quint64 countIn(const QJsonObject& object, const char* name)
{
    return quint64(std::max<qint64>(object.value(QLatin1String(name)).toInteger(), 0));
}

QString numberIn(const QJsonObject& object, const char* name)
{
    return grouped(countIn(object, name));
}

/// The cluster continues counting when a worker takes messages; until then the number is a lower bound.
QString readyIn(const QJsonObject& queue)
{
    const bool isCounted = queue.value(QLatin1String("ready_counted")).toBool(true);
    return numberIn(queue, "ready") + (isCounted ? QString() : QStringLiteral("+"));
}

QString ageIn(const QJsonObject& queue)
{
    const QJsonValue age = queue.value(QLatin1String("oldest_age"));
    return age.isDouble() ? durationInShort(age.toDouble()) : QStringLiteral("-");
}

QString sinceNow(const QJsonValue& time)
{
    const double now = double(QDateTime::currentMSecsSinceEpoch()) / 1000;
    return durationInShort(std::max(now - time.toDouble(), 0.0));
}

QStringList workersIn(const QJsonObject& queue)
{
    Table table({{QStringLiteral("worker")},
                 {QStringLiteral("seq"), true},
                 {QStringLiteral("attempt"), true},
                 {QStringLiteral("for"), true}});
    const QJsonArray workers = queue.value(QLatin1String("workers")).toArray();
    for (const auto& value : workers) {
        const QJsonObject worker = value.toObject();
        const QString name = printable(worker.value(QLatin1String("worker")).toString());
        for (const auto& entry : worker.value(QLatin1String("messages")).toArray()) {
            const QJsonObject message = entry.toObject();
            table.addRow({{name.isEmpty() ? QStringLiteral("-") : name},
                          {QString::number(countIn(message, "seq"))},
                          {numberIn(message, "attempt")},
                          {sinceNow(message.value(QLatin1String("since")))}});
        }
    }
    return workers.isEmpty() ? QStringList() : table.lines();
}

} // namespace

QStringList queuesInWords(const QJsonObject& answer)
{
    const QJsonArray queues = answer.value(QLatin1String("queues")).toArray();
    if (queues.isEmpty())
        return {QStringLiteral("nobody has taken from a queue yet; see dsmsg work --help")};
    Table table({{QStringLiteral("queue")},
                 {QStringLiteral("ready"), true},
                 {QStringLiteral("at work"), true},
                 {QStringLiteral("delayed"), true},
                 {QStringLiteral("dead"), true},
                 {QStringLiteral("oldest"), true}});
    for (const auto& value : queues) {
        const QJsonObject queue = value.toObject();
        const Style dead = countIn(queue, "dead") > 0 ? Style::Bad : Style::Plain;
        table.addRow({{printable(queue.value(QLatin1String("queue")).toString())},
                      {readyIn(queue)},
                      {numberIn(queue, "leased")},
                      {numberIn(queue, "delayed")},
                      {numberIn(queue, "dead"), dead},
                      {ageIn(queue)}});
    }
    return table.lines();
}

QStringList queueInWords(const QJsonObject& answer)
{
    QString line =
        QStringLiteral("%1: %2 ready, %3 at work, %4 delayed, %5 dead")
            .arg(printable(answer.value(QLatin1String("queue")).toString()), readyIn(answer),
                 numberIn(answer, "leased"), numberIn(answer, "delayed"), numberIn(answer, "dead"));
    if (answer.value(QLatin1String("oldest_age")).isDouble())
        line += QStringLiteral("; the oldest has waited for %1").arg(ageIn(answer));
    QStringList lines{line};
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
    lines += workersIn(answer);
    lines.append(settingsInWords(answer.value(QLatin1String("settings")).toObject()));
    return lines;
}

QString settingsInWords(const QJsonObject& settings)
{
    QStringList pauses;
    for (const auto& pause : settings.value(QLatin1String("backoff")).toArray())
        pauses.append(QString::number(pause.toDouble()) + QLatin1String(" s"));
    const quint64 attempts = countIn(settings, "attempts");
    return QStringLiteral("lease %1 s; %2, with pauses of %3; a dead message %4")
        .arg(settings.value(QLatin1String("lease")).toDouble())
        .arg(attempts == 0 ? QStringLiteral("attempts without end")
                           : QStringLiteral("%1 attempts").arg(attempts),
             pauses.isEmpty() ? QStringLiteral("0 s") : pauses.join(QLatin1String(", ")),
             settings.value(QLatin1String("on_dead")).toString() == QLatin1String("hold")
                 ? QStringLiteral("holds those of its key")
                 : QStringLiteral("lets those of its key pass"));
}

QStringList deadInWords(const QList<client::Message>& messages)
{
    if (messages.isEmpty())
        return {QStringLiteral("no message is dead")};
    QList<Table::Column> columns{{QStringLiteral("seq"), true},
                                 {QStringLiteral("died"), true},
                                 {QStringLiteral("attempts"), true},
                                 {QStringLiteral("payload")},
                                 {QStringLiteral("reason")}};
    if (std::ranges::any_of(messages, [](const auto& message) { return !message.headers.isEmpty(); }))
        columns.append({QStringLiteral("headers")});
    Table table(columns);
    for (const client::Message& message : messages) {
        const QJsonObject dead = QJsonDocument::fromJson(message.json).object();
        QList<Table::Cell> cells{{QString::number(message.seq)},
                                 {sinceNow(dead.value(QLatin1String("died"))) + QLatin1String(" ago")},
                                 {numberIn(dead, "attempts")},
                                 {cutForTable(printable(message.payloadText()))},
                                 {printable(dead.value(QLatin1String("dead_reason")).toString())}};
        if (!message.headers.isEmpty())
            cells.append({cutForTable(headersInWords(message.headers))});
        table.addRow(cells);
    }
    return table.lines();
}

} // namespace dsmsg::cli

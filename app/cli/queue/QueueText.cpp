// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/QueueText.h"

#include <algorithm>
#include <array>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

quint64 countIn(const QJsonObject& object, const char* name)
{
    return quint64(std::max<qint64>(integerAt(object, name), 0));
}

QString numberIn(const QJsonObject& object, const char* name)
{
    return grouped(countIn(object, name));
}

/// The number of ready messages. A "+" marks a lower bound, while the node still reads a backlog.
QString readyIn(const client::QueueStatus& queue)
{
    return grouped(queue.ready) + (queue.readyCounted ? QString() : u"+"_s);
}

QString withUnit(double seconds)
{
    return QString::number(seconds, 'g', 12) + " s"_L1;
}

QStringList limitsInWords(std::optional<quint64> concurrency, std::optional<quint64> rate,
                          std::optional<double> period)
{
    QStringList limits;
    if (concurrency.value_or(0) > 0)
        limits.append(filled("%1 leased", grouped(*concurrency)));
    if (rate.value_or(0) > 0)
        limits.append(filled("%1 in %2", grouped(*rate), withUnit(period.value_or(1))));
    return limits;
}

QStringList workersIn(const QJsonObject& queue)
{
    Table table({{"worker"}, {"seq", true}, {"attempt", true}, {"for", true}});
    const QJsonArray workers = arrayAt(queue, "workers");
    quint64 listed = 0;
    for (const auto& value : workers) {
        const QJsonObject worker = value.toObject();
        const QString name = printable(textAt(worker, "worker"));
        for (const auto& entry : arrayAt(worker, "messages")) {
            const QJsonObject message = entry.toObject();
            ++listed;
            table.addRow({{name.isEmpty() ? u"-"_s : name},
                          {QString::number(countIn(message, "seq"))},
                          {numberIn(message, "attempt")},
                          {sinceNow(numberAt(message, "since"))}});
        }
    }
    if (workers.isEmpty())
        return {};
    QStringList lines = table.lines();
    if (const quint64 leased = countIn(queue, "leased"); leased > listed)
        lines.append(filled("and %1 more leased, which dsmsg job list QUEUE --state leased shows",
                            grouped(leased - listed)));
    return lines;
}

} // namespace

QStringList queuesInWords(const QList<client::QueueStatus>& queues)
{
    QList<Table::Column> columns{{"queue"},      {"ready", true},  {"leased", true},  {"delayed", true},
                                 {"dead", true}, {"oldest", true}, {"blocked", true}, {"done", true}};
    const bool hasFailed =
        std::ranges::any_of(queues, [](const auto& one) { return one.totals && one.totals->failed > 0; });
    if (hasFailed)
        columns.append({"failed", true});
    const bool hasHeld = std::ranges::any_of(queues, &client::QueueStatus::held);
    if (hasHeld)
        columns.append({"held", true});
    if (std::ranges::any_of(queues, &client::QueueStatus::paused))
        columns.append({"state"});
    Table table(columns);
    for (const client::QueueStatus& queue : queues) {
        QList<Table::Cell> cells{{printable(queue.queue)},
                                 {readyIn(queue)},
                                 {grouped(queue.leased)},
                                 {grouped(queue.delayed)},
                                 {grouped(queue.dead), queue.dead > 0 ? Style::Bad : Style::Plain},
                                 {queue.oldestAge ? durationInShort(*queue.oldestAge) : u"-"_s},
                                 {grouped(queue.blocked)},
                                 {queue.totals ? grouped(queue.totals->done) : u"-"_s}};
        if (hasFailed)
            cells.append({queue.totals ? grouped(queue.totals->failed) : u"-"_s});
        if (hasHeld)
            cells.append({grouped(queue.held), queue.held > 0 ? Style::Bad : Style::Plain});
        if (queue.paused)
            cells.append({u"paused"_s, Style::Bold});
        table.addRow(cells);
    }
    return table.lines();
}

QStringList queueInWords(const client::QueueStatus& queue)
{
    QString line = filled("%1: %2 ready, %3 leased, %4 delayed, %5 dead", printable(queue.queue),
                          readyIn(queue), grouped(queue.leased), grouped(queue.delayed), grouped(queue.dead));
    if (queue.blocked > 0)
        line += filled(", %1 blocked", grouped(queue.blocked));
    if (queue.oldestAge)
        line += filled("; the oldest has waited for %1", durationInShort(*queue.oldestAge));
    QStringList lines{line};
    if (queue.awaiting > 0)
        lines.append(filled("of the blocked, %1 awaiting other jobs", grouped(queue.awaiting)));
    if (queue.held > 0)
        lines.last() +=
            filled("; %1 held, because a predecessor has ended without success", grouped(queue.held));
    if (const auto& totals = queue.totals)
        lines.append(filled("in total: %1 sent, %2 done, %3 retried, %4 dead, %5 dropped",
                            grouped(totals->sent), grouped(totals->done), grouped(totals->retried),
                            grouped(totals->dead), grouped(totals->dropped)));
    if (queue.totals && queue.totals->expired > 0)
        lines.last() += filled(", of which %1 expired before they were done", grouped(queue.totals->expired));
    if (queue.totals && queue.totals->failed > 0)
        lines.last() +=
            filled("; %1 failed (see dsmsg job list QUEUE --state failed)", grouped(queue.totals->failed));
    const QJsonObject answer = QJsonDocument::fromJson(queue.json).object();
    quint64 listed = 0;
    for (const auto& value : arrayAt(answer, "blocked_keys")) {
        const QJsonObject busy = value.toObject();
        listed += countIn(busy, "waiting");
        const QJsonValue key = busy.value("key"_L1);
        const bool isOne = countIn(busy, "waiting") == 1;
        lines.append(filled("%1 with the key %2 %3 for seq %4",
                            isOne ? u"1 job"_s : numberIn(busy, "waiting") + " jobs"_L1,
                            key.isString() ? printable(key.toString()) : u"of that job"_s,
                            isOne ? u"waits"_s : u"wait"_s, countIn(busy, "seq")));
    }
    if (listed > 0 && queue.blocked > listed)
        lines.append(filled("and %1 with other keys%2, which dsmsg job list QUEUE --state blocked shows",
                            grouped(queue.blocked - listed),
                            queue.awaiting > 0 ? u" or predecessors"_s : QString()));
    return lines + workersIn(answer) + settingsInWords(queue.settings);
}

Impact impactOnJobs(const QString& what, const QJsonObject& status)
{
    const bool isCounted = status.value(u"ready_counted").toBool(true);
    const bool hasJobs = std::ranges::any_of(std::array{"ready", "leased", "delayed", "blocked", "dead"},
                                             [&](const char* state) { return integerAt(status, state) > 0; });
    return {filled("%1\nit has %2%3 ready, %4 leased, %5 delayed, %6 blocked and %7 dead", what,
                   isCounted ? QString() : u"at least "_s, numberIn(status, "ready"),
                   numberIn(status, "leased"), numberIn(status, "delayed"), numberIn(status, "blocked"),
                   numberIn(status, "dead")),
            Impact::alwaysIf(hasJobs || !isCounted)};
}

QStringList settingsInWords(const client::QueueSettings& settings)
{
    QStringList pauses;
    for (const double pause : settings.backoff.value_or(QList<double>()))
        pauses.append(withUnit(pause));
    const quint64 attempts = settings.attempts.value_or(0);
    QStringList lines{filled(
        "lease %1; %2, with pauses of %3; a dead job %4", withUnit(settings.lease.value_or(0)),
        attempts == 0 ? u"unlimited attempts"_s : attemptsInWords(attempts),
        pauses.isEmpty() ? u"0 s"_s : pauses.join(", "_L1),
        settings.deadHoldsKey.value_or(false) ? u"blocks later jobs with its key"_s : u"blocks no others"_s)};
    QStringList limits = limitsInWords(settings.concurrency, settings.rate, settings.ratePeriod);
    if (settings.maxTime.value_or(0) > 0)
        limits.append(filled("%1 for an attempt", withUnit(*settings.maxTime)));
    if (!limits.isEmpty())
        lines.append(filled("at most %1", limits.join(", "_L1)));
    limits = limitsInWords(settings.groupConcurrency, settings.groupRate, settings.groupRatePeriod);
    if (!limits.isEmpty())
        lines.append(filled("for each group at most %1", limits.join(", "_L1)));
    if (settings.filter)
        lines.append(filled("its jobs are the messages that match %1", printable(*settings.filter)));
    if (settings.keepDone)
        lines.append(*settings.keepDone > 0 ? u"done jobs are removed after "_s + withUnit(*settings.keepDone)
                                            : u"done jobs are removed immediately"_s);
    if (settings.paused.value_or(false))
        lines.append(styled(u"paused: nothing is handed out until the queue is resumed"_s, Style::Bold));
    return lines;
}

} // namespace dsmsg::cli

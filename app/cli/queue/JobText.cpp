// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/JobText.h"

#include <algorithm>

#include "app/cli/arguments/When.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "core/client/JsonText.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype payloadMax = 60; ///< characters in a table
constexpr qsizetype reasonMax = 200; ///< characters in a table
constexpr qsizetype relatedMax = 10; ///< predecessors and successors that a job shows

QString cutForTable(const QString& text)
{
    return shortened(printable(text), payloadMax);
}

QString timeOrNothing(const std::optional<double>& time)
{
    return time ? localTime(*time) : QString();
}

QString priorityOrNothing(int priority)
{
    return priority == 0 ? QString() : QString::number(priority);
}

QString stateOf(const client::JobStatus& job)
{
    return job.failed ? u"failed"_s : nameOfState(job.state);
}

QString summaryOrPayload(const client::Message& message)
{
    return cutForTable(message.jobSummary.isEmpty() ? message.payloadText() : message.jobSummary);
}

QString awaitsInWords(const client::JobAwaits& awaits)
{
    return awaits.total == 0
               ? QString()
               : filled("predecessors: %1 in all, %2 open, %3 ended without success", grouped(awaits.total),
                        grouped(awaits.open), grouped(awaits.unsuccessful));
}

QString relatedState(const client::RelatedJob& job)
{
    return job.state + QLatin1String(job.removed ? ", and no longer kept" : "");
}

QString groupLimitInWords(const QString& limit)
{
    const QString what = limit == "paused"_L1    ? u"its group is paused"_s
                         : limit == "put_off"_L1 ? u"a worker has postponed its group"_s
                                                 : filled("its group is at its %1 limit", limit);
    return limit.isEmpty() ? limit : what + "; see dsmsg queue show QUEUE --group NAME"_L1;
}

/// The options of a job as JSON, without its predecessors. Empty if it has only those that have own lines.
QString otherOptions(const client::Message& message)
{
    QByteArray members;
    bool hasOthers = false;
    for (const auto& [name, value] : client::JsonObject(client::JsonObject(message.json)["job"].raw)) {
        if (name == "after" || (name == "after_failure" && value.raw == "\"hold\""))
            continue;
        members.append('"').append(name).append("\":").append(value.raw).append(',');
        hasOthers |= name != "name" && name != "ref" && name != "summary";
    }
    return hasOthers ? filled("{%1}", QString::fromUtf8(members.chopped(1))) : QString();
}

} // namespace

QString lastLineOf(const QString& reason)
{
    const QString whole = reason.trimmed();
    const QString line = whole.section(u'\n', -1).trimmed().right(reasonMax);
    return line == whole ? printable(line) : printable(line).prepend(cutMark);
}

QString nameOfState(client::JobState state)
{
    return QLatin1String(client::jobStateNames.at(std::size_t(state)));
}

QStringList deadInWords(const QList<client::Message>& messages)
{
    if (messages.isEmpty())
        return {u"no job is dead"_s};
    QList<Table::Column> columns{{"seq", true}, {"died", true}, {"attempts", true}, {"payload"}, {"reason"}};
    const bool hasLabels = std::ranges::any_of(
        messages, [](const auto& one) { return !one.jobName.isEmpty() || !one.jobRef.isEmpty(); });
    if (hasLabels) {
        columns.insert(1, {"name"});
        columns.insert(2, {"ref"});
    }
    if (std::ranges::any_of(messages, [](const auto& message) { return !message.headers.isEmpty(); }))
        columns.append({"headers"});
    Table table(columns);
    for (const client::Message& message : messages) {
        const client::JsonObject dead(message.json);
        QList<Table::Cell> cells{{QString::number(message.seq)},
                                 {sinceNow(client::numberOf(dead["died"]).value_or(0)) + " ago"_L1},
                                 {grouped(client::counterOf(dead["attempts"]).value_or(0))},
                                 {summaryOrPayload(message)},
                                 {lastLineOf(client::textOf(dead["dead_reason"]))}};
        if (hasLabels) {
            cells.insert(1, {printable(message.jobName)});
            cells.insert(2, {printable(message.jobRef)});
        }
        if (!message.headers.isEmpty())
            cells.append({cutForTable(headersInWords(message.headers))});
        table.addRow(cells);
    }
    return table.lines();
}

QStringList jobsInWords(const QList<client::JobStatus>& jobs, bool withStates)
{
    QList<QStringList> rows;
    for (const client::JobStatus& job : jobs) {
        const client::Message& message = job.message;
        rows.append({QString::number(message.seq), printable(message.jobName), printable(message.jobRef),
                     message.jobRef.isEmpty() ? printable(message.msgId) : QString(),
                     printable(message.idSpace), withStates ? stateOf(job) : QString(),
                     job.awaits.held       ? u"held"_s
                     : job.awaits.open > 0 ? grouped(job.awaits.open)
                                           : QString(),
                     timeOrNothing(job.due), timeOrNothing(job.died), grouped(job.attempts),
                     printable(job.worker), priorityOrNothing(message.priority), printable(message.group),
                     printable(message.key), summaryOrPayload(message), lastLineOf(job.reason),
                     cutForTable(QString::fromUtf8(job.progress)),
                     cutForTable(QString::fromUtf8(job.result))});
    }
    return filledColumns({{"seq", true},
                          {"name"},
                          {"ref"},
                          {"id"},
                          {"id space"},
                          {"state"},
                          {"awaits", true},
                          {"due"},
                          {"died"},
                          {"attempts", true},
                          {"worker"},
                          {"priority", true},
                          {"group"},
                          {"key"},
                          {"payload"},
                          {"reason"},
                          {"progress"},
                          {"result"}},
                         rows);
}

QStringList jobInWords(const client::JobStatus& job)
{
    constexpr int nameWidth = 10;
    const client::Message& message = job.message;
    QStringList lines;
    const auto add = [&lines](const char* name, const QString& text) {
        if (!text.isEmpty())
            lines.append(QString::fromLatin1(name).leftJustified(nameWidth) + printable(text));
    };
    add("name", message.jobName);
    add("ref", message.jobRef);
    add("summary", message.jobSummary);
    add("id", message.msgId);
    add("id space", message.idSpace);
    add("seq", QString::number(message.seq));
    add("state", stateOf(job) + QLatin1String(job.cancelling ? ", and to be cancelled" : ""));
    add("held", job.awaits.held
                    ? u"revive or rerun the predecessor if it is still stored; or run or cancel this job"_s
                    : QString());
    add("flow", job.flow != 0 ? filled("dsmsg flow show --seq %1", job.flow) : QString());
    add("limit", groupLimitInWords(job.groupLimit));
    add("awaits", awaitsInWords(job.awaits));
    const auto addRelated = [&add](const char* name, const QList<client::RelatedJob>& jobs, bool more,
                                   const char* option) {
        for (qsizetype at = 0; at < std::min(jobs.size(), relatedMax); ++at)
            add(name, filled("%1 in %2: %3%4", jobs[at].id, jobs[at].queue, relatedState(jobs[at]),
                             jobs[at].reason.isEmpty() ? QString() : ": "_L1 + lastLineOf(jobs[at].reason)));
        if (more || jobs.size() > relatedMax)
            add(name, filled("further jobs; --%1 lists all", option));
    };
    addRelated("after", job.predecessors, job.morePredecessors, "predecessors");
    addRelated("before", job.successors, job.moreSuccessors, "successors");
    add("attempts", grouped(job.attempts));
    add("due", timeOrNothing(job.due));
    add("worker", job.worker);
    add("since", timeOrNothing(job.since));
    add("expires", timeOrNothing(job.expires));
    add("died", timeOrNothing(job.died));
    add("priority", priorityOrNothing(message.priority));
    add("group", message.group);
    add("key", message.key);
    add("headers", headersInWords(message.headers));
    add("payload", message.payloadText());
    add("job", otherOptions(message));
    add("progress", QString::fromUtf8(job.progress));
    add("result", QString::fromUtf8(job.result));
    quint64 expected = 1;
    for (const client::JobAttempt& attempt : job.history) {
        if (const quint64 first = std::exchange(expected, attempt.number + 1); first < attempt.number)
            add("attempt", filled("%1 to %2 are not kept", grouped(first), grouped(attempt.number - 1)));
        const QString reason = attempt.reason.trimmed();
        const QString why = reason.isEmpty() ? QString() : ": "_L1 + lastLineOf(reason);
        const QString by = attempt.worker.isEmpty() ? QString() : " by "_L1 + attempt.worker;
        add("attempt",
            filled("%1 at %2%3, %4 after %5 s%6", grouped(attempt.number), localTime(attempt.began), by,
                   attempt.outcome, QString::number(attempt.ended - attempt.began, 'f', 2), why));
    }
    // The lines of a reason are indented, so that none of them can pass for a field.
    const char* name = "reason";
    QString reason = job.reason;
    reason.replace("\r\n"_L1, "\n"_L1).replace(QLatin1Char('\t'), "    "_L1);
    for (const QString& line : reason.split(QLatin1Char('\n'), Qt::SkipEmptyParts))
        add(std::exchange(name, ""), line);
    return lines;
}

QStringList relatedCells(const client::RelatedJob& job)
{
    return {QString::number(job.seq),
            printable(job.queue),
            printable(job.id),
            printable(relatedState(job)),
            cutForTable(QString::fromUtf8(job.result)),
            lastLineOf(job.reason)};
}

QStringList schedulesInWords(const QList<client::Schedule>& schedules)
{
    if (schedules.isEmpty())
        return {u"the queue has no schedule"_s};
    QList<QStringList> rows;
    for (const client::Schedule& schedule : schedules) {
        client::Message message;
        message.payload = schedule.message.payload;
        rows.append({printable(schedule.name), printable(schedule.cron),
                     schedule.every ? durationInShort(*schedule.every) : QString(),
                     schedule.every ? QString() : printable(schedule.timezone),
                     schedule.skipsMissed ? u"skip"_s : u"once"_s,
                     schedule.skipsOverlap ? u"skip"_s : QString(),
                     schedule.next ? localTime(*schedule.next) : u"never"_s, timeOrNothing(schedule.last),
                     cutForTable(message.payloadText())});
    }
    return filledColumns({{"name"},
                          {"cron"},
                          {"every"},
                          {"timezone"},
                          {"missed"},
                          {"overlap"},
                          {"next (local time)"},
                          {"last"},
                          {"payload"}},
                         rows);
}

QStringList scheduleInWords(const client::Schedule& schedule)
{
    client::Schedule plain = schedule;
    client::Message message;
    message.payload = std::exchange(plain.message.payload, {});
    QStringList lines = schedulesInWords({plain});
    if (!schedule.message.headers.isEmpty())
        lines.append("headers: "_L1 + headersInWords(schedule.message.headers));
    return lines << "payload: "_L1 + printable(message.payloadText());
}

} // namespace dsmsg::cli

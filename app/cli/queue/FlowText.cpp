// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/FlowText.h"

#include "app/cli/arguments/When.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/queue/JobText.h"

namespace dsmsg::cli {

namespace {

using client::FlowCounts;

constexpr std::array countColumns{
    std::pair("jobs", &FlowCounts::total),          std::pair("done", &FlowCounts::done),
    std::pair("leased", &FlowCounts::leased),       std::pair("waiting", &FlowCounts::waiting),
    std::pair("awaiting", &FlowCounts::awaiting),   std::pair("held", &FlowCounts::held),
    std::pair("dead", &FlowCounts::dead),           std::pair("failed", &FlowCounts::failed),
    std::pair("cancelled", &FlowCounts::cancelled), std::pair("replaced", &FlowCounts::replaced)};

QList<Table::Column> withCountColumns(QList<Table::Column> columns)
{
    for (const auto& [title, count] : countColumns)
        columns.append({title, true});
    return columns;
}

QStringList withCounts(QStringList cells, const FlowCounts& counts)
{
    for (const auto& [title, count] : countColumns)
        cells.append(counts.*count > 0 ? grouped(counts.*count) : QString());
    return cells;
}

QString nameOf(client::FlowState state)
{
    return QLatin1String(client::flowStateNames.at(static_cast<std::size_t>(state)));
}

} // namespace

quint64 unfinishedJobsOf(const client::FlowStatus& flow)
{
    const FlowCounts& jobs = flow.jobs;
    return jobs.waiting + jobs.awaiting + jobs.held + jobs.leased + jobs.dead;
}

QStringList flowsInWords(const QList<client::FlowStatus>& flows)
{
    QList<QStringList> rows;
    for (const client::FlowStatus& flow : flows)
        rows.append(withCounts({QString::number(flow.seq), printable(flow.id), printable(flow.queue),
                                printable(flow.name), printable(flow.ref), printable(flow.group),
                                nameOf(flow.state), localTime(flow.began)},
                               flow.jobs));
    return filledColumns(
        withCountColumns(
            {{"seq", true}, {"id"}, {"queue"}, {"name"}, {"ref"}, {"group"}, {"state"}, {"began"}}),
        rows);
}

QStringList flowInWords(const client::FlowStatus& flow)
{
    constexpr qsizetype nameWidth = 10;
    QStringList lines;
    const auto add = [&lines](const char* name, const QString& text) {
        if (!text.isEmpty())
            lines.append(QString::fromLatin1(name).leftJustified(nameWidth) + printable(text));
    };
    add("id", flow.id);
    add("seq", QString::number(flow.seq));
    add("ref", flow.ref);
    add("group", flow.group);
    add("state",
        nameOf(flow.state) + QLatin1String(flow.growing ? ", and further jobs are being stored" : ""));
    add("options", flow.failFast ? u"fail fast"_s : QString());
    add("began", localTime(flow.began));
    add("changed", localTime(flow.changed));

    QList<QStringList> rows;
    for (const FlowCounts& counts : flow.names)
        rows.append(withCounts(
            {counts.queue.isEmpty() ? u"(others)"_s : printable(counts.queue), printable(counts.name)},
            counts));
    lines << QString() << filledColumns(withCountColumns({{"queue"}, {"name"}}), rows);

    rows.clear();
    for (const client::FlowHoldup& job : flow.holdups)
        rows.append({printable(job.id), printable(job.queue), printable(job.name), printable(job.state),
                     lastLineOf(job.reason)});
    if (!rows.isEmpty())
        lines << QString()
              << filledColumns({{"held up by"}, {"queue"}, {"name"}, {"state"}, {"reason"}}, rows);
    return lines;
}

} // namespace dsmsg::cli

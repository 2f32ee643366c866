// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/JobList.h"

#include <algorithm>

#include <QCoreApplication>
#include <QJsonArray>

#include "app/cli/arguments/ListOptions.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/queue/JobText.h"
#include "app/cli/words/Names.h"

namespace dsmsg::cli {

bool hasLabels(const CommandLine& line)
{
    return line.isSet("name") || line.isSet("ref");
}

QString emptyLabel(const CommandLine& line)
{
    for (const char* option : {"name", "ref"}) {
        if (line.isSet(option) && line.text(option).isEmpty())
            return filled("--%1 takes a text; leave it out for all jobs", QLatin1String(option));
    }
    return {};
}

Result<Impact> impactOnSelected(const CommandLine& line, const QString& what, const QStringList& states)
{
    constexpr qsizetype countedMax = 10'000;
    const QString path = filled("/queue/%1/jobs", encoded(line.positional().first()));
    QString selection = u"brief=true&limit=1000"_s;
    for (const char* option : {"name", "ref", "reason"}) {
        if (!line.text(option).isEmpty())
            selection += filled("&%1=%2", option, encoded(line.text(option)));
    }
    qsizetype jobs = 0;
    for (const QString& state : states) {
        QString after;
        do {
            const auto page = lookAhead(line, path, filled("%1&state=%2%3", selection, state, after));
            if (!page)
                return page.error();
            jobs += arrayAt(*page, "jobs").size();
            after = flagAt(*page, "more") ? "&after="_L1 + textAt(*page, "next_after") : QString();
        } while (!after.isEmpty() && jobs < countedMax);
    }
    return Impact{filled("%1\nthat is %2%3 %4", what, jobs >= countedMax ? "at least " : "",
                         grouped(quint64(jobs)), jobs == 1 ? "job" : "jobs"),
                  Impact::alwaysIf(jobs > 0)};
}

int listJobs(const CommandLine& line, const client::QueueAdmin& queue, const QStringList& states)
{
    const auto limit = line.number("limit", 50, 1, 1000);
    if (!limit)
        return ExitCode::Usage;
    const bool mixesStates = states.size() > 1 || states.first().isEmpty();
    QList<client::JobStatus> jobs;
    QStringList nextPages;
    int code = ExitCode::Ok;
    for (qsizetype at = 0; at < states.size() && code == ExitCode::Ok; ++at) {
        const auto known = std::ranges::find(client::jobStateNames, states[at].toStdString());
        client::JobsQuery query{known != client::jobStateNames.end()
                                    ? client::JobState(known - client::jobStateNames.begin())
                                    : client::JobState::Done,
                                line.text("reason"),
                                line.text("after"),
                                quint32(*limit),
                                line.text("name"),
                                line.text("ref"),
                                states[at].isEmpty(),
                                states[at] == "failed"_L1};
        do {
            queue.jobs(query, showAndExit([&](const client::JobPage& page) {
                           jobs += page.jobs;
                           query.after = page.nextAfter;
                           query.limit -= std::min(query.limit, quint32(page.jobs.size()));
                       }));
            code = QCoreApplication::exec();
        } while (code == ExitCode::Ok && !query.after.isEmpty() && query.limit > 0);
        if (!query.after.isEmpty())
            nextPages.append(
                filled(states.size() > 1 ? "--state %1 --after %2" : "--after %2", states[at], query.after));
    }
    if (line.isSet("json")) {
        for (const client::JobStatus& job : std::as_const(jobs))
            print(messageJson(job.message));
    } else if (!jobs.isEmpty()) {
        printShortened(jobsInWords(jobs, mixesStates).join(u'\n'), "dsmsg job show QUEUE ID, or --json,");
    } else if (code == ExitCode::Ok) {
        const QString with = line.isSet("name")              ? u" with such a name"_s
                             : line.isSet("ref")             ? u" with such a reference"_s
                             : line.text("reason").isEmpty() ? QString()
                                                             : u" with such a reason"_s;
        print(filled(mixesStates                     ? "there is no job%2"
                     : states.first() == "failed"_L1 ? "no job has %1%2"
                                                     : "no job is %1%2",
                     states.first(), with));
    }
    std::ranges::for_each(nextPages, tellNextPage);
    return code;
}

int listRelated(const CommandLine& line, const client::QueueAdmin& queue, const client::JobId& id)
{
    const bool isBackwards = line.isSet("predecessors");
    QList<QStringList> rows;
    std::optional<quint64> after = 0;
    const client::QueueAdmin::Receiver<client::RelatedPage> add =
        showAndExit([&](const client::RelatedPage& page) {
            for (const client::RelatedJob& job : page.jobs)
                line.isSet("json") ? print(jsonLine(job.json)) : rows.append(relatedCells(job));
            after = page.nextAfter;
        });
    while (after) {
        isBackwards ? queue.predecessors(id, *after, add) : queue.successors(id, *after, add);
        if (const int code = QCoreApplication::exec(); code != ExitCode::Ok)
            return code;
    }
    if (!rows.isEmpty())
        printShortened(
            filledColumns({{"seq", true}, {"queue"}, {"id"}, {"state"}, {"result"}, {"reason"}}, rows)
                .join(u'\n'));
    else if (!line.isSet("json"))
        print(isBackwards ? u"it waits for no job"_s
                          : u"no job waits for it, in the queues that you may see"_s);
    return ExitCode::Ok;
}

} // namespace dsmsg::cli

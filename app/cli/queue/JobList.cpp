// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/JobList.h"

#include <algorithm>

#include <QCoreApplication>

#include "app/cli/arguments/ListOptions.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/queue/JobText.h"

namespace dsmsg::cli {

int listJobs(const CommandLine& line, const client::QueueAdmin& queue, const QList<client::JobState>& states)
{
    const auto limit = line.number("limit", 50, 1, 1000);
    if (!limit)
        return ExitCode::Usage;
    QList<client::JobStatus> jobs;
    QStringList nextPages;
    int code = ExitCode::Ok;
    for (qsizetype at = 0; at < states.size() && code == ExitCode::Ok; ++at) {
        client::JobsQuery query{states[at], line.text("reason"), line.text("after"), quint32(*limit)};
        do {
            queue.jobs(query, showAndExit([&](const client::JobPage& page) {
                           jobs += page.jobs;
                           query.after = page.nextAfter;
                           query.limit -= std::min(query.limit, quint32(page.jobs.size()));
                       }));
            code = QCoreApplication::exec();
        } while (code == ExitCode::Ok && !query.after.isEmpty() && query.limit > 0);
        if (!query.after.isEmpty())
            nextPages.append(filled(states.size() > 1 ? "--state %1 --after %2" : "--after %2",
                                    nameOfState(query.state), query.after));
    }
    if (line.isSet("json")) {
        for (const client::JobStatus& job : std::as_const(jobs))
            print(messageJson(job.message));
    } else if (!jobs.isEmpty()) {
        printShortened(jobsInWords(jobs, states.size() > 1).join(u'\n'), "dsmsg job QUEUE ID, or --json,");
    } else if (code == ExitCode::Ok) {
        print(filled(states.size() > 1 ? "there is no job%2" : "no job is %1%2", nameOfState(states.first()),
                     line.text("reason").isEmpty() ? QString() : u" with such a reason"_s));
    }
    std::ranges::for_each(nextPages, tellNextPage);
    return code;
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/JobList.h"

#include <QCoreApplication>

#include "app/cli/Console.h"
#include "app/cli/ExitCode.h"
#include "app/cli/MessageText.h"
#include "app/cli/OneRequest.h"
#include "app/cli/Texts.h"
#include "app/cli/queue/JobText.h"

namespace dsmsg::cli {

int listJobs(const CommandLine& line, const client::QueueAdmin& queue, client::JobState state)
{
    const auto limit = line.number("limit", 50, 1, 1000);
    if (!limit)
        return ExitCode::Usage;
    client::JobsQuery query{state, line.text("reason"), line.text("after"), quint32(*limit)};
    QList<client::JobStatus> jobs;
    client::QueueAdmin::Receiver<client::JobPage> add = [&](const Result<client::JobPage>& page) {
        if (!page)
            return exitWith(page.error());
        jobs += page->jobs;
        query.after = page->nextAfter;
        if (!query.after.isEmpty() && quint64(jobs.size()) < *limit) {
            query.limit -= quint32(page->jobs.size());
            return queue.jobs(query, add);
        }
        if (line.isSet("json")) {
            for (const client::JobStatus& job : std::as_const(jobs))
                print(messageJson(job.message));
        } else {
            print(jobsInWords(jobs, query).join(QLatin1Char('\n')));
        }
        if (!query.after.isEmpty())
            complain(filled("there are more: --after %1 goes on", printable(query.after)));
        QCoreApplication::exit(ExitCode::Ok);
    };
    queue.jobs(query, add);
    return QCoreApplication::exec();
}

} // namespace dsmsg::cli

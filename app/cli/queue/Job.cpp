// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg job`: lists the jobs of a queue by state, and shows or changes one of them.
#include <algorithm>
#include <array>

#include <QJsonDocument>

#include "app/cli/Commands.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/queue/JobList.h"
#include "app/cli/queue/JobText.h"
#include "app/cli/send/QueueOptions.h"
#include "app/cli/words/Names.h"

namespace dsmsg::cli {

namespace jobParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "job", "[ACTION] QUEUE (ID | --seq SEQ | --state STATE | --all) [OPTIONS]",
        "A job is a message in a queue. With the ID of the message, or --seq, it shows the job: its state, its\n"
        "attempts, why the last one failed, its progress and its result. With --state it lists jobs.\n\n"
        "--cancel, --run, --delay and --at change a job that is neither leased nor done. A dead job that is run or\n"
        "rescheduled gets all its attempts again. A job that awaits a retry is delayed; --run --all runs all of these now.\n\n"
        "With --wait the exit code is 0 if the job is done, 1 if it is dead or cancelled, and 3 if it has not ended.",
        "  dsmsg job list orders\n"
        "  dsmsg job orders --state delayed\n"
        "  dsmsg job run orders --all --reason timeout\n"
        "  dsmsg job orders --state dead --reason timeout\n"
        "  dsmsg job orders order-12\n"
        "  dsmsg job orders order-12 --wait 5m\n"
        "  dsmsg job orders order-12 --cancel\n"
        "  dsmsg job orders --seq 4711 --delay 2h"};
    static constexpr CommandLine::Option options[] = {
        {"state", "STATE",
         "list the jobs that are ready, delayed, blocked (by their key), leased, dead, cancelled or done",
         "ready delayed blocked leased dead cancelled done"},
        {"reason", "TEXT", "list or run only jobs whose reason contains TEXT"},
        {"limit", "N", "list at most this many, 1 to 1000 (50)"},
        {"after", "CURSOR", "continue a list, from the CURSOR that it has named"},
        {"id-space", "NAME", "the id space of ID; '' is the common one (that of the token)"},
        {"seq", "SEQ", "the job with this seq, instead of ID"},
        {"cancel", "", "no worker gets the job, and its key is free. The message stays readable"},
        {"running", "", "with --cancel: if a worker has the job, it is told to stop"},
        {"wait", "DURATION", "wait up to this long until the job is done, dead or cancelled"},
        {"rerun", "", "run a done, cancelled or dead job again, with all its attempts"},
        {"run", "", "make the job due now"},
        {"all", "", "with --run: every job that awaits a retry, instead of ID"},
        {"delay", "DURATION", "make it due after this long"},
        {"at", "TIME", "make it due at this time"},
    };
    return CommandLine(page, {options});
}

/// Describes a conflict between the options; empty: there is none.
QString contradiction(const CommandLine& line)
{
    const auto isSet = [&line](const char* option) { return line.isSet(option); };
    const QStringList words = line.positional();
    const auto changes =
        std::ranges::count_if(std::array{"cancel", "run", "rerun", "delay", "at", "wait"}, isSet);
    const bool lists = line.isSet("state") || line.verb() == "list"_L1;
    if (words.isEmpty() || words.contains(QString()) ||
        words.size() + int(lists) + std::ranges::count_if(std::array{"seq", "all"}, isSet) != 2)
        return u"takes a QUEUE, and one of ID, --seq, --state and --all"_s;
    if (changes > (lists ? 0 : 1))
        return u"use only one of --state, --cancel, --run, --rerun, --wait, --delay and --at"_s;
    if (line.isSet("all") && !line.isSet("run"))
        return u"--all needs --run"_s;
    if (line.verb() == "set"_L1 && changes == 0)
        return u"set needs --delay or --at"_s;
    if (line.isSet("all") && line.isSet("reason") && line.text("reason").isEmpty())
        return u"--reason takes a TEXT; leave it out for all jobs that await a retry"_s;
    if ((!lists && (line.isSet("limit") || (line.isSet("reason") && !line.isSet("all")))) ||
        (line.isSet("after") && !line.isSet("state")))
        return u"--reason, --limit and --after need --state"_s;
    if (line.isSet("running") && !line.isSet("cancel"))
        return u"--running needs --cancel"_s;
    if (line.isSet("id-space") && words.size() != 2)
        return u"--id-space needs an ID"_s;
    return {};
}

int runRetrying(const CommandLine& line, client::Client& client)
{
    QJsonObject body = objectWith({{"which", u"retrying"_s}});
    if (line.isSet("reason"))
        put(body, "reason", line.text("reason"));
    const QString path = filled("/queue/%1/revive", encoded(line.positional().first()));
    return runOneRequest(client, {client::HttpRequest::Method::Post, path, {}, compact(body)},
                         client::Client::To::Leader, [&line](const QByteArray& answer) {
                             const auto count =
                                 quint64(integerAt(QJsonDocument::fromJson(answer).object(), "revived"));
                             line.isSet("json")
                                 ? print(answer)
                                 : print(filled(count == 1 ? "%1 job that awaited a retry is due now"
                                                           : "%1 jobs that awaited a retry are due now",
                                                grouped(count)));
                         });
}

/// The state that --state names, or else all.
QList<client::JobState> statesIn(const CommandLine& line)
{
    QList<client::JobState> states;
    for (std::size_t at = 0; at < client::jobStateNames.size(); ++at) {
        if (!line.isSet("state") || line.choice("state", "") == QLatin1String(client::jobStateNames.at(at)))
            states.append(client::JobState(at));
    }
    return states;
}

int run(const CommandLine& line)
{
    if (const QString wrong = contradiction(line); !wrong.isEmpty())
        return line.wrongUsage(wrong);
    std::optional<double> delay;
    std::optional<double> at;
    const auto seq = line.number("seq", 0, 1, numberMax);
    const auto options = line.clientOptions();
    const auto wait = line.seconds("wait", Milliseconds(0), std::chrono::hours(24 * 365));
    if (!seq || !options || !wait || !readDueOptions(line, delay, at))
        return ExitCode::Usage;
    client::Client client(*options);
    const QString name = line.positional().first();
    const client::QueueAdmin queue(
        client, name, line.isSet("id-space") ? std::optional(line.text("id-space")) : std::nullopt);
    if (line.isSet("state") || line.isSet("all") || line.verb() == "list"_L1) {
        if (tellIfMissing(line, nouns::queue, name) && (!line.verb().isEmpty() || line.isSet("all")))
            return ExitCode::Refused;
        return line.isSet("all") ? runRetrying(line, client) : listJobs(line, queue, statesIn(line));
    }
    const client::JobId id = line.isSet("seq") ? client::JobId(*seq) : line.positional().last();
    const auto printJob = [&line](const client::JobStatus& job) {
        line.isSet("json") ? print(messageJson(job.message))
                           : printShortened(jobInWords(job).join(QLatin1Char('\n')));
    };
    const auto show = showAndExit(printJob);
    const auto showEnd = [printJob](const Result<client::JobStatus>& job) {
        if (!job)
            return exitWith(job.error());
        printJob(*job);
        QCoreApplication::exit(job->state == client::JobState::Done ? ExitCode::Ok
                               : job->hasEnded()                    ? ExitCode::Refused
                                                                    : ExitCode::Unreachable);
    };
    if (line.isSet("wait"))
        queue.wait(id, *wait, showEnd);
    else if (line.isSet("rerun"))
        queue.rerun(id, show);
    else if (line.isSet("running"))
        queue.cancelRunning(id, show);
    else if (line.isSet("cancel"))
        queue.cancel(id, show);
    else if (line.isSet("run"))
        queue.runNow(id, show);
    else if (delay)
        queue.runAfter(id, *delay, show);
    else if (at)
        queue.runAt(id, *at, show);
    else
        queue.job(id, show);
    const int code = QCoreApplication::exec();
    if (code == ExitCode::Refused)
        tellIfMissing(line, nouns::queue, name);
    return code;
}

} // namespace jobParts

const Command jobCommand{"job", "list the jobs of a queue; show, await, cancel, run or reschedule one",
                         jobParts::commandLine, jobParts::run};

} // namespace dsmsg::cli

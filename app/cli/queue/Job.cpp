// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg job`: lists the jobs of a queue by state, and shows or changes one of them.
#include <algorithm>
#include <array>

#include <QJsonDocument>

#include "app/cli/Commands.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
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
        "job", "[ACTION] QUEUE (ID | --seq SEQ | --state STATE | --name NAME | --ref TEXT | --all) [OPTIONS]",
        "A job is a message in a queue. show finds a job by its ID, its reference or --seq, and prints its state,\n"
        "attempts, last failure, progress and result. list selects jobs by --state, --name or --ref.\n\n"
        "cancel, run and set change a job that is neither leased nor done. A dead job that is run or rescheduled gets all\n"
        "its attempts again. A job that awaits a retry is delayed; run --all runs all such jobs now.\n\n"
        "A job that was sent with --after awaits its predecessors. If a predecessor ends without success, the job is held\n"
        "until that predecessor is revived or rerun. run releases the job without its unsuccessful predecessors.\n\n"
        "cancel --all cancels the waiting jobs with a --name or --ref, and rerun --all reruns the matching dead and\n"
        "failed jobs. --state selects another state. rerun --all --state failed needs no name.\n\n"
        "With --wait the exit code is 0 if the job is done, 1 if it is dead, failed, cancelled or purged, and 3 if it has\n"
        "not ended.",
        "  dsmsg job list orders\n"
        "  dsmsg job list orders --state delayed\n"
        "  dsmsg job list orders --state dead --reason timeout\n"
        "  dsmsg job list orders --name refund --state failed\n"
        "  dsmsg job show orders order-12\n"
        "  dsmsg job show orders order-12 --wait 5m\n"
        "  dsmsg job show orders order-12 --predecessors\n"
        "  dsmsg job cancel orders order-12\n"
        "  dsmsg job set orders --seq 4711 --delay 2h\n"
        "  dsmsg job run orders --all --reason timeout\n"
        "  dsmsg job rerun orders --all --name refund"};
    static constexpr CommandLine::Option options[] = {
        {"state", "STATE",
         "list the jobs that are ready, delayed, blocked (by a key or predecessors), leased, dead, cancelled, purged, done or failed",
         "ready delayed blocked leased dead cancelled purged done failed"},
        {"name", "NAME", "list or change only jobs with this name"},
        {"ref", "TEXT", "list or change only jobs with this reference"},
        {"reason", "TEXT", "list or change only jobs whose reason contains TEXT"},
        {"limit", "N", "list at most this many, 1 to 1000 (50)"},
        {"after", "CURSOR", "continue a list, from the CURSOR that it printed"},
        {"id-space", "NAME", "the id space of ID; '' is the common space (the token's)"},
        {"seq", "SEQ", "the job with this seq, instead of ID"},
        {"predecessors", "", "list all jobs that it waits for, with their results"},
        {"successors", "", "list all jobs that wait for it"},
        {"cancel", "",
         "same as the action cancel: no worker gets the job, and its key is free. The message "
         "stays readable"},
        {"running", "", "cancel: if a worker has the job, tell the worker to stop"},
        {"wait", "DURATION", "wait up to this long until the job has ended or is dead"},
        {"rerun", "",
         "same as the action rerun: run a done, failed, cancelled, purged or dead job again, with all its attempts"},
        {"run", "", "same as the action run: make the job due now"},
        {"all", "", "instead of ID. run: every job that awaits a retry; cancel, rerun: all selected jobs"},
        {"yes", "", "cancel --all, rerun --all: do not ask. A script needs it to cancel unfinished jobs"},
        {"delay", "DURATION", "make it due after this long"},
        {"at", "TIME", "make it due at this time"},
    };
    return CommandLine(page, {options});
}

bool isListing(const CommandLine& line)
{
    return line.verb() == "list"_L1 || (!line.isSet("all") && (line.isSet("state") || hasLabels(line)));
}

/// Describes a conflict between the options; empty: there is none.
QString contradiction(const CommandLine& line)
{
    const auto isSet = [&line](const char* option) { return line.isSet(option); };
    const QStringList words = line.positional();
    const auto changes =
        std::ranges::count_if(std::array{"cancel", "run", "rerun", "delay", "at", "wait"}, isSet);
    const bool lists = isListing(line);
    if (QString wrong = emptyLabel(line); !wrong.isEmpty())
        return wrong;
    if (words.isEmpty() || words.contains(QString()) ||
        words.size() + int(lists) + std::ranges::count_if(std::array{"seq", "all"}, isSet) != 2)
        return u"takes a QUEUE, and one of ID, --seq, --state, --name, --ref and --all"_s;
    const int related = int(line.isSet("predecessors")) + int(line.isSet("successors"));
    if (related > 0 && (related + changes > 1 || lists || line.isSet("all")))
        return u"give --predecessors or --successors with one job, and without other actions"_s;
    if (changes > (lists ? 0 : 1))
        return u"use only one of --state, --cancel, --run, --rerun, --wait, --delay and --at; add --all to change many jobs"_s;
    if (line.isSet("all") &&
        (std::ranges::none_of(std::array{"run", "cancel", "rerun"}, isSet) || line.isSet("running")))
        return u"--all needs the action run, cancel or rerun; for running jobs, use --state leased"_s;
    if (line.isSet("all") && line.isSet("run") && line.isSet("state"))
        return u"run --all takes no --state: it runs the jobs that await a retry"_s;
    if (line.isSet("all") && !line.isSet("run") && !hasLabels(line) &&
        line.choice("state", "") != "failed"_L1)
        return u"cancel --all and rerun --all need --name, --ref or --state failed"_s;
    if (line.verb() == "set"_L1 && changes == 0)
        return u"set needs --delay or --at"_s;
    if (line.isSet("all") && line.isSet("reason") && line.text("reason").isEmpty())
        return u"--reason takes a TEXT; leave it out for all jobs that await a retry"_s;
    if ((!lists && (line.isSet("limit") || (line.isSet("reason") && !line.isSet("all")))) ||
        (line.isSet("after") && !line.isSet("state") && !hasLabels(line)))
        return u"--reason, --limit and --after need --state"_s;
    if (line.isSet("running") && !line.isSet("cancel"))
        return u"--running needs the action cancel"_s;
    if (line.isSet("id-space") && words.size() != 2)
        return u"--id-space needs an ID"_s;
    return {};
}

int runRetrying(const CommandLine& line, client::Client& client)
{
    QJsonObject body = objectWith({{"which", u"retrying"_s}});
    for (const char* option : {"reason", "name", "ref"}) {
        if (line.isSet(option))
            put(body, option, line.text(option));
    }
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

Result<Impact> impactOfChange(const CommandLine& line)
{
    const bool cancels = line.isSet("cancel");
    const QString what = filled(cancels ? "cancels all matching jobs of the queue %1"
                                        : "runs all matching jobs of the queue %1 again",
                                printable(line.positional().first()));
    static const QStringList open{u"ready"_s, u"delayed"_s, u"blocked"_s, u"leased"_s, u"dead"_s};
    const QString state = line.choice("state", "");
    if (!cancels || (!state.isEmpty() && !open.contains(state)))
        return Impact{what, Impact::Consent::AtTerminal};
    return impactOnSelected(line, what, state.isEmpty() ? open.first(3) : QStringList{state});
}

int changeAll(const CommandLine& line, const client::QueueAdmin& queue)
{
    const bool cancels = line.isSet("cancel");
    if (const auto ended = withoutConsent(line, [&] { return impactOfChange(line); }))
        return *ended;
    const client::JobSelection which{line.text("name"), line.text("ref"), line.choice("state", ""),
                                     line.text("reason")};
    const auto show = showAndExit([&](const client::QueueChange& changed) {
        line.isSet("json") ? print(changed.json)
                           : print(filled(changed.count == 1 ? "%1 job is %2" : "%1 jobs are %2",
                                          grouped(changed.count), cancels ? u"cancelled"_s : u"run again"_s));
    });
    cancels ? queue.cancelAll(which, show) : queue.rerunAll(which, show);
    const int code = QCoreApplication::exec();
    if (code != ExitCode::Ok || !cancels || line.isSet("state"))
        return code;
    queue.jobs({client::JobState::Leased, {}, {}, 1, which.name, which.ref}, [](const Result<client::JobPage>&
                                                                                    leased) {
        if (leased && !leased->jobs.isEmpty())
            complain(
                u"workers hold more matching jobs, running or prefetched; to cancel them, add --state leased"_s);
        QCoreApplication::exit(ExitCode::Ok);
    });
    return QCoreApplication::exec();
}

/// The state that --state names, or else all. One list has all states of a name or a reference.
QStringList statesIn(const CommandLine& line)
{
    if (line.isSet("state") || hasLabels(line))
        return {line.choice("state", "")};
    QStringList states;
    for (const char* state : client::jobStateNames)
        states.append(QLatin1String(state));
    // An earlier node does not know these states, and a list of purged jobs may read all messages.
    const QString path = "/queue/"_L1 + encoded(line.positional().first());
    const auto queue = lookUp(line, path);
    if (!queue || integerAt(objectAt(*queue, "totals"), "dropped") == 0 ||
        !lookUp(line, path + "/jobs"_L1, u"state=purged&limit=1&brief=true"_s))
        states.removeOne(u"purged"_s);
    if (queue && integerAt(objectAt(*queue, "totals"), "failed") > 0)
        states.append(u"failed"_s);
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
    if (isListing(line) || line.isSet("all")) {
        if (tellIfMissing(line, nouns::queue, name) && (!line.verb().isEmpty() || line.isSet("all")))
            return ExitCode::Refused;
        if (!line.isSet("all"))
            return listJobs(line, queue, statesIn(line));
        return line.isSet("run") ? runRetrying(line, client) : changeAll(line, queue);
    }
    const client::JobId id = line.isSet("seq") ? client::JobId(*seq) : line.positional().last();
    if (line.isSet("predecessors") || line.isSet("successors"))
        return listRelated(line, queue, id);
    const auto printJob = [&line](const client::JobStatus& job) {
        line.isSet("json") ? print(messageJson(job.message))
                           : printShortened(jobInWords(job).join(QLatin1Char('\n')));
    };
    const auto show = showAndExit(printJob);
    const auto showEnd = [printJob](const Result<client::JobStatus>& job) {
        if (!job)
            return exitWith(job.error());
        printJob(*job);
        QCoreApplication::exit(job->state == client::JobState::Done && !job->failed ? ExitCode::Ok
                               : job->hasEnded()                                    ? ExitCode::Refused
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

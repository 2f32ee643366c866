// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg work`: runs a command for each message of a queue.
#include <QCoreApplication>
#include <QRegularExpression>

#include "app/cli/Commands.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/work/WorkRun.h"

namespace dsmsg::cli {

namespace workParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "work", "QUEUE --exec COMMAND [OPTIONS]",
        "Runs COMMAND for each job of QUEUE, on as many machines as you like: each job goes to one worker. The payload is\n"
        "the command's standard input, binary data unchanged. Its environment has DSMSG_SEQ, DSMSG_MSG_ID,\n"
        "DSMSG_ID_SPACE, DSMSG_SENDER, DSMSG_RECIPIENT, DSMSG_TS, DSMSG_CONTENT_TYPE, DSMSG_HEADERS (a JSON object),\n"
        "DSMSG_KEY, DSMSG_PRIORITY, DSMSG_GROUP, DSMSG_JOB_NAME, DSMSG_JOB_REF and DSMSG_ATTEMPT. It also has\n"
        "DSMSG_FROM_JOB=1, so that a full cluster still accepts what the command sends with dsmsg or the Python or\n"
        "JavaScript client.\n\n"
        "If the job was sent with --after, DSMSG_PREDECESSORS names a temporary file with a JSON array of all its\n"
        "predecessors: {id, seq, queue, state, result?, reason?}, in their order. For other jobs it is empty.\n\n"
        "The exit code of COMMAND decides what becomes of the job:\n"
        "  0         it is done\n"
        "  75        it is retried after a delay, up to the queue's number of attempts (dsmsg queue)\n"
        "  other     the same, or with --on-error dead it is dead immediately\n\n"
        "The cluster keeps what the command writes to stderr as the reason: 4 KiB of it, mostly the end. If a worker\n"
        "crashes, its commands are killed, and its jobs go to others when their leases end. While a command runs, dsmsg\n"
        "extends the job's lease. A command gets SIGTERM, and SIGKILL 5 s later, when its lease is lost, when its job is\n"
        "cancelled, or when it reaches the --max-time of the worker, the queue or the job.\n\n"
        "After Ctrl+C or SIGTERM dsmsg starts no new job and waits for the running commands. A second signal ends them,\n"
        "and so does --stop-timeout. The job of a command that fails after a signal is given back.\n\n"
        "With --json dsmsg prints a line {seq, msg_id, attempt, state, seconds, exit_code, reason} for each result, and\n"
        "what commands print goes to stderr.\n\n"
        "Edge cases:\n"
        "- The state of a result is done, waiting (it is tried again), dead, returned, cancelled, or lost (it came too\n"
        "  late, or no node confirmed it).\n"
        "- --send-output passes on key, priority, group and headers. The sender is QUEUE, so a token needs as:QUEUE and\n"
        "  send:NAME. An output that the cluster refuses, for a missing right or its size, fails the attempt.\n"
        "- If the shell cannot run the first program of COMMAND, dsmsg gives the job back and ends with exit code 1.\n"
        "- Commands keep running while no node answers. After a signal dsmsg then waits a few seconds and ends with exit\n"
        "  code 3. Jobs whose results are not confirmed may run again.",
        "  dsmsg work orders --exec ./pack\n"
        "  dsmsg work mails --exec 'curl -sf -d @- http://mail.example/send' --jobs 8\n"
        "  dsmsg work orders --exec ./pack --send-output parcels\n"
        "  dsmsg work reports --exec ./print --drain"};
    static constexpr CommandLine::Option options[] = {
        {"exec", "COMMAND", "run COMMAND with /bin/sh for each job"},
        {"jobs", "N", "run up to N commands at a time, 1 to 1000 (1)"},
        {"message", "", "COMMAND reads the whole message in JSON, not only its payload"},
        {"on-error", "WHAT", "what becomes of a job whose command fails: retry or dead (retry)",
         "retry dead"},
        {"send-output", "NAME",
         "send what the command prints to NAME, exactly once; a command that prints nothing sends nothing"},
        {"output-type", "TYPE",
         "with --send-output: send the output byte for byte, with a content type such as text/csv"},
        {"result", "", "what the command prints, up to 64 KiB, is the result of its job (dsmsg job)"},
        {"progress", "", "a line 'progress: TEXT' on its stderr is the progress of its job"},
        {"postpone", "DURATION",
         "after exit code 75 the job waits this long, and the attempt does not count"},
        {"postpone-group", "",
         "with --postpone: all jobs of its group wait this long, for example after a service's rate limit"},
        {"stop-timeout", "DURATION",
         "end the commands this long after SIGTERM, and give their jobs back (never)"},
        {"max-time", "DURATION",
         "stop and fail a command that runs longer; at most 24 days (the queue's setting)"},
        {"lease", "DURATION",
         "if this worker crashes, others get its jobs after this long (the queue's setting)"},
        {"drain", "", "exit when no job is ready and no command runs"},
        {"wait", "DURATION", "with --drain: exit when no job has arrived for this long (0.5)"},
    };
    return CommandLine(page, {options});
}

/// Describes a conflict between the options; empty: there is none.
QString contradiction(const CommandLine& line)
{
    const QStringList names = line.positional();
    if (names.size() != 1 || names.first().isEmpty())
        return u"takes one QUEUE: the recipient of its messages"_s;
    if (line.text("exec").isEmpty())
        return u"--exec COMMAND is required: name the command to run for each job"_s;
    if (line.isSet("wait") && !line.isSet("drain"))
        return u"--wait needs --drain; without it dsmsg waits forever"_s;
    if (line.isSet("send-output") && line.text("send-output").isEmpty())
        return u"--send-output takes a NAME"_s;
    if (line.isSet("postpone-group") && !line.isSet("postpone"))
        return u"--postpone-group needs --postpone DURATION"_s;
    if (line.isSet("output-type") && !line.isSet("send-output"))
        return u"--output-type needs --send-output"_s;
    static const QRegularExpression type(QStringLiteral(R"(\A(?=.*/)[ -~]{3,256}\z)"));
    if (line.isSet("output-type") && !type.match(line.text("output-type")).hasMatch())
        return u"--output-type takes a content type, such as text/csv"_s;
    return {};
}

int run(const CommandLine& line)
{
    if (const QString wrong = contradiction(line); !wrong.isEmpty())
        return line.wrongUsage(wrong);
    const auto jobs = line.number("jobs", 1, 1, 1000);
    const auto lease = line.seconds("lease", Milliseconds(0), std::chrono::hours(24 * 365));
    const auto wait = line.seconds("wait", Milliseconds(500), std::chrono::minutes(1));
    const auto timeMax = line.seconds("max-time", Milliseconds(0), UserCommand::timeLimitMax);
    const auto options = line.clientOptions();
    const auto postponement = line.seconds("postpone", Milliseconds(0), std::chrono::hours(24 * 365));
    const auto stopTimeout = line.seconds("stop-timeout", Milliseconds(0), UserCommand::timeLimitMax);
    if (!postponement || !stopTimeout || !jobs || !lease || !wait || !timeMax || !options)
        return ExitCode::Usage;
    if (line.isSet("lease") && *lease < std::chrono::seconds(1))
        return line.wrongUsage(u"--lease takes a duration of at least 1 s"_s);
    WorkRun::Settings settings;
    settings.query.queue = line.positional().first();
    settings.query.atOnce = int(*jobs);
    if (line.isSet("lease"))
        settings.query.lease = *lease;
    if (line.isSet("drain"))
        settings.query.wait = *wait;
    settings.command = line.text("exec");
    settings.json = line.isSet("json");
    settings.wholeMessage = line.isSet("message");
    if (line.choice("on-error", "retry") == "dead"_L1)
        settings.onError = client::QueueResult::Do::Dead;
    if (line.isSet("send-output"))
        settings.outputTo = line.text("send-output");
    settings.outputType = line.text("output-type").toLatin1();
    settings.timeMax = *timeMax;
    settings.keepsResult = line.isSet("result");
    settings.readsProgress = line.isSet("progress");
    if (line.isSet("postpone"))
        settings.postponement = std::max(*postponement, Milliseconds(100)); // the shortest pause of a node
    if (line.isSet("stop-timeout"))
        settings.stopTimeout = *stopTimeout;
    settings.postponesGroup = line.isSet("postpone-group");
    settings.drains = line.isSet("drain");
    settings.connectTimeout = options->limits.total;

    client::Client client(*options);
    WorkRun work(client, settings);
    const Interrupt interrupt([&work] { work.interrupt(); });
    return QCoreApplication::exec();
}

} // namespace workParts

const Command workCommand{"work", "run a command for each job of a queue", workParts::commandLine,
                          workParts::run};

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg inbox`: reads a recipient's inbox for a person, a pipe or a command, and acknowledges the processed
// messages. It also manages the cursors that the cluster keeps.
#include <QCoreApplication>

#include "app/cli/Commands.h"
#include "app/cli/arguments/ListOptions.h"
#include "app/cli/inbox/CommandReader.h"
#include "app/cli/inbox/Cursors.h"
#include "app/cli/inbox/InboxRun.h"
#include "app/cli/inbox/PipeReader.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/process/ReaderWatch.h"
#include "app/cli/request/Replies.h"
#include "app/cli/words/Names.h"

namespace dsmsg::cli {

namespace inboxParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "inbox", "[ACTION] RECIPIENT [OPTIONS]",
        "Prints the messages to RECIPIENT, and to \"all\", that RECIPIENT has not acknowledged. The cluster stores a\n"
        "cursor for each recipient: the last message that it has acknowledged. --ack acknowledges the printed messages.\n"
        "-f follows new messages until Ctrl+C. Only --ack and --exec acknowledge. If dsmsg is killed, the next run\n"
        "prints the unacknowledged messages again.\n\n"
        "--exec runs a command for each message, one at a time and in order. The message is acknowledged when the command\n"
        "ends with exit code 0. A command that fails is run again, after a pause of up to a minute. The command reads the\n"
        "payload from stdin, binary data unchanged, or with --json the whole message. Its environment has DSMSG_SEQ,\n"
        "DSMSG_MSG_ID, DSMSG_ID_SPACE, DSMSG_SENDER, DSMSG_RECIPIENT, DSMSG_TS, DSMSG_CONTENT_TYPE and DSMSG_HEADERS (a\n"
        "JSON object). If dsmsg is killed, the command is killed too.\n\n"
        "With --reply, what the command prints is the answer to the message (dsmsg request). The message is acknowledged\n"
        "when the answer is stored. Output for a message that expects no answer is printed.\n\n"
        "With --ack into a pipe, a message is acknowledged when the reader of the pipe has taken the next one, and\n"
        "the last message as soon as the reader has taken it. A reader that crashes can lose that last message. Use\n"
        "--exec where every message matters.\n\n"
        "purge empties the inbox. The messages stay stored, and set --rewind SEQ goes back to them. A script needs\n"
        "--yes to skip waiting messages, or to remove a cursor so that the next reader gets acknowledged ones again.\n\n"
        "Edge cases:\n"
        "- A single word is a RECIPIENT, even if it is spelt like an action. The exception is list, which is the action\n"
        "  unless an inbox of that name has a cursor or messages, or an option such as --ack, --wait or -f reads it.\n"
        "- A string reaches the command without its quotes. DSMSG_HEADERS is not set if it would be longer than 127 KiB.\n"
        "- To end a command, dsmsg sends SIGTERM to its process group, and SIGKILL 5 s later. A child that has left the\n"
        "  group, for example through setsid or timeout, keeps running.\n"
        "- After Ctrl+C or SIGTERM the running command may finish. A second signal ends it, and the message stays.\n"
        "- Buffering programs in a pipe, such as tee or xargs -n, can lose more than one message. If the reader takes\n"
        "  nothing for 2 s, --ack writes everything, and acknowledges it at the end.\n"
        "- With --reply, a JSON object or array is the payload as it is. Other UTF-8 becomes a string without its last\n"
        "  newline, and anything else is sent as bytes. If the command runs twice, its first answer counts.",
        "  dsmsg inbox alice\n"
        "  dsmsg inbox alice --wait 10 --ack --json\n"
        "  dsmsg inbox alice -f --exec ./work\n"
        "  dsmsg inbox prices -f --exec ./price --reply\n"
        "  dsmsg inbox alice -f --ack --json | ./work\n"
        "  dsmsg inbox alice --ack-through 4711\n"
        "  dsmsg inbox set alice --rewind 4000\n"
        "  dsmsg inbox purge alice\n"
        "  dsmsg inbox list --search shop --sort name"};
    static constexpr CommandLine::Option options[] = {
        {"f", "", "follow: print messages as they arrive"},
        {"ack", "", "acknowledge what was printed"},
        {"exec", "COMMAND", "run COMMAND with /bin/sh for each message instead of printing it"},
        {"retries", "N", "retry a failing command at most N times, then exit with code 1"},
        {"max-time", "DURATION", "stop and fail a command that runs longer; at most 24 days (no limit)"},
        {"reply", "", "send what the command prints back to the sender of the message"},
        {"ack-through", "SEQ", "acknowledge all messages up to and including this one, print nothing"},
        {"rewind", "SEQ",
         "continue at this message; \"start\": at the first; \"now\": at new messages, which purges the inbox"},
        {"filter", "FILTER",
         "with --rewind: read all recipients that match; \"\": only the inbox's own name"},
        {"delete", "", "delete the cursor of a consumer that is gone, or that should start over"},
        {"list", "",
         "without RECIPIENT: list the inboxes that have a cursor, with their backlogs, the largest lag first"},
        {"limit", "N", "at most this many, 1 to 1000 (50)"},
        {"wait", "DURATION", "if the inbox is empty, wait for a message; exit code 3 if none arrives"},
        CommandLine::localOption,
        searchOption,
        {"sort", "ORDER", "order of the list: worst, name (worst)", "worst name"},
        offsetOption,
        {"yes", "", "purge, set, remove: go on without asking, even if messages are skipped or read again"},
    };
    return CommandLine(page, {options});
}

/// Describes a conflict between the options; empty: there is none.
QString contradiction(const CommandLine& line)
{
    int operations = 0;
    for (const char* option : {"ack-through", "rewind", "delete", "list"})
        operations += line.isSet(option) ? 1 : 0;
    bool reads = false;
    for (const char* option : {"ack", "f", "wait", "exec", "retries", "reply"})
        reads = reads || line.isSet(option);
    if (operations > 1 || (operations == 1 && reads))
        return u"--ack-through, --rewind, --delete and --list print no messages: use only one of them, and "
               "without --ack, -f, --wait, --exec, --retries and --reply"_s;
    if (line.verb() == "set"_L1 && !line.isSet("rewind"))
        return u"set needs --rewind start, --rewind now or --rewind SEQ"_s;
    if (line.isSet("filter") && !line.isSet("rewind"))
        return u"--filter needs --rewind start or --rewind now, which says where the inbox begins"_s;
    for (const char* option : {"retries", "reply", "max-time"}) {
        if (line.isSet(option) && !line.isSet("exec"))
            return filled("--%1 needs --exec", option);
    }
    if (line.isSet("exec") && line.text("exec").isEmpty())
        return u"--exec takes a COMMAND"_s;
    const QStringList names = line.positional();
    if (line.isSet("list"))
        return names.isEmpty() ? QString() : u"--list takes no RECIPIENT"_s;
    if (hasListOptions(line))
        return u"--search, --sort and --offset need --list"_s;
    return names.size() == 1 && !names.first().isEmpty() ? QString() : u"takes one RECIPIENT"_s;
}

/// Sends replies with the inbox's `name` as their sender.
CommandReader::Reply replyBy(client::Client& client, const QString& name)
{
    return [&client, name](const client::Message& message, const QByteArray& output,
                           std::function<void(const QString&)> sent) {
        if (!canBeAnswered(message)) {
            if (!output.isEmpty())
                print(output.endsWith('\n') ? output.chopped(1) : output);
            return sent({});
        }
        client.send(answerTo(message, name, output), [asked = message.seq, sent = std::move(sent)](
                                                         const client::SendResult& result) {
            // Another message has the answer's id, so a retry cannot succeed and must not delay
            // the next question.
            const bool idIsTaken = result.isConflict();
            if (idIsTaken)
                complain(filled("a question gets no answer: %1", printable(result.reason)));
            // Questions of two id spaces can have the same id and the same address.
            if (result.duplicate && result.seq < asked)
                complain(filled("the question of seq %1 gets no answer: the earlier message %2 has the id "
                                "of its answer",
                                asked, result.seq));
            sent(result.isStored() || idIsTaken ? QString() : printable(result.reason));
        });
    };
}

std::unique_ptr<Reader> readerFor(const CommandLine& line, const InboxRun::Settings& settings,
                                  std::optional<quint64> retries, Milliseconds timeMax,
                                  client::Client& client)
{
    if (line.isSet("exec"))
        return std::make_unique<CommandReader>(CommandReader::Settings{
            line.text("exec"), settings.json, retries, systemSeed(),
            line.isSet("reply") ? replyBy(client, settings.recipient) : CommandReader::Reply(), timeMax});
    if (settings.acknowledges && PipeReader::isThere())
        return std::make_unique<PipeReader>(settings.json, settings.follows);
    return nullptr;
}

/// Says what a run has left out, or why it has found nothing. Returns the exit code, by default `code`.
int explain(const CommandLine& line, const client::InboxPage& page, int code)
{
    const auto read = quint64(page.messages.size());
    if (code == ExitCode::Ok && read > 0 && page.waiting > read)
        complain(filled("%1 more are waiting: --limit reads up to 1000, and -f reads all",
                        grouped(page.waiting - read)));
    const bool isMissing = code == ExitCode::Ok && page.cursor == 0 && read == 0 &&
                           tellIfMissing(line, nouns::inbox, line.positional().first());
    return isMissing && !line.verb().isEmpty() ? ExitCode::Refused : code;
}

int run(const CommandLine& line)
{
    if (const QString wrong = contradiction(line); !wrong.isEmpty())
        return line.wrongUsage(wrong);
    InboxRun::Settings settings;
    settings.recipient = line.positional().value(0);
    const auto through = line.number("ack-through", 0, 1, numberMax);
    const auto retries = line.number("retries", 0, 0, numberMax);
    const auto limit = line.number("limit", 50, 1, 1000);
    const auto wait = line.seconds("wait", Milliseconds(0));
    const auto timeMax = line.seconds("max-time", Milliseconds(0), UserCommand::timeLimitMax);
    const auto options = line.clientOptions();
    if (!through || !retries || !limit || !wait || !timeMax || !options)
        return ExitCode::Usage;
    client::Client client(*options);
    if (line.isSet("list"))
        return listCursors(client, line, quint32(*limit));
    if (line.isSet("rewind") || line.isSet("delete"))
        return setCursor(client, line);
    settings.limit = quint32(*limit);
    settings.wait = *wait;
    settings.json = line.isSet("json");
    settings.follows = line.isSet("f");
    settings.acknowledges = line.isSet("ack") || line.isSet("exec");
    settings.patience = options->limits.total;

    InboxRun inbox(
        client, settings,
        readerFor(line, settings, line.isSet("retries") ? retries : std::nullopt, *timeMax, client));
    const Interrupt interrupt([&inbox] { inbox.interrupt(); });
    std::optional<ReaderWatch> output;
    if (!line.isSet("exec")) // with --exec the commands print, not this program
        output.emplace([&inbox] { inbox.endWithReader(); });
    if (line.isSet("ack-through")) {
        tellIfNew(line, nouns::inbox, settings.recipient);
        inbox.acknowledgeOnly(*through);
        return QCoreApplication::exec();
    }
    inbox.read();
    const int code = QCoreApplication::exec();
    return settings.follows ? code : explain(line, inbox.page(), code);
}

} // namespace inboxParts

const Command inboxCommand{"inbox", "read, acknowledge or purge an inbox; list inboxes and their backlogs",
                           inboxParts::commandLine, inboxParts::run};

} // namespace dsmsg::cli

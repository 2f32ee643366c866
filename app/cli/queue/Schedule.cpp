// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg schedule`: sets, lists and removes the schedules that send messages to a queue.
#include "app/cli/Commands.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Texts.h"
#include "app/cli/queue/JobText.h"
#include "app/cli/send/HeaderOption.h"
#include "app/cli/send/QueueOptions.h"
#include "app/cli/send/Slip.h"
#include "app/cli/send/TextInput.h"
#include "app/cli/words/Names.h"
#include "app/cli/words/Suggest.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg::cli {

namespace scheduleParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "schedule", "ACTION QUEUE [OPTIONS]",
        "  set QUEUE NAME --cron CRON [TEXT]    send TEXT to QUEUE at each tick; replaces the schedule NAME\n"
        "  list QUEUE                           show the schedules, with their next and last ticks\n"
        "  show QUEUE NAME                      show one schedule, with its whole payload\n"
        "  remove QUEUE NAME                    remove it; jobs that it has sent stay\n\n"
        "CRON has five fields: minute, hour, day, month and day of the week. With six fields, the first is the\n"
        "second. It may also be @hourly, @daily and the like. The cluster sends one message for each tick.\n"
        "--every gives an interval instead.",
        "  dsmsg schedule set reports nightly --cron '30 2 * * *' --timezone Europe/Berlin \"all shops\"\n"
        "  dsmsg schedule set mails digest --cron @hourly --key digest --value '{\"kind\": \"digest\"}'\n"
        "  dsmsg schedule list reports\n"
        "  dsmsg schedule remove reports nightly",
        "set list show remove"};
    static constexpr CommandLine::Option options[] = {
        {"cron", "CRON", "when to send, as a cron expression"},
        {"every", "DURATION", "the time between two ticks, from now on"},
        {"overlap", "WHAT", "allow or skip a tick while an earlier tick's job is still open (allow)",
         "allow skip"},
        {"to", "NAME", "for a QUEUE with a filter: a recipient that matches"},
        {"timezone", "ZONE", "the time zone of CRON, such as Europe/Berlin (UTC)"},
        {"missed", "WHAT", "for ticks that are over 60 s late: send once, or skip them (once)", "once skip"},
        {"value", "", "TEXT is one JSON value"},
        {"from", "NAME", "sender of the messages"},
        {"ttl", "DURATION", "each message expires after this long"},
        keyOption,
        priorityOption,
        groupOption,
        headerOption,
    };
    return CommandLine(page, {options, jobOptions});
}

void show(const CommandLine& line, const QList<client::Schedule>& schedules)
{
    if (!line.isSet("json"))
        return printShortened(schedulesInWords(schedules).join(QLatin1Char('\n')));
    for (const client::Schedule& schedule : schedules)
        print(QByteArray(schedule.json).replace('\n', ' ').replace('\r', ' '));
}

int set(const CommandLine& line, const client::QueueAdmin& queue)
{
    const QStringList words = line.positional();
    client::Schedule schedule{words.at(2), line.text("cron"), line.text("timezone"),
                              line.choice("missed", "once") == "skip"_L1};
    client::Draft& message = schedule.message;
    if (schedule.cron.isEmpty() != line.isSet("every"))
        return line.wrongUsage(u"set needs --cron, such as --cron '30 2 * * *', or else --every"_s);
    if (words.size() > 4 || (words.size() < 4 && line.isSet("value")))
        return line.wrongUsage(u"set takes one TEXT; put it and CRON in quotes"_s);
    if (!readOrderOptions(line, message) || !readHeaderOptions(line, message.headers) ||
        !line.duration("ttl", message.ttl) || !line.duration("every", schedule.every) ||
        !readJobOptions(line, message.job))
        return ExitCode::Usage;
    if (const QString ignored = ignoredOption(line); !ignored.isEmpty())
        return line.wrongUsage(ignored);
    message.sender = line.text("from");
    message.recipient = line.text("to");
    schedule.skipsOverlap = line.choice("overlap", "allow") == "skip"_L1;
    if (words.size() == 4) {
        const auto payload = asPayload({words.last().toUtf8(), {}}, line.isSet("value"));
        if (!payload)
            return line.wrongUsage(QString::fromStdString(payload.error().text));
        message.payload = payload->bytes;
    }
    tellIfNew(line, nouns::queue, words.at(1));
    queue.setSchedule(schedule, showAndExit([&line](const client::Schedule& kept) { show(line, {kept}); }));
    return QCoreApplication::exec();
}

int showOne(const CommandLine& line, const client::QueueAdmin& queue, const QString& name)
{
    QStringList names;
    queue.schedules(showAndExit([&](const QList<client::Schedule>& all) {
        for (const client::Schedule& schedule : all) {
            names.append(schedule.name);
            if (schedule.name == name)
                line.isSet("json") ? show(line, {schedule}) : print(scheduleInWords(schedule).join(u'\n'));
        }
    }));
    if (const int code = QCoreApplication::exec(); code != ExitCode::Ok || names.contains(name))
        return code;
    complain(printable(filled("there is no schedule '%1'%2", name, didYouMean(name, names))));
    return ExitCode::Refused;
}

int run(const CommandLine& line)
{
    const QStringList words = line.positional();
    const QString action = words.value(0);
    const bool sets = action == "set"_L1 && words.size() >= 3;
    const bool lists = action == "list"_L1 && words.size() == 2;
    const bool removes = action == "remove"_L1 && words.size() == 3;
    const bool shows = action == "show"_L1 && words.size() == 3;
    if (action == "list"_L1 && !lists)
        return line.wrongUsage(u"the form is: dsmsg schedule list QUEUE"_s);
    if (!(sets || lists || shows || removes) || words.mid(0, 3).contains(QString()))
        return line.wrongAction();
    for (const char* option :
         {"cron",    "timezone", "missed", "value",   "from",    "ttl",        "key",      "priority",
          "group",   "header",   "every",  "overlap", "to",      "unique",     "replace",  "attempts",
          "backoff", "max-time", "name",   "ref",     "summary", "unique-for", "fail-fast"})
        if (!sets && line.isSet(option))
            return line.wrongUsage(filled("--%1 is for set", option));
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    client::Client client(*options);
    const client::QueueAdmin queue(client, words.at(1));
    if (sets)
        return set(line, queue);
    tellIfMissing(line, nouns::queue, words.at(1));
    if (shows)
        return showOne(line, queue, words.at(2));
    if (lists)
        queue.schedules(showAndExit([&line](const QList<client::Schedule>& all) { show(line, all); }));
    else
        queue.removeSchedule(words.at(2), printAndExit(line, [&words](const client::QueueChange& removed) {
                                 return QStringList{(removed.count > 0 ? u"the schedule %1 is removed"_s
                                                                       : u"there is no schedule %1"_s)
                                                        .arg(printable(words.at(2)))};
                             }));
    return QCoreApplication::exec();
}

} // namespace scheduleParts

const Command scheduleCommand{"schedule", "send messages to a queue on a cron schedule or at an interval",
                              scheduleParts::commandLine, scheduleParts::run};

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg queue`: shows queues, manages dead messages, and sets how messages are handed out.
#include <algorithm>
#include <array>

#include <QJsonDocument>

#include "app/cli/Commands.h"
#include "app/cli/arguments/ListOptions.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/queue/Figures.h"
#include "app/cli/queue/Groups.h"
#include "app/cli/queue/JobList.h"
#include "app/cli/queue/JobText.h"
#include "app/cli/queue/QueueText.h"
#include "app/cli/queue/SettingOptions.h"
#include "app/cli/words/Names.h"
#include "core/client/Answers.h"

namespace dsmsg::cli {

namespace queueParts {

constexpr std::array actions{"dead", "revive", "purge", "purge-dead", "forget", "names", "workers", "groups"};

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "queue", "[ACTION] [QUEUE] [OPTIONS]",
        "Manages work queues. list shows how many jobs are ready, leased, delayed and dead in each queue, and the age of\n"
        "the oldest. show prints the waiting jobs of QUEUE, their names and the workers. A recipient has a queue as soon\n"
        "as a worker takes from it (dsmsg work). For single jobs, see dsmsg job.\n\n"
        "A job is dead (dead-lettered) when its last attempt has failed. show --dead lists dead jobs with their reasons,\n"
        "and revive gives them all their attempts again. --reason and --name select among them.\n\n"
        "purge and remove discard the unfinished jobs. They ask first; a script needs --yes if there are such jobs. A\n"
        "removed queue that comes back runs only new jobs, unless you create it with --from-first.\n\n"
        "create and set accept the options from --pause on. Settings that you leave out do not change.\n\n"
        "--group makes an exception for one group, with pause, resume, --concurrency or --rate. The group's limits\n"
        "replace --group-concurrency and --group-rate. resume also ends a delay from dsmsg work --postpone-group.\n\n"
        "A single word is a QUEUE, even if it is spelt like an action. The exception is list, unless a queue has that\n"
        "name. An action fails if QUEUE has never had a message, worker or setting; create and set create the queue.",
        "  dsmsg queue list\n"
        "  dsmsg queue list --search mail --sort worst --limit 10\n"
        "  dsmsg queue list --workers\n"
        "  dsmsg queue show orders\n"
        "  dsmsg queue show orders --names\n"
        "  dsmsg queue show orders --dead\n"
        "  dsmsg queue revive orders 4711 4712\n"
        "  dsmsg queue purge orders --dead --reason 'no such order'\n"
        "  dsmsg queue pause orders\n"
        "  dsmsg queue set orders --concurrency 20 --rate 100/m --max-time 1h\n"
        "  dsmsg queue set orders --group-concurrency 2 --group-rate 100/m\n"
        "  dsmsg queue set orders --group acme --concurrency 10\n"
        "  dsmsg queue set orders --attempts 10 --backoff 1,30,5m --on-dead hold"};
    static constexpr CommandLine::Option options[] = {
        searchOption,
        {"sort", "ORDER", "order of the list: name, worst, ready, dead (name)", "name worst ready dead"},
        offsetOption,
        {"names", "", "list the names of the jobs, with their counts, failures and times"},
        {"workers", "", "list the workers of QUEUE, or of all queues, including idle workers"},
        {"groups", "", "list the groups that have their own limits, or are paused"},
        {"group", "GROUP", "show or set the exception of this group"},
        {"reset", "", "--group: return to the queue's limits; a pause stays until resume"},
        {"dead", "", "list the dead jobs and their reasons"},
        {"limit", "N", "list at most this many, 1 to 1000 (1000 queues, 50 jobs)"},
        {"after", "SEQ", "--dead: only those with a greater seq; --names: only those after this name"},
        {"revive", "", "same as the action revive"},
        {"purge", "",
         "same as the action purge. Purged jobs do not run again; they stay readable, in the state purged"},
        {"purge-dead", "", "same as purge --dead"},
        {"forget", "", "same as the action remove"},
        {"reason", "TEXT", "--dead, revive: only jobs whose reason contains TEXT"},
        {"name", "NAME", "--dead, revive: only jobs with this name"},
        {"ref", "TEXT", "--dead, revive: only jobs with this reference"},
        {"yes", "", "purge, remove: go on without asking, even if unfinished work is lost"},
    };
    return CommandLine(page, {options, settingOptions});
}

bool setsUp(const CommandLine& line)
{
    return hasSettingOptions(line) || line.isSet("reset") || line.verb() == "create"_L1;
}

/// Describes a conflict between the options; empty: there is none.
QString contradiction(const CommandLine& line)
{
    const auto isSet = [&line](const char* option) { return line.isSet(option); };
    const auto acts = std::ranges::count_if(actions, isSet);
    const bool sets = setsUp(line);
    const QStringList words = line.positional();
    if (acts > 1 || (acts == 1 && (sets || line.isSet("group"))))
        return u"use only one of --dead, --revive, --purge, --purge-dead, --forget, --names, --workers and --groups, "
               "and without settings or --group"_s;
    if (QString wrong = wrongGroupOptions(line); !wrong.isEmpty())
        return wrong;
    if (line.verb() == "set"_L1 && !sets)
        return u"say what to set, such as --attempts 10"_s;
    if (words.isEmpty() && !line.isSet("workers") && (acts > 0 || sets || line.isSet("group")))
        return u"say which QUEUE"_s;
    if (words.size() > 1 && !line.isSet("revive"))
        return u"takes one QUEUE"_s;
    if (!words.isEmpty() && hasListOptions(line))
        return u"--search, --sort and --offset are for the list of queues: leave QUEUE out"_s;
    if (line.isSet("reason") && !std::ranges::any_of(std::array{"dead", "revive", "purge-dead"}, isSet))
        return u"--reason needs show --dead, revive or purge --dead"_s;
    if (line.isSet("reason") && line.text("reason").isEmpty())
        return u"--reason takes a TEXT; leave it out for all dead jobs"_s;
    if (hasLabels(line) && !line.isSet("dead") && !line.isSet("revive"))
        return u"--name and --ref need show --dead or revive. To discard such dead jobs, add them to: dsmsg "
               "job cancel QUEUE --all --state dead"_s;
    return emptyLabel(line);
}

QString messagesAre(quint64 count)
{
    return count == 1 ? u"1 job is"_s : grouped(count) + " jobs are"_L1;
}

int listQueues(const CommandLine& line, client::Client& client)
{
    const auto limit = line.number("limit", 1000, 1, 1000);
    const auto offset = listOffset(line);
    if (!limit || !offset)
        return ExitCode::Usage;
    const client::QueuesQuery query{line.text("search"), line.choice("sort", ""), *offset, quint32(*limit)};
    client::QueueAdmin::list(
        client, query, showAndExit([&](const client::QueueList& list) {
            if (line.isSet("json"))
                printList(line, list.json, "queues");
            else if (!list.queues.isEmpty())
                print(queuesInWords(list.queues).join(QLatin1Char('\n')));
            else if (!query.search.isEmpty() || query.offset > 0)
                print(u"there is no such queue"_s);
            else
                print(u"there is no queue yet; see dsmsg work --help"_s);
            if (list.more)
                tellNextPage(filled("--offset %1", query.offset + quint64(list.queues.size())));
        }));
    return QCoreApplication::exec();
}

int listDead(const CommandLine& line, client::Client& client)
{
    const auto limit = line.number("limit", 50, 1, 1000);
    const auto after = line.number("after", 0, 0, numberMax);
    if (!limit || !after)
        return ExitCode::Usage;
    const QString query = filled("limit=%1&after=%2", *limit, *after);
    const QString queue = encoded(line.positional().first());
    const client::Call::Request request{
        client::HttpRequest::Method::Get, filled("/queue/%1/dead", queue), query, {}};
    return runOneRequest(client, request, client::Client::To::Leader, [&line](const QByteArray& answer) {
        const auto page = client::readPage(answer);
        if (!page)
            return complain(QString::fromStdString(page.error().text));
        if (line.isSet("json")) {
            for (const client::Message& message : page->messages)
                print(messageJson(message));
        } else {
            printShortened(deadInWords(page->messages).join(QLatin1Char('\n')));
        }
        if (page->nextAfter)
            tellNextPage(filled("--after %1", *page->nextAfter));
    });
}

/// Complains and returns nothing if a word after QUEUE is no seq.
std::optional<QList<quint64>> seqsIn(const CommandLine& line)
{
    QList<quint64> seqs;
    for (const QString& word : line.positional().mid(1)) {
        seqs.append(word.toULongLong());
        if (seqs.last() == 0 || seqs.last() > numberMax) {
            line.wrongUsage(
                filled("revive takes the seqs of jobs, not '%1'; for an id, use dsmsg job rerun QUEUE ID",
                       printable(word)));
            return std::nullopt;
        }
    }
    return seqs;
}

int revive(const CommandLine& line, const client::QueueAdmin& queue, const QList<quint64>& seqs)
{
    queue.revive(
        {seqs, line.text("reason"), line.text("name"), line.text("ref")},
        printAndExit(line, [&](const client::QueueChange& revived) {
            if (revived.count < quint64(seqs.size()))
                complain(
                    u"not every SEQ belongs to a dead job; dsmsg queue show QUEUE --dead lists the dead jobs"_s);
            return QStringList{messagesAre(revived.count) + " tried again"_L1};
        }));
    return QCoreApplication::exec();
}

/// Whether QUEUE has had a worker or a setting. None: that is not known.
std::optional<bool> isCreated(const CommandLine& line)
{
    const auto status = lookUp(line, "/queue/"_L1 + encoded(line.positional().first()));
    return status ? std::optional(flagAt(*status, "exists")) : std::nullopt;
}

Result<Impact> impactOfPurge(const CommandLine& line)
{
    const QString name = printable(line.positional().first());
    if (line.isSet("reason"))
        return impactOnSelected(line,
                                filled("purges the dead jobs of the queue %1 with '%2' in their reason", name,
                                       printable(line.text("reason"))),
                                {u"dead"_s});
    const auto status = lookAhead(line, "/queue/"_L1 + encoded(line.positional().first()));
    if (!status)
        return status.error();
    Impact impact = impactOnJobs(
        filled(line.isSet("forget")
                   ? "removes the queue %1 with its settings and schedules, and purges its jobs"
               : line.isSet("purge-dead")
                   ? "purges all dead jobs of the queue %1: they are discarded, and do not run again"
                   : "purges all jobs of the queue %1: they are discarded, and do not run again",
               name),
        *status);
    if (line.isSet("purge-dead"))
        impact.consent =
            Impact::alwaysIf(integerAt(*status, "dead") > 0 || !flagAt(*status, "ready_counted"));
    return impact;
}

int purge(const CommandLine& line, const client::QueueAdmin& queue, bool isMissing)
{
    if (line.isSet("forget") && !isMissing && !isCreated(line).value_or(true)) {
        complain(filled("%1 has had no worker or setting, so there is no queue to remove. To discard its "
                        "jobs, type: dsmsg queue purge %1",
                        printable(line.positional().first())));
        return ExitCode::Refused;
    }
    if (const auto ended =
            isMissing ? std::nullopt : withoutConsent(line, [&] { return impactOfPurge(line); }))
        return *ended;
    const bool forgets = line.isSet("forget");
    const auto show = showAndExit([&](const client::QueueChange& settled) {
        const QString purged = messagesAre(settled.count) + " purged"_L1;
        if (line.isSet("json"))
            print(settled.json);
        else if (!forgets)
            print(purged);
        else if (!isMissing)
            print(filled("the queue %1 is removed; %2", printable(line.positional().first()), purged));
    });
    if (forgets)
        queue.forget(show);
    else if (line.isSet("purge-dead"))
        queue.purgeDead(line.text("reason"), show);
    else
        queue.purge(show);
    return QCoreApplication::exec();
}

/// A node ignores --from-first for a queue that exists, unless the filter changes.
bool cannotReplay(const CommandLine& line, const QString& name)
{
    if (!line.isSet("from-first") || line.isSet("filter"))
        return false;
    const bool isThere = isCreated(line).value_or(false);
    if (isThere)
        complain(
            filled("--from-first needs a new --filter, or a queue that does not exist. To run all stored "
                   "jobs again, first type: dsmsg queue remove %1",
                   printable(name)));
    return isThere;
}

int showQueue(const CommandLine& line, const client::QueueAdmin& queue)
{
    bool isMissing = false;
    const QStringList figures = line.isSet("json") ? QStringList() : figuresOf(line);
    queue.status(showAndExit([&](const client::QueueStatus& status) {
        isMissing = !isQueue(QJsonDocument::fromJson(status.json).object());
        if (!isMissing || line.verb().isEmpty())
            line.isSet("json") ? print(status.json) : print((queueInWords(status) + figures).join(u'\n'));
    }));
    const int code = QCoreApplication::exec();
    if (isMissing)
        tellMissing(line, nouns::queue, line.positional().first());
    return isMissing && !line.verb().isEmpty() ? ExitCode::Refused : code;
}

int run(const CommandLine& line)
{
    if (const QString wrong = contradiction(line); !wrong.isEmpty())
        return line.wrongUsage(wrong);
    client::QueueSettings settings;
    const auto options = line.clientOptions();
    const auto seqs = seqsIn(line);
    if (!seqs || !readSettingOptions(line, settings) || !options)
        return ExitCode::Usage;
    client::Client client(*options);
    if (line.isSet("workers"))
        return listWorkers(line, client);
    if (line.positional().isEmpty())
        return listQueues(line, client);
    const QString name = line.positional().first();
    const client::QueueAdmin queue(client, name);
    if (!setsUp(line) && !line.isSet("group") &&
        std::ranges::none_of(actions, [&line](const char* one) { return line.isSet(one); }))
        return showQueue(line, queue);
    const bool mayCreate = setsUp(line) && line.verb() != "pause"_L1 && line.verb() != "resume"_L1;
    if (mayCreate)
        tellIfNew(line, nouns::queue, name);
    // Without a verb, a missing queue is no failure: scripts rely on that.
    const bool isMissing = !mayCreate && tellIfMissing(line, nouns::queue, name);
    if (isMissing && !line.verb().isEmpty())
        return ExitCode::Refused;
    if (line.isSet("dead"))
        return line.isSet("reason") || hasLabels(line) ? listJobs(line, queue, {u"dead"_s})
                                                       : listDead(line, client);
    if (line.isSet("group") || line.isSet("groups"))
        return setsUp(line) ? changeGroup(line, queue, settings) : listGroups(line, queue);
    if (line.isSet("names"))
        return listNames(line, client);
    if (line.isSet("revive"))
        return revive(line, queue, *seqs);
    if (!setsUp(line))
        return purge(line, queue, isMissing);
    if (cannotReplay(line, name))
        return ExitCode::Refused;
    queue.configure(settings, printAndExit(line, &settingsInWords));
    return QCoreApplication::exec();
}

} // namespace queueParts

const Command queueCommand{"queue", "show, configure, pause or purge queues; revive dead jobs",
                           queueParts::commandLine, queueParts::run};

} // namespace dsmsg::cli

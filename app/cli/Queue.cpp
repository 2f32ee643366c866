// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg queue`: shows queues, manages dead messages, and sets how messages are handed out.
#include <algorithm>
#include <array>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Commands.h"
#include "app/cli/Confirm.h"
#include "app/cli/Console.h"
#include "app/cli/MessageText.h"
#include "app/cli/OneRequest.h"
#include "app/cli/When.h"
#include "app/cli/queue/QueueText.h"
#include "core/client/Answers.h"

namespace dsmsg::cli {

namespace queueParts {

using Method = client::HttpRequest::Method;
using Request = client::Call::Request;

constexpr std::array actions{"dead", "revive", "purge", "purge-dead", "forget"};
constexpr std::array settings{"attempts", "lease", "backoff", "on-dead"};
constexpr quint64 numberMax = 9007199254740991;

CommandLine commandLine()
{
    return CommandLine(
        {QStringLiteral("queue"), QStringLiteral("[QUEUE [OPTIONS]]"),
         QStringLiteral(
             "Without QUEUE it lists the queues: messages that are ready, at work, delayed and dead, and the age of the\n"
             "oldest. With QUEUE it shows what waits and why, and who works on what. Every recipient has a queue as soon as\n"
             "somebody takes from it (dsmsg work).\n\n"
             "A message is dead when its last attempt has failed. --dead lists these with their reasons, and --revive gives\n"
             "them all their attempts again.\n\n"
             "--attempts, --lease, --backoff and --on-dead set how QUEUE hands out its messages. What is left out stays."),
         QStringLiteral("  dsmsg queue\n"
                        "  dsmsg queue orders\n"
                        "  dsmsg queue orders --dead\n"
                        "  dsmsg queue orders --revive 4711 4712\n"
                        "  dsmsg queue orders --attempts 10 --backoff 1,30,5m --on-dead hold")},
        {
            {QStringLiteral("dead"), QString(), QStringLiteral("list the dead messages and their reasons")},
            {QStringLiteral("limit"), QStringLiteral("N"),
             QStringLiteral("list at most this many, 1 to 1000 (50)")},
            {QStringLiteral("after"), QStringLiteral("SEQ"),
             QStringLiteral("--dead: only those behind this one")},
            {QStringLiteral("revive"), QString(),
             QStringLiteral("try the dead messages again, or those whose SEQ follow")},
            {QStringLiteral("purge"), QString(),
             QStringLiteral("settle every message that waits now; nobody works on it. It stays readable")},
            {QStringLiteral("purge-dead"), QString(), QStringLiteral("the same of the dead messages only")},
            {QStringLiteral("forget"), QString(),
             QStringLiteral("forget the queue; the next worker begins with the first message there is")},
            {QStringLiteral("attempts"), QStringLiteral("N"),
             QStringLiteral("a message is dead after N failures; 0: never")},
            {QStringLiteral("lease"), QStringLiteral("DURATION"),
             QStringLiteral("how long a worker has a message before somebody else gets it")},
            {QStringLiteral("backoff"), QStringLiteral("DURATION[,DURATION...]"),
             QStringLiteral("pauses after the first failure, the second and so on; the last one repeats")},
            {QStringLiteral("on-dead"),
             QStringLiteral("WHAT"),
             QStringLiteral("later messages with the key of a dead one pass it, or are held until it is "
                            "revived or purged"),
             {QStringLiteral("pass"), QStringLiteral("hold")}},
            {QStringLiteral("yes"), QString(), QStringLiteral("do not ask before messages are purged")},
        });
}

/// Describes a conflict between the options; empty: there is none.
QString contradiction(const CommandLine& line)
{
    const auto isSet = [&line](const char* option) { return line.isSet(option); };
    const auto acts = std::ranges::count_if(actions, isSet);
    const bool sets = std::ranges::any_of(settings, isSet);
    const QStringList words = line.positional();
    if (acts > 1 || (acts == 1 && sets))
        return QStringLiteral("use only one of --dead, --revive, --purge, --purge-dead and --forget, and "
                              "without settings");
    if (words.isEmpty() && (acts > 0 || sets))
        return QStringLiteral("say which QUEUE");
    if (words.size() > 1 && !line.isSet("revive"))
        return QStringLiteral("takes one QUEUE");
    return {};
}

QString pathOf(const CommandLine& line)
{
    return QLatin1String("/queue/") + QString::fromLatin1(QUrl::toPercentEncoding(line.positional().first()));
}

/// A duration that an option names; complains and returns none when it is something else.
std::optional<double> durationOf(const CommandLine& line, const char* option, const QString& text)
{
    const auto seconds = readDuration(text.trimmed());
    if (!seconds)
        line.wrongUsage(QStringLiteral("--%1 takes durations, such as 30 or 5m, not '%2'")
                            .arg(QLatin1String(option), printable(text)));
    return seconds;
}

/// The body for PUT; none: an option is wrong, and the error was printed.
std::optional<QJsonObject> settingsIn(const CommandLine& line)
{
    QJsonObject body;
    if (line.isSet("attempts")) {
        const auto attempts = line.number("attempts", 0, 0, UINT32_MAX);
        if (!attempts)
            return std::nullopt;
        body.insert(QStringLiteral("attempts"), qint64(*attempts));
    }
    if (line.isSet("lease")) {
        const auto lease = durationOf(line, "lease", line.text("lease"));
        if (!lease)
            return std::nullopt;
        body.insert(QStringLiteral("lease"), *lease);
    }
    if (line.isSet("backoff")) {
        QJsonArray pauses;
        for (const QString& text : line.text("backoff").split(QLatin1Char(','))) {
            const auto pause = durationOf(line, "backoff", text);
            if (!pause)
                return std::nullopt;
            pauses.append(*pause);
        }
        body.insert(QStringLiteral("backoff"), pauses);
    }
    if (line.isSet("on-dead"))
        body.insert(QStringLiteral("on_dead"), line.choice("on-dead", "pass"));
    return body;
}

QString messagesIn(const QJsonObject& answer, const char* name)
{
    const quint64 count = quint64(answer.value(QLatin1String(name)).toInteger());
    return count == 1 ? QStringLiteral("1 message is") : grouped(count) + QLatin1String(" messages are");
}

/// Makes one request; `words` formats its answer for a person.
int ask(const CommandLine& line, client::Client& client, const Request& request,
        const std::function<QStringList(const QJsonObject&)>& words)
{
    return runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
        if (line.isSet("json"))
            print(answer);
        else
            print(words(QJsonDocument::fromJson(answer).object()).join(QLatin1Char('\n')));
    });
}

int listDead(const CommandLine& line, client::Client& client, quint64 limit)
{
    const auto after = line.number("after", 0, 0, numberMax);
    if (!after)
        return ExitCode::Usage;
    const QString query = QStringLiteral("limit=%1&after=%2").arg(limit).arg(*after);
    const Request request{Method::Get, pathOf(line) + QLatin1String("/dead"), query, {}};
    return runOneRequest(client, request, client::Client::To::Leader, [&line](const QByteArray& answer) {
        const auto page = client::readPage(answer);
        if (!page)
            return complain(QString::fromStdString(page.error().text));
        if (line.isSet("json")) {
            for (const client::Message& message : page->messages)
                print(messageJson(message));
        } else {
            print(deadInWords(page->messages).join(QLatin1Char('\n')));
        }
        if (page->nextAfter)
            complain(QStringLiteral("there are more: --after %1 goes on").arg(*page->nextAfter));
    });
}

int revive(const CommandLine& line, client::Client& client)
{
    QJsonArray seqs;
    for (const QString& word : line.positional().mid(1)) {
        bool isNumber = false;
        const quint64 seq = word.toULongLong(&isNumber);
        if (!isNumber || seq == 0 || seq > numberMax)
            return line.wrongUsage(
                QStringLiteral("--revive takes the seqs of messages, not '%1'").arg(printable(word)));
        seqs.append(qint64(seq));
    }
    const QJsonObject body = seqs.isEmpty() ? QJsonObject() : QJsonObject{{QStringLiteral("seqs"), seqs}};
    return ask(line, client,
               {Method::Post, pathOf(line) + QLatin1String("/revive"), QString(),
                QJsonDocument(body).toJson(QJsonDocument::Compact)},
               [](const QJsonObject& answer) {
                   return QStringList{messagesIn(answer, "revived") + QLatin1String(" tried again")};
               });
}

int purge(const CommandLine& line, client::Client& client)
{
    const QString queue = printable(line.positional().first());
    const bool forgets = line.isSet("forget");
    const bool onlyDead = line.isSet("purge-dead");
    const QString what =
        forgets ? QStringLiteral("forgets the queue %1, its dead messages and its settings. The next worker "
                                 "begins with the first message to %1, done or not")
                : QStringLiteral("settles all %2 of the queue %1: nobody works on them")
                      .arg(queue, onlyDead ? QStringLiteral("dead messages") : QStringLiteral("messages"));
    if (!line.isSet("yes") && canAsk() &&
        !confirm(forgets ? what.arg(queue) : what, QStringLiteral("go on?")))
        return ExitCode::Refused;
    const QString query = forgets    ? QStringLiteral("forget=true")
                          : onlyDead ? QStringLiteral("only=dead")
                                     : QString();
    return ask(line, client, {Method::Delete, pathOf(line), query, {}}, [&](const QJsonObject& answer) {
        return QStringList{forgets ? QStringLiteral("the queue %1 is forgotten").arg(queue)
                                   : messagesIn(answer, "settled") + QLatin1String(" settled")};
    });
}

int run(const CommandLine& line)
{
    if (const QString wrong = contradiction(line); !wrong.isEmpty())
        return line.wrongUsage(wrong);
    const auto limit = line.number("limit", 50, 1, 1000);
    const auto body = settingsIn(line);
    const auto options = line.clientOptions();
    if (!limit || !body || !options)
        return ExitCode::Usage;
    client::Client client(*options);
    if (line.positional().isEmpty())
        return ask(
            line, client,
            {Method::Get,
             QStringLiteral("/queues"),
             line.isSet("limit") ? QStringLiteral("limit=%1").arg(*limit) : QStringLiteral("limit=1000"),
             {}},
            queuesInWords);
    if (line.isSet("dead"))
        return listDead(line, client, *limit);
    if (line.isSet("revive"))
        return revive(line, client);
    if (line.isSet("purge") || line.isSet("purge-dead") || line.isSet("forget"))
        return purge(line, client);
    if (body->isEmpty())
        return ask(line, client, {Method::Get, pathOf(line), QString(), {}}, queueInWords);
    return ask(line, client,
               {Method::Put, pathOf(line), QString(), QJsonDocument(*body).toJson(QJsonDocument::Compact)},
               [](const QJsonObject& answer) {
                   return QStringList{settingsInWords(answer.value(QLatin1String("settings")).toObject())};
               });
}

} // namespace queueParts

const Command queueCommand{"queue", "show queues, revive or purge their dead messages, set them up",
                           queueParts::commandLine, queueParts::run};

} // namespace dsmsg::cli

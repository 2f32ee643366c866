// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/messages/MessageRemoval.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/words/Names.h"

namespace dsmsg::cli {

namespace {

/// Fetches one message. None: no message has that seq.
Result<std::optional<client::Message>> messageAt(client::Client& client, quint64 seq)
{
    Result<std::optional<client::Message>> found = std::optional<client::Message>();
    client::MessagesQuery query;
    query.after = seq - 1;
    query.limit = 1;
    client.messages(query, [&](const Result<client::Page>& page) {
        if (!page)
            found = page.error();
        else if (!page->messages.isEmpty() && page->messages.first().seq == seq)
            found = std::optional(page->messages.first());
        QCoreApplication::exit();
    });
    QCoreApplication::exec();
    return found;
}

/// The message for a person, or its number when no node shows it.
QString wordsFor(client::Client& client, quint64 seq)
{
    const auto found = messageAt(client, seq);
    return found && *found ? messageInWords(**found, client::Order::Seq) : filled("message %1", seq);
}

/// Who still waits for the message that `found` describes; empty: it is finished.
Result<QString> waitingFor(const CommandLine& line, const QJsonObject& found)
{
    static const QStringList ended{u"done"_s, u"cancelled"_s, u"purged"_s};
    const QJsonArray jobs = arrayAt(found, "jobs");
    for (const auto& listed : jobs) {
        const QJsonObject job = listed.toObject();
        if (!ended.contains(textAt(job, "state")))
            return filled("it is a %1 job of the queue %2", textAt(job, "state"), textAt(job, "queue"));
    }
    if (flagAt(found, "more_jobs"))
        return u"it is a job of many queues, and may be unfinished in some"_s;
    const QString recipient = textAt(found, "recipient");
    const auto inbox = lookAhead(line, "/inbox/"_L1 + encoded(recipient), u"limit=1"_s);
    if (!inbox && inbox.error().kind != Error::Kind::Invalid)
        return inbox.error();
    const qint64 cursor = inbox ? integerAt(*inbox, "cursor") : 0;
    if (cursor >= integerAt(found, "seq") || (cursor == 0 && !jobs.isEmpty()))
        return QString();
    return filled("no consumer of %1 has acknowledged it", recipient);
}

Result<Impact> impactOfRemoval(client::Client& client, const CommandLine& line, quint64 seq)
{
    const auto found = lookAhead(line, u"/find"_s, filled("seqs=%1", seq));
    if (!found)
        return found.error();
    const QJsonArray messages = arrayAt(*found, "messages");
    const auto waiting =
        messages.isEmpty() ? Result<QString>(QString()) : waitingFor(line, messages.first().toObject());
    if (!waiting)
        return waiting.error();
    // The payload does not belong into the log of a script.
    const QString message = canAsk() ? wordsFor(client, seq) : filled("removes message %1", seq);
    return Impact{waiting->isEmpty() ? message : filled("%1\n%2", message, printable(*waiting)),
                  Impact::alwaysIf(!waiting->isEmpty()), u"remove it from all nodes?"_s};
}

} // namespace

int showMessage(client::Client& client, const CommandLine& line)
{
    const quint64 seq = line.positional().constFirst().toULongLong();
    if (seq == 0)
        return line.wrongUsage(u"show takes the seq of a message; --id finds one by its id"_s);
    const auto found = messageAt(client, seq);
    if (!found || !*found) {
        complain(found ? filled("there is no message %1", seq)
                       : printable(QString::fromStdString(found.error().text)));
        return found ? ExitCode::Refused : exitCodeOf(found.error());
    }
    line.isSet("json") ? print(messageJson(**found)) : print(messageInWords(**found, client::Order::Seq));
    return ExitCode::Ok;
}

int removeMessage(client::Client& client, const CommandLine& line, quint64 seq)
{
    if (const auto ended = withoutConsent(line, [&] { return impactOfRemoval(client, line, seq); }))
        return *ended;
    const client::Call::Request request{client::HttpRequest::Method::Delete, filled("/messages/%1", seq),
                                        QString(), QByteArray()};
    return runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
        if (line.isSet("json"))
            return print(answer);
        const QJsonObject told = QJsonDocument::fromJson(answer).object();
        const bool wasGone = flagAt(told, "already_removed");
        print((wasGone ? u"message %1 was removed before"_s : u"message %1 is removed"_s).arg(seq));
    });
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/messages/MessageRemoval.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"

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

int removeMessage(client::Client& client, quint64 seq, bool asks, bool json)
{
    if (asks && !confirm(wordsFor(client, seq), u"remove it from all nodes?"_s))
        return ExitCode::Refused;
    const client::Call::Request request{client::HttpRequest::Method::Delete, filled("/messages/%1", seq),
                                        QString(), QByteArray()};
    return runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
        if (json)
            return print(answer);
        const QJsonObject told = QJsonDocument::fromJson(answer).object();
        const bool wasGone = flagAt(told, "already_removed");
        print((wasGone ? u"message %1 was removed before"_s : u"message %1 is removed"_s).arg(seq));
    });
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/inbox/Cursors.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include "app/cli/Console.h"
#include "app/cli/ExitCode.h"
#include "app/cli/ListOptions.h"
#include "app/cli/Members.h"
#include "app/cli/OneRequest.h"
#include "app/cli/Texts.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

namespace {

using Method = client::HttpRequest::Method;

void showCursors(const QByteArray& answer)
{
    const QJsonObject all = QJsonDocument::fromJson(answer).object();
    const qint64 last = integerAt(all, "last_seq");
    Table table(
        {{"recipient"}, {"acknowledged", true}, {"last seq", true}, {"waiting", true}, {"oldest", true}});
    for (const auto& value : arrayAt(all, "inboxes")) {
        const QJsonObject inbox = value.toObject();
        const QJsonValue waiting = inbox.value("lag"_L1); // earlier versions do not report it
        const QJsonValue age = inbox.value("oldest_age"_L1);
        table.addRow({{printable(textAt(inbox, "recipient"))},
                      {grouped(quint64(integerAt(inbox, "cursor")))},
                      {grouped(quint64(last))},
                      {waiting.isDouble() ? grouped(quint64(waiting.toInteger())) : u"-"_s},
                      {age.isDouble() ? durationInShort(age.toDouble()) : u"-"_s}});
    }
    print(table.lines().join(QLatin1Char('\n')));
    print(filled("%1 of at most %2 inboxes have a cursor", grouped(quint64(integerAt(all, "count"))),
                 grouped(quint64(integerAt(all, "count_max")))));
}

/// The body for "start", "now", or the seq of the message to go on with; empty: it is something else.
QByteArray placeOf(const QString& target)
{
    if (target == "start"_L1)
        return "{\"seq\":0}";
    if (target == "now"_L1)
        return "{\"seq\":\"last\"}";
    bool isNumber = false;
    const quint64 seq = target.toULongLong(&isNumber);
    return isNumber && seq > 0 ? "{\"seq\":" + QByteArray::number(seq - 1) + '}' : QByteArray();
}

} // namespace

int listCursors(client::Client& client, const CommandLine& line, quint32 limit)
{
    const auto offset = listOffset(line);
    if (!offset)
        return ExitCode::Usage;
    QString query = filled("limit=%1", limit);
    if (line.isSet("search"))
        query += "&search="_L1 + QString::fromLatin1(QUrl::toPercentEncoding(line.text("search")));
    if (line.isSet("sort"))
        query += "&sort="_L1 + line.choice("sort", "");
    if (*offset > 0)
        query += filled("&offset=%1", *offset);
    return runOneRequest(client, {Method::Get, u"/inboxes"_s, query, QByteArray()},
                         client::Client::To::AnyNode, [&](const QByteArray& answer) {
                             line.isSet("json") ? print(answer) : showCursors(answer);
                             const QJsonObject all = QJsonDocument::fromJson(answer).object();
                             if (flagAt(all, "more"))
                                 tellNextPage(*offset + quint64(arrayAt(all, "inboxes").size()));
                         });
}

int setCursor(client::Client& client, const CommandLine& line)
{
    const QString recipient = line.positional().first();
    client::Call::Request request{Method::Delete,
                                  "/inbox/"_L1 + QString::fromLatin1(QUrl::toPercentEncoding(recipient)),
                                  QString(), QByteArray()};
    if (line.isSet("rewind")) {
        request.method = Method::Post;
        request.path += "/cursor"_L1;
        request.body = placeOf(line.text("rewind"));
        if (request.body.isEmpty())
            return line.wrongUsage(u"--rewind takes the seq of a message, start or now"_s);
        if (line.isSet("filter"))
            request.body.insert(1, "\"filter\":" +
                                       (line.text("filter").isEmpty()
                                            ? QByteArray("null")
                                            : client::jsonString(line.text("filter"))) +
                                       ',');
    }
    return runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
        if (line.isSet("json"))
            return print(answer);
        const QJsonObject told = QJsonDocument::fromJson(answer).object();
        print(line.isSet("delete")
                  ? filled("the cursor of %1 is deleted", printable(recipient))
                  : filled("%1 goes on after seq %2", printable(recipient), integerAt(told, "cursor")));
    });
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/inbox/Cursors.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include "app/cli/Console.h"
#include "app/cli/ExitCode.h"
#include "app/cli/ListOptions.h"
#include "app/cli/OneRequest.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

namespace {

using Method = client::HttpRequest::Method;

void showCursors(const QByteArray& answer)
{
    const QJsonObject all = QJsonDocument::fromJson(answer).object();
    const qint64 last = all.value(QLatin1String("last_seq")).toInteger();
    Table table(
        {{"recipient"}, {"acknowledged", true}, {"last seq", true}, {"waiting", true}, {"oldest", true}});
    for (const auto& value : all.value(QLatin1String("inboxes")).toArray()) {
        const QJsonObject inbox = value.toObject();
        const QJsonValue waiting = inbox.value(QLatin1String("lag")); // earlier versions do not report it
        const QJsonValue age = inbox.value(QLatin1String("oldest_age"));
        table.addRow({{printable(inbox.value(QLatin1String("recipient")).toString())},
                      {grouped(quint64(inbox.value(QLatin1String("cursor")).toInteger()))},
                      {grouped(quint64(last))},
                      {waiting.isDouble() ? grouped(quint64(waiting.toInteger())) : QStringLiteral("-")},
                      {age.isDouble() ? durationInShort(age.toDouble()) : QStringLiteral("-")}});
    }
    print(table.lines().join(QLatin1Char('\n')));
    print(QStringLiteral("%1 of at most %2 inboxes have a cursor")
              .arg(grouped(quint64(all.value(QLatin1String("count")).toInteger())),
                   grouped(quint64(all.value(QLatin1String("count_max")).toInteger()))));
}

/// The body for "start", "now", or the seq of the message to go on with; empty: it is something else.
QByteArray placeOf(const QString& target)
{
    if (target == QLatin1String("start"))
        return "{\"seq\":0}";
    if (target == QLatin1String("now"))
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
    QString query = QStringLiteral("limit=%1").arg(limit);
    if (line.isSet("search"))
        query +=
            QLatin1String("&search=") + QString::fromLatin1(QUrl::toPercentEncoding(line.text("search")));
    if (line.isSet("sort"))
        query += QLatin1String("&sort=") + line.choice("sort", "");
    if (*offset > 0)
        query += QStringLiteral("&offset=%1").arg(*offset);
    return runOneRequest(client, {Method::Get, QStringLiteral("/inboxes"), query, QByteArray()},
                         client::Client::To::AnyNode, [&](const QByteArray& answer) {
                             line.isSet("json") ? print(answer) : showCursors(answer);
                             const QJsonObject all = QJsonDocument::fromJson(answer).object();
                             if (all.value(QLatin1String("more")).toBool())
                                 tellNextPage(*offset +
                                              quint64(all.value(QLatin1String("inboxes")).toArray().size()));
                         });
}

int setCursor(client::Client& client, const CommandLine& line)
{
    const QString recipient = line.positional().first();
    client::Call::Request request{
        Method::Delete, QLatin1String("/inbox/") + QString::fromLatin1(QUrl::toPercentEncoding(recipient)),
        QString(), QByteArray()};
    if (line.isSet("rewind")) {
        request.method = Method::Post;
        request.path += QLatin1String("/cursor");
        request.body = placeOf(line.text("rewind"));
        if (request.body.isEmpty())
            return line.wrongUsage(QStringLiteral("--rewind takes the seq of a message, start or now"));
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
        print(line.isSet("delete") ? QStringLiteral("the cursor of %1 is deleted").arg(printable(recipient))
                                   : QStringLiteral("%1 goes on after seq %2")
                                         .arg(printable(recipient))
                                         .arg(told.value(QLatin1String("cursor")).toInteger()));
    });
}

} // namespace dsmsg::cli

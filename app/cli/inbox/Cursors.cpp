// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/inbox/Cursors.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/arguments/ListOptions.h"
#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/words/Names.h"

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

/// What a new cursor would skip, or what a reader without a cursor would get again.
Result<Impact> impactOfCursor(const CommandLine& line, const QString& recipient)
{
    const auto page = lookAhead(line, "/inbox/"_L1 + encoded(recipient), u"limit=1"_s);
    if (!page)
        return page.error();
    const QString name = printable(recipient);
    const auto cursor = quint64(integerAt(*page, "cursor"));
    const QJsonArray first = arrayAt(*page, "messages");
    const auto lag = quint64(integerAt(*page, "lag"));
    if (line.isSet("delete"))
        return Impact{
            filled(
                "deletes the cursor of the inbox %1, which has %2 waiting. Its next reader begins with the "
                "first stored message, and gets those up to seq %3 again",
                name, grouped(lag), cursor),
            cursor >= quint64(integerAt(*page, "first_seq")) && cursor > 0 ? Impact::Consent::Always
                                                                           : Impact::Consent::None};
    const bool purges = line.text("rewind") == "now"_L1;
    const quint64 target = purges ? numberMax : line.text("rewind").toULongLong();
    const bool isNew = cursor == 0 && line.isSet("filter"); // it has never had those messages
    const bool skips = !isNew && lag > 0 &&
                       (first.isEmpty() || quint64(integerAt(first.first().toObject(), "seq")) < target);
    return Impact{filled("acknowledges all messages%1 in the inbox %2; it has %3 waiting",
                         purges ? QString() : filled(" before seq %1", target), name, grouped(lag)),
                  skips                       ? Impact::Consent::Always
                  : line.verb() == "purge"_L1 ? Impact::Consent::AtTerminal
                                              : Impact::Consent::None};
}

} // namespace

int listCursors(client::Client& client, const CommandLine& line, quint32 limit)
{
    const auto offset = listOffset(line);
    if (!offset)
        return ExitCode::Usage;
    QString query = filled("limit=%1", limit);
    if (line.isSet("search"))
        query += "&search="_L1 + encoded(line.text("search"));
    if (line.isSet("sort"))
        query += "&sort="_L1 + line.choice("sort", "");
    if (*offset > 0)
        query += filled("&offset=%1", *offset);
    return runOneRequest(client, {Method::Get, u"/inboxes"_s, query, QByteArray()},
                         client::Client::To::AnyNode, [&](const QByteArray& answer) {
                             line.isSet("json") ? printList(line, answer, "inboxes") : showCursors(answer);
                             const QJsonObject all = QJsonDocument::fromJson(answer).object();
                             if (flagAt(all, "more"))
                                 tellNextPage(filled("--offset %1",
                                                     *offset + quint64(arrayAt(all, "inboxes").size())));
                         });
}

int setCursor(client::Client& client, const CommandLine& line)
{
    const QString recipient = line.positional().first();
    client::Call::Request request{Method::Delete, "/inbox/"_L1 + encoded(recipient), QString(), QByteArray()};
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
    const bool purges = line.verb() == "purge"_L1;
    const bool mayCreate = line.isSet("rewind") && !purges;
    if (mayCreate)
        tellIfNew(line, nouns::inbox, recipient);
    const bool isMissing =
        !mayCreate && tellIfMissing(line, purges ? nouns::inbox : nouns::cursor, recipient);
    if (isMissing && !line.verb().isEmpty())
        return ExitCode::Refused;
    const bool isHarmless = isMissing || line.text("rewind") == "start"_L1;
    if (const auto ended =
            isHarmless ? std::nullopt : withoutConsent(line, [&] { return impactOfCursor(line, recipient); }))
        return *ended;
    return runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
        if (line.isSet("json"))
            return print(answer);
        if (isMissing)
            return;
        const QJsonObject told = QJsonDocument::fromJson(answer).object();
        print(line.isSet("delete")
                  ? filled("the cursor of %1 is deleted", printable(recipient))
                  : filled("%1 goes on after seq %2", printable(recipient), integerAt(told, "cursor")));
    });
}

} // namespace dsmsg::cli

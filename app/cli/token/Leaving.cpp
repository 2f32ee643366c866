// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/token/Leaving.h"

#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>

#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/token/TokenOptions.h"
#include "app/cli/token/TokenText.h"
#include "app/cli/words/Names.h"

namespace dsmsg::cli {

namespace leavingParts {

using Method = client::HttpRequest::Method;
using To = client::Client::To;

constexpr std::array ownedKinds{"queues",  "schedules", "endpoints",     "cursors", "inbox_filters",
                                "bridges", "sessions",  "subscriptions", "retained"};

/// Empty if the request fails. The request that follows then says why.
QJsonObject lookAt(client::Client& client, const QString& path, const QString& query)
{
    QEventLoop loop;
    QJsonObject answer;
    client.request({Method::Get, path, query, {}}, To::AnyNode, [&](const Result<QByteArray>& body) {
        answer = body ? QJsonDocument::fromJson(*body).object() : QJsonObject();
        loop.quit();
    });
    loop.exec();
    return answer;
}

/// "queues 2, sessions 1"; empty: it owns nothing.
QString countsOf(const QJsonObject& owner)
{
    QStringList counts;
    for (const char* kind : ownedKinds) {
        if (const qint64 count = owner[u"owns"][QLatin1String(kind)].toInteger(); count > 0)
            counts.append(filled("%1 %2", kind, count));
    }
    return counts.join(", "_L1);
}

QString namesIn(const QJsonObject& owner, const char* key)
{
    return printable(owner[QLatin1String(key)].toVariant().toStringList().join(", "_L1));
}

/// A line for each kind that it owns, and one for its messages.
QString ownedInWords(const QJsonObject& owner)
{
    QString words = countsOf(owner).isEmpty() ? u"\nowns     nothing"_s : u"\nowns"_s;
    for (const char* kind : ownedKinds) {
        QStringList names;
        for (const auto& listed : arrayAt(owner, "things")) {
            const QJsonObject thing = listed.toObject();
            const QString queue = textAt(thing, "queue");
            if (textAt(thing, "kind") == QLatin1String(kind))
                names.append(
                    printable(textAt(thing, "name") + (queue.isEmpty() ? queue : u" of "_s + queue)));
        }
        const qint64 count = owner[u"owns"][QLatin1String(kind)].toInteger();
        if (!names.isEmpty() && names.size() < count)
            names.append(u"…"_s);
        if (count > 0)
            words += filled("\n  %1 %2", kind, count) +
                     (names.isEmpty() ? QString() : u": "_s + names.join(", "_L1));
    }
    for (const auto& [key, label] :
         {std::pair("own_names", "\n--purge also removes the messages to %1"),
          std::pair("shared_names", "\n--purge leaves those to %1, because others have rights to them")}) {
        if (const QString names = namesIn(owner, key); !names.isEmpty())
            words += filled(label, names);
    }
    return words;
}

/// What the removal of that owner has set going; empty: nothing.
QString consequences(const CommandLine& line, const QJsonObject& owner)
{
    const QString counts = countsOf(owner);
    if (line.isSet("purge")) {
        const QString names = namesIn(owner, "own_names");
        return filled(
            "the purge removes %1, and %2. dsmsg token orphans shows the unfinished purge, and what must stay",
            counts.isEmpty() ? u"no resources"_s : counts,
            names.isEmpty() ? u"no messages"_s : filled("the messages to %1", names));
    }
    if (counts.isEmpty())
        return {};
    if (line.isSet("to"))
        return filled(
            "%1 takes over %2. Schedules and endpoints keep working only if it has the rights to their messages",
            printable(line.text("to")), counts);
    QString words = filled("it owned %1.", counts);
    for (const auto& [kind, fate] :
         {std::pair("sessions", " Its sessions end."), std::pair("endpoints", " Its endpoints are disabled."),
          std::pair("schedules", " Its schedules keep running."),
          std::pair("bridges", " Its bridges need a new token.")})
        words += QLatin1String(owner[u"owns"][QLatin1String(kind)].toInteger() > 0 ? fate : "");
    return words + " For the rest, see dsmsg token orphans"_L1;
}

QString leaverInWords(const QJsonObject& leaver)
{
    return filled("%1, revoked %2: %3", printable(textAt(leaver, "name")),
                  localTime(numberAt(leaver, "revoked")), textAt(leaver, "state")) +
           ownedInWords(leaver);
}

std::optional<QString> limitQuery(const CommandLine& line)
{
    const auto limit = line.number("limit", 20, 1, 1000);
    return limit ? std::optional(filled("limit=%1", qint64(*limit))) : std::nullopt;
}

/// Revokes the token or takes up the orphans at `path`. A purge needs consent.
int removeOwner(const CommandLine& line, client::Client& client, const QString& path, const QString& done)
{
    if (line.isSet("to") && line.isSet("purge"))
        return line.wrongUsage(u"give --to or --purge, not both"_s);
    const QJsonObject owner = lookAt(client, path, u"limit=20"_s);
    const auto foresee = [&]() -> Result<Impact> {
        const auto purged =
            owner.isEmpty() ? lookAhead(line, path, u"limit=20"_s) : Result<QJsonObject>(owner);
        if (!purged)
            return purged.error();
        return Impact{
            printable(textAt(*purged, "name")) + ownedInWords(*purged),
            Impact::alwaysIf(!countsOf(*purged).isEmpty() || !namesIn(*purged, "own_names").isEmpty()),
            u"Remove all that, apart from what others use?"_s};
    };
    if (const auto ended = line.isSet("purge") ? withoutConsent(line, foresee) : std::nullopt)
        return *ended;
    QStringList query;
    for (const char* flag : {"open", "purge"}) {
        if (line.isSet(flag))
            query.append(filled("%1=true", flag));
    }
    if (line.isSet("to"))
        query.append(u"to="_s + encoded(line.text("to")));
    return runOneRequest(
        client, {Method::Delete, path, query.join(u'&'), {}}, To::Leader, [&](const QByteArray& answer) {
            print(line.isSet("json") ? QString::fromUtf8(answer) : done);
            if (const QString words = consequences(line, owner);
                !line.isSet("json") && !line.isSet("open") && !owner.isEmpty() && !words.isEmpty())
                complain(words);
        });
}

int listOrphans(const CommandLine& line, client::Client& client)
{
    QJsonArray all;
    for (QString query = u"limit=1000"_s; !query.isEmpty();) {
        const int code = runOneRequest(client, {Method::Get, u"/orphans"_s, std::exchange(query, {}), {}},
                                       To::AnyNode, [&](const QByteArray& answer) {
                                           const QJsonObject page = QJsonDocument::fromJson(answer).object();
                                           for (const auto& leaver : arrayAt(page, "orphans"))
                                               all.append(leaver);
                                           if (page[u"next"].isDouble())
                                               query =
                                                   filled("limit=1000&after=%1", page[u"next"].toInteger());
                                       });
        if (code != ExitCode::Ok)
            return code;
    }
    QList<QStringList> rows;
    for (const auto& listed : std::as_const(all)) {
        const QJsonObject leaver = listed.toObject();
        rows.append(QStringList{QString::number(leaver[u"id"].toInteger()), printable(textAt(leaver, "name")),
                                localTime(numberAt(leaver, "revoked")), textAt(leaver, "state"),
                                countsOf(leaver)});
    }
    if (line.isSet("json"))
        print(compact(QJsonObject{{u"orphans"_s, all}}));
    else
        print(
            rows.isEmpty()
                ? u"no revoked token has left anything"_s
                : filledColumns({{"id"}, {"token"}, {"revoked"}, {"state"}, {"has left"}}, rows).join(u'\n'));
    return ExitCode::Ok;
}

} // namespace leavingParts

/// A node before release 1.2 has only the list of all tokens.
int showToken(const CommandLine& line, client::Client& client, const QString& name)
{
    const auto query = leavingParts::limitQuery(line);
    if (!query)
        return ExitCode::Usage;
    QJsonObject token = leavingParts::lookAt(client, tokenPath(name), *query);
    if (token.isEmpty())
        return showNamed(line, client, nouns::token, name, tokenInWords);
    token.remove(u"status");
    line.isSet("json") ? print(compact(token))
                       : print(tokenInWords(token) + leavingParts::ownedInWords(token));
    return ExitCode::Ok;
}

int revokeToken(const CommandLine& line, client::Client& client, const QString& name)
{
    return withNearest(
        line, nouns::token, name,
        leavingParts::removeOwner(line, client, tokenPath(name), filled("%1 is revoked", printable(name))));
}

int tendOrphans(const CommandLine& line, client::Client& client, const QString& id)
{
    const bool removes = line.isSet("to") || line.isSet("purge");
    if (id.isEmpty())
        return removes ? line.wrongUsage(u"name the revoked token by the id that dsmsg token orphans lists"_s)
                       : leavingParts::listOrphans(line, client);
    const QString path = u"/orphans/"_s + encoded(id);
    if (removes)
        return leavingParts::removeOwner(
            line, client, path,
            filled(line.isSet("to") ? "the orphans %1 are handed over" : "the orphans %1 are purged",
                   printable(id)));
    const auto query = leavingParts::limitQuery(line);
    if (!query)
        return ExitCode::Usage;
    return runOneRequest(
        client, {leavingParts::Method::Get, path, *query, {}}, leavingParts::To::AnyNode,
        [&line](const QByteArray& answer) {
            line.isSet("json") ? print(answer)
                               : print(leavingParts::leaverInWords(QJsonDocument::fromJson(answer).object()));
        });
}

} // namespace dsmsg::cli

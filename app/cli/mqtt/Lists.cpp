// SPDX-License-Identifier: GPL-3.0-or-later
//
// The actions that show a list: a table for people, or one JSON object an entry.
#include <algorithm>
#include <span>

#include <QJsonDocument>

#include "app/cli/Console.h"
#include "app/cli/JsonTable.h"
#include "app/cli/Members.h"
#include "app/cli/When.h"
#include "app/cli/mqtt/Actions.h"
#include "app/cli/mqtt/Text.h"

namespace dsmsg::cli::mqttParts {

namespace {

QString nameCell(const QJsonObject& entry, const char* key)
{
    const QString name = field(entry, key);
    return name.isEmpty() ? phrase("(anonymous)") : name;
}

/// The token of a user is named "user:NAME".
QString holderCell(const QJsonObject& entry, const char* key)
{
    const QString token = field(entry, key);
    return token.startsWith(u"user:") ? token.section(u':', 1) : token;
}

QString backlogCell(const QJsonObject& entry, const char* key)
{
    return phrase(flagAt(entry, "backlog_complete") ? "%1" : "%1 or more", field(entry, key));
}

QString payloadCell(const QJsonObject& entry, const char* key)
{
    constexpr qsizetype charactersMax = 100;
    const QJsonValue payload = entry[QLatin1String(key)];
    const QJsonObject body = payload.toObject();
    const bool isBody = body.size() == 2 && body.contains(u"content_type");
    if (isBody && body.contains(u"base64"))
        return phrase("(%1)", field(body, "content_type"));
    const QString text =
        isBody && body.contains(u"text")
            ? field(body, "text")
            : QString::fromUtf8(QJsonDocument(QJsonArray{} << payload).toJson(QJsonDocument::Compact))
                  .mid(1)
                  .chopped(1);
    return phrase(text.size() > charactersMax ? "%1..." : "%1", text.left(charactersMax));
}

void show(const CommandLine& line, const Remote& remote, const QJsonArray& entries,
          std::span<const ListColumn> columns, const char* ifNone)
{
    if (line.isSet("json"))
        return printObjects(entries);
    if (!entries.isEmpty())
        print(jsonTable(entries, columns));
    else if (remote.ok())
        print(phrase(ifNone));
}

/// The `clients` of all members that have the member `idKey`, each with its `node`.
QJsonArray clientsOfMembers(Remote& remote, const char* path, const QString& query, const char* idKey)
{
    QJsonArray all;
    for (const auto& listed : remote.askMembers(Method::Get, path, fullPage(query))) {
        const QJsonObject answer = listed.toObject();
        const QJsonArray clients = arrayAt(answer, "clients");
        if (integerAt(answer, "matching") > clients.size())
            complain(phrase("%1 shows %2 of its %3 clients. To find others, add an id to the command",
                            field(answer, "node"), QString::number(clients.size()),
                            field(answer, "matching")));
        for (const auto& entry : clients) {
            QJsonObject client = entry.toObject();
            put(client, "node", answer[u"node"]);
            if (client.contains(QLatin1String(idKey)))
                all.append(client);
        }
    }
    return all;
}

QJsonArray newestFirst(const QJsonArray& events)
{
    QJsonArray sorted;
    for (const auto& event : events) {
        const double time = event.toObject().value(u"at").toDouble();
        const auto place =
            std::partition_point(sorted.cbegin(), sorted.cend(),
                                 [time](const QJsonValue& other) { return other[u"at"].toDouble() >= time; });
        sorted.insert(place - sorted.cbegin(), event);
    }
    return sorted;
}

QString optionalParameter(const char* key, const QStringList& words)
{
    return words.isEmpty() ? QString() : parameter(key, words.first());
}

} // namespace

void listUsers(const CommandLine& line, const QStringList& /*words*/, Remote& remote)
{
    static constexpr ListColumn columns[] = {
        {"name", "name", nameCell}, {"login", "login"}, {"created", "created", timeCell}, {"allow", "allow"}};
    show(line, remote, remote.list(usersRoute), columns, "there is no user");
}

void listClients(const CommandLine& line, const QStringList& words, Remote& remote)
{
    static constexpr ListColumn columns[] = {{"id", "client_id"},       {"user", "token", holderCell},
                                             {"node", "node"},          {"address", "address"},
                                             {"version", "version"},    {"TLS", "tls"},
                                             {"persistent", "lasting"}, {"filters", "filters"}};
    const QString query = parameter("search", words.value(0, phrase("mqtt")));
    show(line, remote, clientsOfMembers(remote, "/clients", query, "client_id"), columns,
         "no client was found");
}

void listClosed(const CommandLine& line, const QStringList& words, Remote& remote)
{
    static constexpr ListColumn columns[] = {
        {"time", "at", timeCell}, {"id", "id"},      {"user", "user"},   {"node", "node"},
        {"address", "address"},   {"event", "what"}, {"times", "count"}, {"reason", "reason"}};
    const QJsonArray events = clientsOfMembers(remote, "/mqtt/closed", optionalParameter("id", words), "id");
    show(line, remote, newestFirst(events), columns, "no node remembers such an event");
}

void listSessions(const CommandLine& line, const QStringList& words, Remote& remote)
{
    static constexpr ListColumn columns[] = {{"id", "id"},
                                             {"user", "user"},
                                             {"connected", "connected"},
                                             {"offline since", "offline_since", timeCell},
                                             {"expires", "expires", timeCell},
                                             {"backlog", "backlog", backlogCell},
                                             {"filters", "filters"}};
    show(line, remote, remote.list(sessionsRoute, optionalParameter("id", words)), columns,
         "no session was found");
}

void listRetained(const CommandLine& line, const QStringList& words, Remote& remote)
{
    static constexpr ListColumn columns[] = {
        {"topic", "recipient"}, {"time", "corrected_ts", timeCell}, {"payload", "payload", payloadCell}};
    show(line, remote, remote.list(retainedRoute, optionalParameter("filter", words)), columns,
         "no retained message was found");
}

} // namespace dsmsg::cli::mqttParts

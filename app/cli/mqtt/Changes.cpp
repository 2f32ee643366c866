// SPDX-License-Identifier: GPL-3.0-or-later
//
// The actions that change one thing: a user, a connection, a session or a retained message.
#include <QRegularExpression>

#include "app/cli/calls/Members.h"
#include "app/cli/mqtt/Actions.h"
#include "app/cli/mqtt/Backlogs.h"
#include "app/cli/mqtt/Text.h"
#include "app/cli/mqtt/TextFile.h"
#include "app/cli/output/Console.h"
#include "app/cli/token/TokenOptions.h"
#include "app/cli/words/Names.h"
#include "core/messaging/Token.h"

namespace dsmsg::cli::mqttParts {

namespace {

void confirmDone(const CommandLine& line, const Remote& remote, const QJsonObject& answer, const char* format,
                 const QString& name)
{
    if (remote.ok())
        print(line.isSet("json") ? compact(answer) : phrase(format, name).toUtf8());
}

/// The rights of --allow. A topic may have commas, so a comma separates only before the name of a right.
QJsonArray rightsGiven(const CommandLine& line)
{
    const QRegularExpression separator(phrase(R"(\s*,\s*(?=\w+:|(publish|subscribe|deny)(,|$)|$))"));
    QStringList rights;
    for (const QString& given : line.texts("allow"))
        rights += given.split(separator, Qt::SkipEmptyParts);
    return QJsonArray::fromStringList(rights);
}

/// Goes page by page, because the payloads of all pages may be as large as the room.
void clearAllRetained(const CommandLine& line, const QString& filter, Remote& remote)
{
    qsizetype cleared = 0;
    const QString first = fullPage(parameter("filter", filter));
    for (QString query = first; !query.isEmpty() && remote.ok();) {
        const QJsonObject page = remote.ask(Method::Get, retainedRoute.path, query);
        QJsonArray empties;
        for (const auto& message : arrayAt(page, retainedRoute.list))
            empties.append(
                objectWith({{"topic", field(message.toObject(), "recipient")}, {"text", QString()}}));
        if (!empties.isEmpty())
            remote.post(retainedRoute, empties);
        cleared += empties.size();
        query = page[u"next"].isString()
                    ? phrase("%1&%2", first, parameter(retainedRoute.cursor, field(page, "next")))
                    : QString();
    }
    confirmDone(line, remote, objectWith({{"cleared", cleared}}), "retained messages cleared: %1",
                QString::number(cleared));
}

} // namespace

bool addUserOptions(const CommandLine& line, QJsonObject& user)
{
    if (line.isSet("allow"))
        put(user, "allow", rightsGiven(line));
    for (const char* option : {"login", "reach"}) {
        if (line.isSet(option))
            put(user, option, line.choice(option, ""));
    }
    return addTokenLimits(line, 0, user);
}

void remarkOnReach(const CommandLine& line)
{
    if (line.isSet("reach") || line.isSet("json"))
        return;
    for (const auto& right : rightsGiven(line)) {
        const auto grant = messaging::readGrant(right.toString().toStdString());
        if (grant && grant->hasFilter() && grant->act != messaging::Act::Deny && !grant->namesFirstLevel())
            return complain(printable(phrase(
                "by default, %1 covers only MQTT traffic: no message that a program sends, no queue without a "
                "filter, and no endpoint. For those, name the first level, as in home/#, or add --reach all",
                right.toString())));
    }
}

void setUser(const CommandLine& line, const QStringList& words, Remote& remote)
{
    QJsonObject user;
    if (!addUserOptions(line, user))
        return remote.fail({}, ExitCode::Usage);
    if (line.isSet("password-file")) {
        const auto password = readPassword(line.text("password-file"));
        if (!password)
            return remote.fail(QString::fromStdString(password.error().text), ExitCode::Usage);
        put(user, "password", QString::fromUtf8(*password));
    }
    if (user.isEmpty())
        return remote.fail(
            phrase("say what to set: --password-file, --allow, --login, --reach or a limit such as --rate"),
            ExitCode::Usage);
    put(user, "name", words.first());
    confirmDone(line, remote, remote.post(usersRoute, {user}), "the user '%1' is saved", words.first());
    if (remote.ok())
        remarkOnReach(line);
}

void removeUsers(const CommandLine& line, const QStringList& words, Remote& remote)
{
    if (!mayDeleteUsers(line, words, remote))
        return;
    QJsonArray users;
    for (const QString& name : words) {
        QJsonObject user;
        put(user, "name", name);
        put(user, "remove", true);
        users.append(user);
    }
    confirmDone(line, remote, remote.post(usersRoute, users), "deleted: '%1'", words.join(u"', '"));
}

void closeClient(const CommandLine& line, const QStringList& words, Remote& remote)
{
    QJsonObject body;
    put(body, "id", words.first());
    for (const auto& listed : remote.askMembers(Method::Post, "/mqtt/close", {}, body)) {
        const QJsonObject answer = listed.toObject();
        if (flagAt(answer, "closed"))
            return print(line.isSet("json")
                             ? compact(answer)
                             : phrase("%1 has closed '%2'", field(answer, "node"), words.first()).toUtf8());
    }
    if (remote.ok())
        remote.fail(phrase("no client '%1' is connected. See: dsmsg mqtt client list", words.first()));
}

void deleteSession(const CommandLine& line, const QStringList& words, Remote& remote)
{
    if (!mayDeleteSession(line, words.first(), remote))
        return;
    const QJsonObject answer = remote.ask(Method::Delete, sessionsRoute.path, parameter("id", words.first()));
    confirmDone(line, remote, answer, "the session of '%1' is deleted", words.first());
}

void clearRetained(const CommandLine& line, const QStringList& words, Remote& remote)
{
    if (line.isSet("all"))
        return clearAllRetained(line, words.first(), remote);
    const auto page = lookUp(line, phrase(retainedRoute.path), parameter("filter", words.first()));
    if (page && page->value(QLatin1String(retainedRoute.list)) == QJsonValue(QJsonArray()) &&
        !page->value(u"next").isString()) {
        const QString missing =
            phrase("there is no retained message at '%1'. See: dsmsg mqtt retained list", words.first());
        if (!line.verb().isEmpty())
            return remote.fail(missing);
        complain(missing);
    }
    const QJsonObject answer =
        remote.ask(Method::Delete, retainedRoute.path, parameter("topic", words.first()));
    confirmDone(line, remote, answer, "'%1' has no retained message now", words.first());
}

} // namespace dsmsg::cli::mqttParts

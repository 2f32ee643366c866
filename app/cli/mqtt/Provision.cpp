// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg mqtt provision`: users with generated passwords. A password is on disk before the cluster gets its
// hash, so the command can be repeated wherever it was interrupted.
#include <QMap>

#include "app/cli/calls/Members.h"
#include "app/cli/mqtt/Accounts.h"
#include "app/cli/mqtt/Actions.h"
#include "app/cli/mqtt/FleetFile.h"
#include "app/cli/mqtt/Text.h"
#include "app/cli/mqtt/Upload.h"
#include "app/cli/output/Console.h"
#include "core/front/access/PasswordHash.h"

namespace dsmsg::cli::mqttParts {

namespace {

/// Else a mistyped name of the file would lock a whole fleet out.
void refuseKnownUsers(const QMap<QString, QString>& generated, const QString& path, Remote& remote)
{
    for (const auto& user : remote.list(usersRoute)) {
        if (const QString name = field(user.toObject(), "name"); generated.contains(name))
            return remote.fail(phrase(
                "the user '%1' exists, and %2 lacks it. --replace gives it a new password, and disconnects its clients",
                name, path));
    }
}

} // namespace

void provisionUsers(const CommandLine& line, const QStringList& words, Remote& remote)
{
    QJsonObject options;
    if (!addUserOptions(line, options))
        return remote.fail({}, ExitCode::Usage);
    const QString path = line.text("out");
    if (path.isEmpty() || path == u"-")
        return remote.fail(phrase("name the file for the passwords with --out"), ExitCode::Usage);
    for (const QString& name : words) {
        if (name.isEmpty() || name == u"*" || name != name.trimmed() || !fitsNode(name, userNameBytesMax))
            return remote.fail(
                phrase("'%1' cannot have a password: a name has 1 to 251 bytes, no control characters and no "
                       "whitespace around it, and is not *",
                       name),
                ExitCode::Usage);
    }
    FleetFile fleet(path);
    if (const QString flaw = fleet.read(); !flaw.isEmpty())
        return remote.fail(flaw, ExitCode::Usage);
    const bool replaces = line.isSet("replace");
    QMap<QString, QString> generated;
    QJsonArray users;
    for (const QString& name : words) {
        QString password = replaces ? generated.value(name) : fleet.passwordOf(name);
        if (password.isEmpty()) {
            generated[name] = password = QString::fromStdString(front::generatePassword());
            fleet.add(name, password);
        }
        QJsonObject user = options; // one that is reused keeps the bytes of all its former values
        put(user, "name", name);
        put(user, "password_hash",
            QString::fromStdString(front::hashGeneratedPassword(password.toStdString())));
        if (!replaces) // else an old copy of the file would bring a replaced password back
            put(user, "keep_password", true);
        users.append(user);
    }
    if (!generated.isEmpty() && !replaces)
        refuseKnownUsers(generated, path, remote);
    if (const QString flaw = remote.ok() ? fleet.save() : QString(); !flaw.isEmpty())
        remote.fail(phrase("%1. No user is changed", flaw));
    const qint64 changed = uploadUsers(users, remote);
    fleet.dropReplaced(); // not earlier: until now a device may have needed its old password
    if (const QString flaw = remote.ok() ? fleet.save() : QString(); !flaw.isEmpty())
        remote.fail(phrase("%1. The users are changed, and the last line of a name has its password", flaw));
    if (remote.ok())
        remarkOnReach(line);
    if (remote.ok())
        print(line.isSet("json")
                  ? compact(objectWith({{"changed", changed}, {"generated", generated.size()}}))
                  : phrase("users created or changed: %1; new passwords in %2: %3", QString::number(changed),
                           path, QString::number(generated.size()))
                        .toUtf8());
}

} // namespace dsmsg::cli::mqttParts

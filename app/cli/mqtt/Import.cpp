// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg mqtt import`: reads everything before it changes anything. Its text on stdout is valid in a node's
// configuration file, because all but the settings are comments.
#include "app/cli/calls/Members.h"
#include "app/cli/mqtt/Actions.h"
#include "app/cli/mqtt/Backlogs.h"
#include "app/cli/mqtt/ImportedUsers.h"
#include "app/cli/mqtt/NodeSettings.h"
#include "app/cli/mqtt/RetainedReader.h"
#include "app/cli/mqtt/Text.h"
#include "app/cli/mqtt/Upload.h"
#include "app/cli/output/Console.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::cli::mqttParts {

namespace {

struct Import
{
    const CommandLine& line;
    QString filter;
    QStringList paths{};
    QStringList settings{};
    QStringList remarks{};
    QJsonArray users{};
    QJsonArray messages{};
    QStringList deletedUsers{};
    QStringList clearedTopics{};
    bool mayLackMessages = false;
    qint64 usersChanged = 0;
    qint64 messagesStored = 0;

    ExitCode readFiles(const QString& configuration);
    ExitCode readBroker();
    void writeUsers(Remote& remote);
    void writeRetained(Remote& remote);
    void showUsers() const;
    void showResult() const;
};

ExitCode Import::readFiles(const QString& configuration)
{
    SourceFiles files(configuration, line.text("files"));
    const Listeners listeners = readConfiguration(files);
    if (!files.stopped()) {
        const QStringList ports =
            line.texts("listener").join(u',').remove(u' ').split(u',', Qt::SkipEmptyParts);
        const Admission admission = admissionOf(listeners, ports, files);
        users = importedUsers(admission,
                              line.isSet("any-client-id") ? FixedIds::AdmitAny : FixedIds::LeaveOut, files);
        if (users.isEmpty() && !files.stopped() && line.isSet("delete-other-users"))
            files.stop({},
                       "--delete-other-users would delete every user. Check the path of the configuration");
        if (!files.stopped())
            settings = nodeSettings(admission, files);
    }
    paths = files.pathsRead();
    remarks = files.remarks();
    return files.stopped() ? ExitCode::Refused : ExitCode::Ok;
}

ExitCode Import::readBroker()
{
    if (const auto parsed = messaging::TopicFilter::parse(filter.toStdString()); !parsed) {
        remarks.append(phrase("--broker-filter: %1", QString::fromStdString(parsed.error().text)));
        return ExitCode::Usage;
    }
    BrokerLink link(line);
    const qsizetype remarksBefore = remarks.size();
    messages = readRetained(link, filter, remarks);
    mayLackMessages = remarks.size() > remarksBefore;
    return link.exitCode();
}

/// A dry run only finds what would be deleted.
void Import::writeUsers(Remote& remote)
{
    const bool deletes = line.isSet("delete-other-users");
    if (line.isSet("dry-run") && !deletes)
        return;
    const QStringList kept = line.texts("keep");
    QStringList others = otherUsers(users, remote);
    for (const QString& name : kept) {
        if (remote.ok() && !others.contains(name))
            remote.fail(phrase(
                "--keep: '%1' is not among the cluster's other users. See: dsmsg mqtt user list", name));
    }
    QJsonArray removals;
    for (const QString& name : std::as_const(others)) {
        if (!deletes) {
            remarks.append(phrase(
                "the cluster's user '%1' is not in this import, and keeps its rights. See --delete-other-users",
                name));
        } else if (!kept.contains(name)) {
            deletedUsers.append(name);
            removals.append(objectWith({{"name", name}, {"remove", true}}));
        }
    }
    if (line.isSet("dry-run") || !mayDeleteUsers(line, deletedUsers, remote))
        return;
    usersChanged = uploadUsers(users, remote);
    uploadUsers(removals, remote);
}

void Import::writeRetained(Remote& remote)
{
    const bool clears = line.isSet("broker-prune");
    if (line.isSet("dry-run") && !clears)
        return;
    const RetainedPlan plan = planRetained(messages, filter, remote);
    QJsonArray empties;
    for (const QString& topic : plan.gone) {
        if (clears && !mayLackMessages) {
            clearedTopics.append(topic);
            empties.append(objectWith({{"topic", topic}, {"text", QString()}}));
        } else {
            remarks.append(phrase(
                "the broker no longer sends '%1', which an earlier import has copied. %2", topic,
                phrase(
                    clears
                        ? "It stays, because the broker may have withheld it. See: dsmsg mqtt retained remove TOPIC"
                        : "See --broker-prune")));
        }
    }
    if (line.isSet("dry-run"))
        return;
    messagesStored = uploadRetained(plan.due, remote, remarks);
    uploadRetained(empties, remote, remarks);
}

void Import::showUsers() const
{
    const bool asJson = line.isSet("json");
    for (const auto& listed : users) {
        QJsonObject user = listed.toObject();
        user.remove(u"password_hash");
        const QString name = field(user, "name");
        const char* format = name.isEmpty() ? "# anonymous clients: %3" : "# user '%1' (login: %2): %3";
        print(asJson ? compact(user)
                     : phrase(format, name, field(user, "login"), field(user, "allow")).toUtf8());
    }
}

void Import::showResult() const
{
    QJsonObject result;
    put(result, "files", QJsonArray::fromStringList(paths));
    put(result, "settings", QJsonArray::fromStringList(settings));
    put(result, "remarks", QJsonArray::fromStringList(remarks));
    put(result, "users", users.size());
    put(result, "users_changed", usersChanged);
    put(result, "retained", messages.size());
    put(result, "retained_stored", messagesStored);
    put(result, "users_deleted", QJsonArray::fromStringList(deletedUsers));
    put(result, "retained_cleared", QJsonArray::fromStringList(clearedTopics));
    if (line.isSet("json"))
        return print(compact(result));
    const bool isDry = line.isSet("dry-run");
    for (const QString& name : deletedUsers)
        print(phrase(isDry ? "# would delete the user '%1'" : "# deleted the user '%1'", name));
    for (const QString& topic : clearedTopics)
        print(phrase(isDry ? "# would clear '%1'" : "# cleared '%1'", topic));
    if (!paths.isEmpty())
        print(phrase("# Files: %1\n# Users: %2 read, %3 created or changed.", field(result, "files"),
                     field(result, "users"), field(result, "users_changed")));
    print(phrase(line.isSet("broker") ? "# Retained messages: %1 read, %2 stored."
                                      : "# Retained messages are copied only with --broker.",
                 field(result, "retained"), field(result, "retained_stored")));
    if (isDry)
        print(phrase("# This was a dry run: nothing was changed."));
    if (!settings.isEmpty())
        print(
            phrase("# For the configuration file of each node, beside its id, port, advertise and peers:\n") +
            settings.join(u'\n'));
}

} // namespace

void importMosquitto(const CommandLine& line, const QStringList& words, Remote& remote)
{
    const bool hasFile = !words.value(0).isEmpty();
    if (!hasFile && !line.isSet("broker"))
        return remote.fail(phrase("say what to import: a mosquitto.conf, --broker URL, or both"),
                           ExitCode::Usage);
    if (line.isSet("delete-other-users") ? !hasFile : line.isSet("keep"))
        return remote.fail(phrase("--delete-other-users needs a mosquitto.conf, and --keep needs both"),
                           ExitCode::Usage);
    Import run{line, line.isSet("broker-filter") ? line.text("broker-filter") : phrase("#")};
    ExitCode reading = hasFile ? run.readFiles(words.first()) : ExitCode::Ok;
    if (reading == ExitCode::Ok && line.isSet("broker"))
        reading = run.readBroker();
    if (reading == ExitCode::Ok && line.isSet("dry-run"))
        run.showUsers();
    if (reading == ExitCode::Ok && hasFile)
        run.writeUsers(remote);
    if (reading == ExitCode::Ok && remote.ok() && line.isSet("broker"))
        run.writeRetained(remote);
    for (const QString& remark : std::as_const(run.remarks))
        complain(remark);
    if (reading != ExitCode::Ok)
        remote.fail(phrase("nothing was imported"), reading);
    else if (!remote.ok())
        complain(phrase("the import is not complete. It is safe to repeat it"));
    else
        run.showResult();
}

} // namespace dsmsg::cli::mqttParts

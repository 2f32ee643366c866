// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg mqtt`: its command line, and which action takes which operands and options.
#include <climits>

#include "app/cli/Commands.h"
#include "app/cli/mqtt/Actions.h"
#include "app/cli/mqtt/Text.h"
#include "app/cli/words/Suggest.h"

namespace dsmsg::cli {

namespace mqttParts {

struct ActionRow
{
    const char* name;
    int operandsMin;
    int operandsMax;
    Action* run;
};
constexpr ActionRow actionRows[] = {
    {"clients", 0, 1, listClients},
    {"why", 0, 1, listClosed},
    {"close", 1, 1, closeClient},
    {"sessions", 0, 1, listSessions},
    {"delete-session", 1, 1, deleteSession},
    {"retained", 0, 1, listRetained},
    {"clear", 1, 1, clearRetained},
    {"users", 0, 1, listUsers},
    {"user", 1, 1, setUser},
    {"provision", 1, INT_MAX, provisionUsers},
    {"delete-user", 1, INT_MAX, removeUsers},
    {"import", 0, 1, importMosquitto},
};

constexpr CommandLine::Option optionRows[] = {
    {"password-file", "FILE", "user: file whose first line is the password; -: prompt, or read stdin"},
    {"allow", "RIGHT[,RIGHT...]",
     "user, provision: replaces its rights; '' for none; may be given several times"},
    {"login", "HOW", "user, provision: password, certificate (whose common name is NAME), either or both",
     "password certificate either both"},
    {"reach", "HOW",
     "user, provision: what a right that begins with a wildcard covers: mqtt (the default; no jobs or events), or all",
     "mqtt all"},
    {"rate", "N", "user, provision: at most N messages per second, on each node; 0: no limit"},
    {"connections", "N", "user, provision: at most N connections, on each node"},
    {"subscriptions", "N", "user, provision: at most N filters of connected clients, on each node"},
    {"queues", "N", "user, provision: at most N shared subscriptions"},
    {"out", "FILE", "provision: add a line NAME:PASSWORD to this private file for each name not yet in it"},
    {"replace", "",
     "provision: give every NAME a new password, even if it has one; this disconnects its clients"},
    {"all", "", "clear: TOPIC is a filter; clear all retained messages that match"},
    {"dry-run", "", "import: show the users, the settings and what would be removed, and change nothing"},
    {"delete-other-users", "",
     "import: delete every user that this import lacks, even users that were never imported"},
    {"yes", "",
     "delete-session, delete-user, import: end sessions without asking, even if they have a backlog"},
    {"keep", "NAME", "import: do not delete this user; may be given several times"},
    {"listener", "PORT[,PORT...]",
     "import: import only these listeners, and all clients that one of them admits"},
    {"files", "DIR", "import: look only here for the files that the configuration names"},
    {"any-client-id", "",
     "import: admit the users that dynamic security binds to one client id, with any id"},
    {"broker", "URL", "import: copy the retained messages of mqtt://[USER@]HOST[:PORT], or mqtts://"},
    {"broker-password-file", "FILE", "import: the password of that user, as for --password-file"},
    {"broker-ca", "FILE", "import: CA of the broker's certificate. Default: the system's CAs"},
    {"broker-cert", "FILE", "import: client certificate to present to the broker"},
    {"broker-key", "FILE", "import: key of that certificate, if it is not in the same file"},
    {"broker-filter", "FILTER", "import: copy only the topics that match (#)"},
    {"broker-prune", "",
     "import: clear the messages that an earlier import has copied, if the broker no longer has them"},
};

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "mqtt", "ACTION [OPTIONS]",
        "  clients [TEXT]          show the connected clients, or those with TEXT in their id or address\n"
        "  why [ID]                show why clients were last refused or closed, or had a message dropped\n"
        "  close ID                close the connection of a client\n"
        "  sessions [ID]           show the sessions and their backlog\n"
        "  delete-session ID       delete a session with its subscriptions\n"
        "  retained [FILTER]       show the retained messages\n"
        "  clear TOPIC             clear a retained message\n"
        "  users [NAME]            show the users, their rights and their limits\n"
        "  user NAME OPTION...     create a user, or change the given settings\n"
        "  provision NAME...       create users with generated passwords, which log in much faster. Safe to repeat\n"
        "  delete-user NAME...     delete users, and end their sessions. See also: dsmsg token revoke user:NAME\n"
        "  import [FILE]           import the users and rights of a mosquitto.conf, and retained messages\n\n"
        "Rights: publish:FILTER, subscribe:FILTER, and deny:FILTER, which overrides both. In a filter, %u is the user\n"
        "name and %c the client id. The user '' stands for anonymous clients, and '*' for every certificate that has no\n"
        "user. With the reach mqtt, send:$* and read:$* cover all topics that begin with $.\n\n"
        "import prints the settings for the nodes' configuration files on stdout, and what will differ from Mosquitto on\n"
        "stderr. A repeated import overwrites the imported users, and deletes none without --delete-other-users. It keeps\n"
        "the retained messages that clients have published to the cluster.\n\n"
        "Exit codes: 0 done; 1 refused, or not found; 2 wrong usage; 3 no answer in time.",
        "  dsmsg mqtt import /etc/mosquitto/mosquitto.conf --dry-run\n"
        "  dsmsg mqtt import mosquitto.conf --broker mqtt://admin@old.example --broker-password-file -\n"
        "  dsmsg mqtt user create lamp --password-file - --allow 'publish:home/%u/#,subscribe:home/%u/set'\n"
        "  dsmsg mqtt provision meter-{1..10000} --out fleet.txt --allow 'publish:meters/%u/#'\n"
        "  dsmsg mqtt why lamp-1",
        "clients why close sessions delete-session retained clear users user provision delete-user import"};
    return CommandLine(page, {optionRows, {&CommandLine::localOption, 1}});
}

int runAction(const CommandLine& line, const ActionRow& action, const QStringList& operands)
{
    if (!line.fitsAction(optionRows))
        return ExitCode::Usage;
    for (const CommandLine::Option& option : optionRows) {
        const QString name = phrase(option.name);
        if (name.startsWith(u"broker-") && line.isSet(option.name) && !line.isSet("broker"))
            return line.wrongUsage(phrase("--%1 needs --broker", name));
    }
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    Remote remote(*options);
    action.run(line, operands, remote);
    return remote.exitCode();
}

int run(const CommandLine& line)
{
    const QString name = line.positional().value(0);
    const QStringList operands = line.positional().mid(1);
    for (const ActionRow& row : actionRows) {
        if (name == QLatin1String(row.name) && operands.size() >= row.operandsMin &&
            operands.size() <= row.operandsMax)
            return runAction(line, row, operands);
    }
    if (name == u"user" && operands.size() > 1 && nearest(operands.first(), line.verbs(name)).isEmpty())
        return line.wrongUsage(phrase(
            "user takes one name. Give the password with --password-file, because ps shows the command line"));
    return line.wrongAction();
}

} // namespace mqttParts

const Command mqttCommand{"mqtt", "manage MQTT clients, sessions and users; import from Mosquitto",
                          mqttParts::commandLine, mqttParts::run};

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/node/NodeCommandLine.h"

#include <QFile>
#include <algorithm>
#include <map>
#include <sstream>

#include "app/node/ConfigFile.h"
#include "app/node/TlsChecks.h"
#include "app/program/StateHome.h"
#include "core/base/PlainText.h"
#include "core/net/Sizes.h"
#include "core/net/Urls.h"

namespace dsmsg::app {

namespace {

constexpr const char* configOption = "config";

Error wrong(const std::string& what)
{
    return {Error::Kind::Invalid, what};
}

std::string hyphenated(std::string name)
{
    std::ranges::replace(name, '_', '-');
    return name;
}

struct Given
{
    bool help = false;
    bool version = false;
    bool check = false;
    bool example = false;
    std::map<std::string, std::string> values;
};

Result<Given> parse(const QStringList& arguments)
{
    Given given;
    for (qsizetype i = 1; i < arguments.size(); ++i) {
        const std::string argument = arguments[i].toStdString();
        if (argument == "-h" || argument == "--help") {
            given.help = true;
            continue;
        }
        if (argument == "--version") {
            given.version = true;
            continue;
        }
        if (argument == "--check-config") {
            given.check = true;
            continue;
        }
        if (argument == "--example-config") {
            given.example = true;
            continue;
        }
        if (!argument.starts_with("--"))
            return wrong("unexpected argument \"" + argument + "\". Options start with --; see --help");
        const std::size_t equals = argument.find('=');
        const std::string name =
            hyphenated(argument.substr(2, equals == std::string::npos ? equals : equals - 2));
        if (name != configOption && findOption(name) == nullptr)
            return wrong("unknown option --" + name + "; see --help");
        if (given.values.contains(name))
            return wrong("--" + name + " is given twice");
        const OptionSpec* option = findOption(name);
        if (equals != std::string::npos)
            given.values[name] = argument.substr(equals + 1);
        else if (option != nullptr && option->store.type == Store::Type::Switch)
            given.values[name] = "on";
        else if (i + 1 < arguments.size())
            given.values[name] = arguments[++i].toStdString();
        else
            return wrong("--" + name + " needs a value");
    }
    return given;
}

/// What is wrong with the options as they were given; each one in a line of its own.
class Problems
{
public:
    void add(const std::string& line) { text_ += (text_.empty() ? "" : "\n") + line; }
    void store(const OptionSpec& option, const std::string& value, const std::string& origin,
               NodeSettings& settings)
    {
        if (auto stored = option.store.parse(value, settings); !stored)
            add(origin + ": " + stored.error().text);
    }
    bool none() const { return text_.empty(); }
    Error error() const { return wrong(text_); }

private:
    std::string text_;
};

void applyFile(const std::string& path, NodeSettings& settings, Problems& problems)
{
    const ConfigFile file = readConfigFile(path);
    for (const std::string& problem : file.problems)
        problems.add(problem);
    for (const ConfigLine& line : file.lines)
        problems.store(*line.option, line.value, line.origin + ", " + line.option->name, settings);
}

/// Whether an environment variable is meant as a setting. Kubernetes and Docker set
/// DSMSG_PORT=tcp://HOST:PORT beside a service that is called dsmsg, and many templates leave unused
/// variables empty.
bool isMeant(const OptionSpec& option, const std::string& value)
{
    NodeSettings scratch;
    return !value.starts_with("tcp://") && (!value.empty() || option.store.parse(value, scratch).ok());
}

void applyEnvironmentAndArguments(const Given& given, NodeSettings& settings, Problems& problems)
{
    for (const OptionSpec& option : optionTable()) {
        const std::string variable = environmentName(option.name);
        const std::string value = qEnvironmentVariable(variable.c_str()).toStdString();
        const auto argument = given.values.find(option.name);
        if (argument != given.values.end())
            problems.store(option, argument->second, "--" + option.name, settings);
        else if (qEnvironmentVariableIsSet(variable.c_str()) && isMeant(option, value))
            problems.store(option, value, variable, settings);
    }
}

/// The first line of a file, without what an editor adds around it. Binary data is a valid secret, too.
QByteArray typedLine(QFile& file)
{
    constexpr qint64 most = 16 * 1024;
    QByteArray bytes = file.read(most);
    if (bytes.startsWith("\xef\xbb\xbf") || bytes.startsWith("\xff\xfe") || bytes.startsWith("\xfe\xff")) {
        if (const auto text = plainText(bytes.toStdString()))
            bytes = QByteArray::fromStdString(*text);
    }
    const QByteArray line = bytes.split('\n').front();
    return line.isValidUtf8() ? QString::fromUtf8(line).trimmed().toUtf8() : line.trimmed();
}

/// Reads `secret` from the first line of the file `name`. Does nothing if `name` is empty.
Result<void> readSecret(const std::string& option, const std::string& name, std::string& secret,
                        NodeSettings& settings)
{
    if (name.empty())
        return {};
    QFile file(QString::fromStdString(name));
    if (!file.open(QIODevice::ReadOnly))
        return wrong(option + ": cannot read " + name + ": " + file.errorString().toStdString());
    secret = typedLine(file).toStdString();
    if (secret.size() < 16)
        return wrong(option + ": the first line of " + name + " must have at least 16 characters");
    if (secret.front() == secret.back() && (secret.front() == '"' || secret.front() == '\''))
        settings.doubts.push_back(
            option + ": the quotes in " + name +
            " are a part of the secret; everyone who uses the secret must include them");
    return {};
}

Result<void> readSecrets(NodeSettings& settings)
{
    node::NodeOptions& node = settings.server.node;
    if (auto read = readSecret("--cluster-secret-file", settings.secretFile, node.secret, settings); !read)
        return read;
    if (auto read = readSecret("--old-cluster-secret-file", settings.oldSecretFile, node.oldSecret, settings);
        !read)
        return read;
    if (node.secret.empty() && !node.oldSecret.empty())
        return wrong("--old-cluster-secret-file needs the new secret in --cluster-secret-file");
    if (!node.oldSecret.empty())
        settings.doubts.emplace_back(
            "--old-cluster-secret-file: the old secret is still accepted. Remove the "
            "option when every node has the new one");
    return readSecret("--admin-token-file", settings.adminTokenFile, settings.server.adminToken, settings);
}

/// A port alone, as in --peers 8001,8002, is one of this machine.
std::string withHosts(const std::string& urls, const std::string& host)
{
    QStringList parts = QString::fromStdString(urls).split(QLatin1Char(','));
    for (QString& part : parts) {
        bool isPort = false;
        const ushort port = part.trimmed().toUShort(&isPort);
        if (isPort)
            part = QStringLiteral("http://%1:%2").arg(QString::fromStdString(host)).arg(port);
    }
    return parts.join(QLatin1Char(',')).toStdString();
}

/// A node's token and the keys of tickets go to other machines in the clear only if the user wrote http://.
Result<void> checkSchemes(const NodeSettings& settings)
{
    const node::NodeOptions& node = settings.server.node;
    const net::TlsFiles& tls = settings.server.tls;
    if ((node.secret.empty() && node.firstTokens->empty()) || (tls.used() && !tls.authority.empty()))
        return {};
    for (const QString& part : QString::fromStdString(settings.peers + ',' + settings.join).split(u',')) {
        const auto url = net::normaliseUrl(part.toStdString());
        if (url && !part.contains(QLatin1String("://")) && !net::isLoopbackUrl(*url))
            return wrong("this node would send secrets to " + part.trimmed().toStdString() +
                         " without TLS. Give it --tls-cert, --tls-key and --tls-ca, or write " + *url +
                         " to accept that");
    }
    return {};
}

/// Derives what depends on several options, and checks that they fit together.
Result<void> complete(NodeSettings& settings)
{
    if (!settings.server.node.faultInjection &&
        settings.server.node.sharedLimits != messaging::usualSharedLimits())
        return Error{Error::Kind::Invalid,
                     "--fault-shared-limit is for tests; remove it, or add --fault-injection"};
    node::NodeOptions& node = settings.server.node;
    if (node.id.empty())
        return wrong("--id is required: give this node a name that no other node of the cluster has");
    if (!settings.portGiven)
        return wrong("--port is required");
    if (node.host.empty())
        node.host = "127.0.0.1";
    if (node.raft.electionTimeoutMin >= node.raft.electionTimeoutMax)
        return wrong("--election-timeout-min must be less than --election-timeout-max");
    if (node.raft.heartbeatInterval >= node.raft.electionTimeoutMin)
        return wrong(
            "--heartbeat-interval must be less than --election-timeout-min, or followers would start "
            "elections against a healthy leader");
    // The node still starts: earlier versions accepted this limit, and most such nodes never see a message so
    // large. The limit on bodies bounds the payload too.
    http::HttpLimits& limits = settings.server.http;
    limits.bodyBytesMax = settings.bodyBytesGiven != 0
                              ? settings.bodyBytesGiven
                              : http::bodyBytesFor(std::min(limits.payloadBytesMax, net::payloadBytesMax));
    if (std::min(limits.payloadBytesMax, limits.bodyBytesMax) > net::payloadBytesMax)
        settings.payloadBytesAsked = limits.payloadBytesMax;
    limits.payloadBytesMax = std::min(limits.payloadBytesMax, net::payloadBytesMax);
    const bool anyAddress = node.host == "0.0.0.0" || node.host == "::";
    const std::string ownHost = node.host.contains(':') ? "[" + node.host + "]" : node.host;
    auto peers = net::parseUrlList(anyAddress ? settings.peers : withHosts(settings.peers, ownHost));
    if (!peers)
        return wrong("--peers: " + peers.error().text);
    node.peerUrls = std::move(*peers);
    if (!settings.join.empty()) {
        auto join = net::parseUrlList(anyAddress ? settings.join : withHosts(settings.join, ownHost));
        if (!join)
            return wrong("--join: " + join.error().text);
        if (join->empty())
            return wrong("--join names no node. Write it as http://HOST:PORT.");
        if (!node.peerUrls.empty())
            return wrong(
                "--join and --peers exclude each other: --peers is for the nodes that form a cluster, "
                "--join for a node that is added later. With the URLs of all nodes, --join alone does both");
        node.joinUrls = std::move(*join);
    }
    if (settings.advertise.empty() && anyAddress)
        return wrong(
            "--host " + node.host +
            " needs --advertise, a URL with this machine's name or address, so that other nodes can reach this one");
    if (settings.advertise.empty() && node.port != 0)
        settings.advertise = ownHost + ":" + std::to_string(node.port);
    if (!settings.advertise.empty()) {
        auto url = net::normaliseUrl(settings.advertise);
        if (!url)
            return wrong("--advertise: " + url.error().text);
        node.advertiseUrl = std::move(*url);
    }
    std::erase(node.peerUrls, node.advertiseUrl);
    if (node.joinUrls.size() > 1 && std::erase(node.joinUrls, node.advertiseUrl) > 0)
        node.peerUrls = node.joinUrls;
    if (node.dataDirectory.isEmpty()) {
        const QString state = stateHome();
        if (state.isEmpty())
            return wrong("--data-dir is required: this account has no home directory to keep data in");
        node.dataDirectory =
            state + QStringLiteral("/dsmsg/%1-%2").arg(QString::fromStdString(node.id)).arg(node.port);
    }
    if (auto tls = checkTls(settings); !tls)
        return tls;
    if (auto read = readSecrets(settings); !read)
        return read;
    return checkSchemes(settings);
}

} // namespace

Result<CommandLine> readCommandLine(const QStringList& arguments)
{
    auto given = parse(arguments);
    if (!given)
        return given.error();
    CommandLine line;
    line.help = given->help;
    line.version = given->version;
    line.check = given->check;
    line.settings.onlyChecked = given->check;
    line.example = given->example;
    if (line.help || line.version || line.example)
        return line;
    const auto config = given->values.find(configOption);
    const std::string configFile =
        config != given->values.end() ? config->second : qEnvironmentVariable("DSMSG_CONFIG").toStdString();
    Problems problems;
    if (!configFile.empty())
        applyFile(configFile, line.settings, problems);
    applyEnvironmentAndArguments(*given, line.settings, problems);
    // What depends on several options makes sense only once each of them does.
    if (problems.none()) {
        if (auto completed = complete(line.settings); !completed)
            problems.add(completed.error().text);
    }
    if (!problems.none())
        return problems.error();
    return line;
}

std::string helpText()
{
    std::ostringstream out;
    out << "Usage: dsmsg-node --id ID --port PORT [--peers URL,URL...] [options]\n\n"
           "Runs one node of a dsmsg cluster: Raft, storage and the HTTP API on one port.\n\n"
           "Options. Each may also be written with underscores, and set as DSMSG_NAME or in the --config file:\n";
    const auto row = [&out](const std::string& left, const std::string& meaning) {
        constexpr std::size_t column = 34;
        out << "  " << left << std::string(left.size() < column ? column - left.size() : 1, ' ') << meaning
            << "\n";
    };
    for (const OptionSpec& option : optionTable()) {
        const std::string suffix = option.defaultText.empty() ? "" : " [" + option.defaultText + "]";
        row("--" + option.name + " " + option.placeholder, option.meaning + suffix);
    }
    row("--config FILE", "TOML file with any of these options");
    row("--check-config", "reports every error in the options and the file, then exits");
    row("--example-config", "prints a file with every option and its default");
    row("--help, --version", "");
    out << "\nA three-node cluster on this machine (each in its own terminal):\n"
           "  dsmsg-node --id n1 --port 8000 --peers http://127.0.0.1:8001,http://127.0.0.1:8002\n"
           "  dsmsg-node --id n2 --port 8001 --peers http://127.0.0.1:8000,http://127.0.0.1:8002\n"
           "  dsmsg-node --id n3 --port 8002 --peers http://127.0.0.1:8000,http://127.0.0.1:8001\n\n"
           "Exit codes: 0 stopped on request, 1 could not start, 2 wrong usage, 3 storage failed while running.\n\n"
           "Signals:\n"
           "  SIGTERM, SIGINT, SIGQUIT  hand over the leadership, answer the requests that were read, and exit; a second signal exits immediately\n"
           "  SIGHUP                    the same in a terminal; otherwise ignored\n"
           "  SIGTSTP, SIGSTOP          pause until SIGCONT; the other nodes elect a leader\n"
           "  SIGABRT, SIGKILL          exit immediately; nothing acknowledged by a quorum is lost\n"
           "Other signals are ignored: there is no configuration to reload and no log file to reopen.\n";
    return out.str();
}

} // namespace dsmsg::app

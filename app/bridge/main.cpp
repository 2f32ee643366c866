// SPDX-License-Identifier: GPL-3.0-or-later
//
// dsmsg-bridge: moves messages between a cluster and other engines.
#include <QCommandLineParser>
#include <QCoreApplication>
#include <QEventLoop>
#include <QSocketNotifier>
#include <QThread>
#include <algorithm>
#include <cstdio>
#include <memory>
#include <sstream>
#include <vector>

#include "app/bridge/Engines.h"
#include "app/bridge/Incoming.h"
#include "app/bridge/Outgoing.h"
#include "app/bridge/TakeOver.h"
#include "app/program/LogWriter.h"
#include "app/program/Logging.h"
#include "app/program/Printable.h"
#include "app/program/Process.h"
#include "app/program/Signals.h"
#include "core/base/EpollDispatcher.h"

namespace {

enum ExitCode
{
    Stopped = 0,
    Failed = 1,
    WrongUsage = 2
};

/// How long a stop waits for the bridges. A call that hangs then ends with the process.
constexpr std::chrono::seconds stopMax{3};
/// The stop timeout of webhook bridges, which await their receivers' answers. The systemd unit allows 30 s.
constexpr std::chrono::seconds stopOfWorkerMax{29};

constexpr auto help = R"(usage: dsmsg-bridge [--create | --set-aside | --take-over NAME [--from WHERE]] FILE

Moves messages between a dsmsg cluster and PostgreSQL or NATS JetStream, and to Kafka, each exactly once, and
delivers queues and endpoints as signed webhooks. FILE names the cluster and has a table for each bridge:

    nodes = "http://127.0.0.1:8000,8001,8002"    # default: DSMSG_NODES; also token-file and ca

    [archive]                                    # the name of the bridge
    to = "postgresql"                            # or from = "postgresql"
    database = "postgresql://user@host/name"

  --create     creates what is missing in the other system, shows it, and exits
  --set-aside  lists the messages that were refused and set aside, with the reasons, and exits
  --take-over  transfers the position of the bridge NAME from another cluster to this cluster, and exits
  --from       with --take-over, the first message to forward: first, next, or a seq. Not needed after a restore
  --version    prints the version
  --help       prints this text

Exit codes: 0 stopped or done, 1 a command failed in the other system, 2 wrong usage, or a mistake in FILE

Settings of a bridge to postgresql, nats or kafka:
  recipient, sender  only the messages with this name
  filter             only the messages whose recipients match, such as "orders/#"
  needed             false: the cluster may remove messages that the bridge has not read (true); a ttl always does
  only-readable      true: permanently skip messages that the token may not read. The token must be able to read some
  wait-if-refused    true: wait at a refused message, such as an oversized one, instead of setting it aside
)";

void printSettings(const dsmsg::bridge::Engine& engine)
{
    std::printf("\nSettings of to = \"%s\"%s:\n", engine.name,
                engine.source != nullptr ? ", and of from; the defaults for to and from are in brackets"
                                         : "");
    const auto shown = [](const char* value) { return value != nullptr ? value : "required"; };
    for (const dsmsg::bridge::EngineOption& option : engine.options) {
        std::string defaults = shown(option.outgoing);
        if (engine.source != nullptr && defaults != shown(option.incoming))
            defaults.append("; ").append(shown(option.incoming));
        std::printf("  %-18s %s%s\n", option.name, option.meaning,
                    defaults.empty() ? "" : (" [" + defaults + "]").c_str());
    }
}

int complain(const std::string& what, ExitCode code)
{
    std::istringstream lines(what);
    for (std::string line; std::getline(lines, line);)
        dsmsg::app::standardLog().write(
            "dsmsg-bridge: " + dsmsg::app::printable(QString::fromStdString(line)).toUtf8() + '\n');
    return code;
}

int create(const dsmsg::bridge::Settings& settings)
{
    for (const dsmsg::bridge::BridgeSettings& bridge : settings.bridges) {
        const auto done = dsmsg::bridge::findEngine(bridge.engine)->create(bridge);
        if (!done)
            return complain(bridge.name.toStdString() + ": " + done.error().text, Failed);
        std::printf("-- %s\n", qPrintable(bridge.name));
        for (const QString& statement : *done)
            std::printf("%s%s\n", qPrintable(statement), statement.startsWith(u"-- ") ? "" : ";");
    }
    return Stopped;
}

int listSetAside(const dsmsg::bridge::Settings& settings)
{
    using dsmsg::app::printable;
    int exitCode = Stopped;
    for (const dsmsg::bridge::BridgeSettings& bridge : settings.bridges) {
        if (bridge.worksOnQueue) {
            complain(bridge.name.toStdString() +
                         (bridge.engine == u"endpoints"
                              ? ": each endpoint keeps its failed events; see dsmsg endpoint --help"
                              : ": failed deliveries are dead jobs in its queue; see dsmsg queue --help"),
                     Stopped);
            continue;
        }
        const auto kept = dsmsg::bridge::findEngine(bridge.engine)->listSetAside(bridge);
        if (!kept) {
            exitCode = complain(bridge.name.toStdString() + ": " + kept.error().text, Failed);
            continue;
        }
        for (const auto& [message, reason] : *kept)
            std::printf("%s\t%s\t%s\n", qUtf8Printable(printable(bridge.name)),
                        qUtf8Printable(printable(message)), qUtf8Printable(printable(reason)));
        if (kept->size() == dsmsg::bridge::setAsideListedMax)
            complain(bridge.name.toStdString() + ": these are the oldest " + std::to_string(kept->size()),
                     Stopped);
    }
    return exitCode;
}

int decide(const dsmsg::bridge::Settings& settings, const QString& name, const QString& from)
{
    const auto done = dsmsg::bridge::takeOver(settings, name, from);
    if (!done)
        return complain(name.toStdString() + ": " + done.error().text,
                        done.error().kind == dsmsg::Error::Kind::Invalid ? WrongUsage : Failed);
    std::printf("%s: %s\n", qUtf8Printable(dsmsg::app::printable(name)), done->c_str());
    return Stopped;
}

std::unique_ptr<dsmsg::bridge::Bridge> begin(const dsmsg::bridge::ClusterSettings& cluster,
                                             const dsmsg::bridge::BridgeSettings& bridge)
{
    const dsmsg::bridge::Engine& engine = *dsmsg::bridge::findEngine(bridge.engine);
    if (bridge.worksOnQueue)
        return engine.worker(cluster, bridge);
    if (bridge.outgoing)
        return std::make_unique<dsmsg::bridge::Outgoing>(cluster, bridge, engine.target(bridge));
    return std::make_unique<dsmsg::bridge::Incoming>(cluster, bridge, engine.source(bridge));
}

/// Runs this thread's events until a signal arrives. No thread reads the signal, so every thread sees it.
/// After QThread::quit() a thread could not run the event loop that its last report needs.
void awaitStop(int stopSignals)
{
    QEventLoop loop;
    QSocketNotifier stopper(stopSignals, QSocketNotifier::Read);
    QObject::connect(&stopper, &QSocketNotifier::activated, &loop, &QEventLoop::quit);
    loop.exec();
}

dsmsg::Result<void> shareOpenFiles(dsmsg::bridge::Settings& settings)
{
    constexpr quint64 filesOfProcess = 32;
    const quint64 limit = dsmsg::app::raiseOpenFileLimit();
    const auto count = quint64(settings.bridges.size());
    const quint64 needed =
        filesOfProcess + count * (dsmsg::bridge::filesOfBridge + dsmsg::bridge::filesOfRequest);
    for (dsmsg::bridge::BridgeSettings& bridge : settings.bridges) {
        if (bridge.worksOnQueue && limit < needed)
            return dsmsg::Error{dsmsg::Error::Kind::LimitReached,
                                "the bridges need " + std::to_string(needed) + " open files, and may have " +
                                    std::to_string(limit) +
                                    "; raise the limit with ulimit -n or LimitNOFILE="};
        bridge.openFiles = (limit - std::min(limit, filesOfProcess)) / count;
    }
    return {};
}

int work(const dsmsg::bridge::Settings& settings, int stopSignals)
{
    std::vector<std::unique_ptr<QThread>> threads;
    for (const dsmsg::bridge::BridgeSettings& bridge : settings.bridges) {
        threads.emplace_back(QThread::create([&settings, &bridge, stopSignals] {
            const auto working = begin(settings.cluster, bridge);
            if (!working) {
                complain(bridge.name.toStdString() +
                             ": one of its files has just changed; start dsmsg-bridge again",
                         Failed);
                return;
            }
            awaitStop(stopSignals);
            working->stop();
        }));
        if (bridge.worksOnQueue) // it may have thousands of sockets
            threads.back()->setEventDispatcher(new dsmsg::EpollDispatcher);
        threads.back()->start();
    }
    awaitStop(stopSignals);
    const QDeadlineTimer deadline(stopMax);
    const QDeadlineTimer deadlineOfWorker(stopOfWorkerMax);
    for (auto bridge = settings.bridges.begin(); auto& thread : threads) {
        if (!thread->wait((bridge++)->worksOnQueue ? deadlineOfWorker : deadline))
            static_cast<void>(thread.release()); // it ends with the process
    }
    return Stopped;
}

int obey()
{
    QCommandLineParser line;
    for (const QString& option : {QStringLiteral("help"), QStringLiteral("version"), QStringLiteral("create"),
                                  QStringLiteral("set-aside")})
        line.addOption(QCommandLineOption(option));
    for (const QString& option : {QStringLiteral("take-over"), QStringLiteral("from")})
        line.addOption(QCommandLineOption(option, {}, option));
    const bool understood = line.parse(QCoreApplication::arguments());
    if (!understood)
        return complain(line.errorText().toStdString() + " See: dsmsg-bridge --help", WrongUsage);
    if (line.isSet(QStringLiteral("help"))) {
        std::fputs(help, stdout);
        std::ranges::for_each(dsmsg::bridge::engines(), printSettings);
        return Stopped;
    }
    if (line.isSet(QStringLiteral("version"))) {
        std::puts("dsmsg-bridge " DSMSG_VERSION);
        return Stopped;
    }
    if (line.positionalArguments().size() != 1)
        return complain("name one configuration file. See: dsmsg-bridge --help", WrongUsage);
    if (line.isSet(QStringLiteral("create")) && line.isSet(QStringLiteral("set-aside")))
        return complain("give --create or --set-aside, not both", WrongUsage);
    const bool takesOver = line.isSet(QStringLiteral("take-over"));
    if (takesOver ? line.isSet(QStringLiteral("create")) || line.isSet(QStringLiteral("set-aside"))
                  : line.isSet(QStringLiteral("from")))
        return complain("--take-over accepts only the option --from, and --from needs --take-over",
                        WrongUsage);
    auto settings = dsmsg::bridge::readSettings(line.positionalArguments().constFirst());
    if (!settings)
        return complain(settings.error().text, WrongUsage);
    if (line.isSet(QStringLiteral("create")))
        return create(*settings);
    if (line.isSet(QStringLiteral("set-aside")))
        return listSetAside(*settings);
    if (takesOver)
        return decide(*settings, line.value(QStringLiteral("take-over")), line.value(QStringLiteral("from")));
    if (const auto shared = shareOpenFiles(*settings); !shared)
        return complain(shared.error().text, WrongUsage);
    dsmsg::app::installLogging("info", dsmsg::app::LogFormat::Text, {});
    return work(*settings, dsmsg::app::catchSignals());
}

} // namespace

int main(int argc, char* argv[])
{
    dsmsg::app::beginProcess();
    const QCoreApplication application(argc, argv);
    const int exitCode = obey();
    dsmsg::app::standardLog().flush(dsmsg::app::lastWordsMax);
    dsmsg::app::endProcess(exitCode);
}

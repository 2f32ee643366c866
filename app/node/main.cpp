// SPDX-License-Identifier: GPL-3.0-or-later
//
// dsmsg-node: one headless node.
#include <malloc.h>
#include <unistd.h>

#include <QCoreApplication>
#include <QLoggingCategory>
#include <QNetworkProxy>
#include <QSocketNotifier>
#include <QTimer>
#include <chrono>
#include <cstdio>
#include <optional>
#include <sstream>
#include <utility>

#include "app/node/ConfigFile.h"
#include "app/node/DirectoryOwner.h"
#include "app/node/NodeCommandLine.h"
#include "app/node/ServiceManager.h"
#include "app/node/StartObstacles.h"
#include "app/program/LogWriter.h"
#include "app/program/Logging.h"
#include "app/program/Printable.h"
#include "app/program/Process.h"
#include "app/program/Signals.h"
#include "core/server/CorruptionRecovery.h"
#include "core/server/Lockout.h"

Q_LOGGING_CATEGORY(lcNode, "dsmsg.node")

namespace {

enum ExitCode
{
    Stopped = 0,
    CouldNotStart = 1,
    WrongUsage = 2,
    StorageFailed = 3
};

/// A node that is told to stop gives its leadership away first, so that the cluster need not wait for an
/// election.
constexpr std::chrono::milliseconds handOverMax{1500};

/// A stop that takes longer than this hangs, on a disk that does not answer for example: then systemd may
/// kill the node, which loses nothing that was acknowledged.
constexpr std::chrono::minutes stopMax{10};

/// glibc keeps what a thread has freed for that thread. Untrimmed, a node would grow to the sum of the peaks
/// of all its threads.
constexpr std::chrono::seconds trimEvery{30};
/// malloc_trim() spares the free end of a thread's heap. By default, glibc lets that end grow to twice the
/// largest block that was ever freed.
constexpr int freeEndBytesMax = 8 << 20;

int complain(const std::string& what, ExitCode code)
{
    std::istringstream lines(what);
    for (std::string line; std::getline(lines, line);)
        dsmsg::app::standardLog().write(
            "dsmsg-node: " + dsmsg::app::printable(QString::fromStdString(line)).toUtf8() + '\n');
    return code;
}

/// Why the node does not start. A collector that was promised JSON gets JSON, here above all.
int refuse(const std::string& why, dsmsg::app::LogFormat format, int exitCode = CouldNotStart)
{
    dsmsg::app::tellStatus("Does not start: " + why);
    if (format == dsmsg::app::LogFormat::Text)
        complain(why, CouldNotStart);
    else
        qCCritical(lcNode, "%s", why.c_str());
    return exitCode;
}

/// Before the node serves, a stop signal ends the process at once: every step until then is crash-safe.
[[noreturn]] void stopAtOnce()
{
    qCInfo(lcNode, "Stop requested during startup: stopping immediately.");
    dsmsg::app::endProcess(Stopped);
}

/// Opens the stored data, which may take minutes.
dsmsg::Result<std::unique_ptr<dsmsg::server::NodeServer>>
start(const dsmsg::app::NodeSettings& settings, const dsmsg::Clock& clock, int stopSignals,
      std::optional<dsmsg::app::StartObstacles>& obstacles)
{
    const dsmsg::app::LongStep opening("Starting: opening the data in " +
                                           settings.server.node.dataDirectory.toStdString(),
                                       stopSignals, stopAtOnce);
    if (settings.refusedExitCode != CouldNotStart)
        obstacles.emplace(settings.server.node);
    return dsmsg::server::NodeServer::start(settings.server, clock);
}

/// Handles damaged data: waits until it is decided whether the node may start over.
int settleDamage(const dsmsg::app::NodeSettings& settings, const std::string& damage, int stopSignals,
                 bool& startOver)
{
    const dsmsg::SystemClock clock;
    // A stop does not wait until everything has been read from a disk that may not answer any more.
    const dsmsg::app::LongStep waiting("Its data is damaged; see the log", stopSignals, stopAtOnce);
    dsmsg::server::CorruptionRecovery damaged(settings.server, damage, clock);
    int exitCode = Stopped;
    QObject::connect(&damaged, &dsmsg::server::CorruptionRecovery::over, &damaged, [&startOver] {
        startOver = true;
        QCoreApplication::quit();
    });
    QObject::connect(&damaged, &dsmsg::server::CorruptionRecovery::hopeless, &damaged,
                     [&](const QString& why, bool lasts) {
                         exitCode = refuse(why.toStdString(), settings.logFormat,
                                           lasts ? settings.refusedExitCode : CouldNotStart);
                         QCoreApplication::quit();
                     });
    QCoreApplication::exec();
    return exitCode;
}

/// Serves until told to stop, or until what is stored turns out to be damaged and the node may start over.
/// `damagedStarts` counts the consecutive starts that found damaged data.
int serve(QCoreApplication& application, const dsmsg::app::NodeSettings& settings, int stopSignals,
          bool& startOver, int& damagedStarts)
{
    const dsmsg::SystemClock clock;
    const dsmsg::node::NodeOptions& options = settings.server.node;
    startOver = false;
    std::optional<dsmsg::app::StartObstacles> obstacles;
    auto server = start(settings, clock, stopSignals, obstacles);
    if (!server && server.error().kind == dsmsg::Error::Kind::Corrupt &&
        ++damagedStarts <= dsmsg::server::CorruptionRecovery::inARowMax)
        return settleDamage(settings, server.error().text, stopSignals, startOver);
    if (!server)
        return refuse(server.error().text + (server.error().kind == dsmsg::Error::Kind::Io
                                                 ? dsmsg::app::ownerAdvice(options.dataDirectory)
                                                 : std::string()),
                      settings.logFormat,
                      obstacles && obstacles->areLasting(server.error()) ? settings.refusedExitCode
                                                                         : CouldNotStart);
    damagedStarts = 0;
    int exitCode = Stopped;
    bool handingOver = false;
    QObject::connect(server->get(), &dsmsg::server::NodeServer::stoppedWriting, &application,
                     [&exitCode, &startOver, &handingOver, &server] {
                         exitCode = StorageFailed;
                         startOver = !handingOver && (*server)->mayStartOver();
                         if (startOver)
                             QCoreApplication::quit();
                     });
    dsmsg::app::ServiceManager manager(**server);
    bool isFinishing = false;
    const auto finishRequests = [&] {
        if (!std::exchange(isFinishing, true))
            (*server)->finishRequests(&QCoreApplication::quit);
    };
    QSocketNotifier stopper(stopSignals, QSocketNotifier::Read);
    QObject::connect(&stopper, &QSocketNotifier::activated, &application, [&] {
        startOver = false;
        if (std::exchange(handingOver, true))
            return QCoreApplication::quit(); // second signal: skip the hand-over and the last answers
        char byte = 0;
        [[maybe_unused]] const ssize_t taken = ::read(stopSignals, &byte, 1);
        manager.stopping();
        (*server)->drain([&] {
            QTimer::singleShot(handOverMax, &application, finishRequests);
            (*server)->handOver(finishRequests);
        });
    });

    qCInfo(lcNode, "Node %s serves %s, replication mode %s, quorum %u, data in %s.", options.id.c_str(),
           (*server)->url().c_str(), dsmsg::replica::toString(options.mode), options.quorum,
           qPrintable(options.dataDirectory));
    if (options.mode == dsmsg::replica::ReplicationMode::Async)
        qCWarning(
            lcNode,
            "Replication mode async: messages are acknowledged before a majority has them, and can be lost with this node.");
    if (settings.payloadBytesAsked > 0)
        qCWarning(
            lcNode,
            "--max-payload-bytes %zu is more than nodes can send each other. This node accepts payloads of "
            "up to %zu bytes.",
            settings.payloadBytesAsked, settings.server.http.payloadBytesMax);
    for (const std::string& doubt : settings.doubts)
        qCWarning(lcNode, "%s.", doubt.c_str());
    if (options.faultInjection)
        qCWarning(lcNode, "FAULT INJECTION is on: anybody who reaches this node can break it with /faults.");
    if (dsmsg::server::dependsOnStoredTokens(settings.server) && (*server)->isOpen())
        qCInfo(lcNode,
               "Until the cluster has a token, this node serves only programs that connect through loopback. "
               "Create one with \"dsmsg token create root --allow administer\", or set --admin-token-file.");
    QCoreApplication::exec();
    qCInfo(lcNode, startOver ? "Starting over." : "Stopping.");
    const dsmsg::app::LongStep closing("Stopping: finishing writes and closing the databases", stopMax);
    server->reset();
    return exitCode;
}

int run(QCoreApplication& application, const dsmsg::app::NodeSettings& settings, int stopSignals)
{
    bool startOver = false;
    int damagedStarts = 0;
    int exitCode = Stopped;
    do
        exitCode = serve(application, settings, stopSignals, startOver, damagedStarts);
    while (startOver);
    return exitCode;
}

/// Runs the command line, and returns the exit code.
int obey(QCoreApplication& application)
{
    auto line = dsmsg::app::readCommandLine(QCoreApplication::arguments());
    if (!line)
        return complain(line.error().text, WrongUsage);
    if (line->help) {
        std::fputs(dsmsg::app::helpText().c_str(), stdout);
        return Stopped;
    }
    if (line->version) {
        std::puts("dsmsg-node " DSMSG_VERSION);
        return Stopped;
    }
    if (line->example) {
        std::fputs(dsmsg::app::exampleConfig().c_str(), stdout);
        return Stopped;
    }
    if (line->check) {
        if (const auto checked = dsmsg::server::checkLockout(line->settings.server); !checked)
            return complain(checked.error().text, WrongUsage);
        std::printf("The configuration is good: node %s, %s, data in %s.\n",
                    line->settings.server.node.id.c_str(), line->settings.server.node.advertiseUrl.c_str(),
                    qPrintable(line->settings.server.node.dataDirectory));
        for (const std::string& doubt : line->settings.doubts)
            std::printf("But: %s.\n", doubt.c_str());
        return Stopped;
    }
    dsmsg::app::installLogging(line->settings.logLevel, line->settings.logFormat,
                               line->settings.server.node.id);
    // Qt applies http_proxy to plain TCP sockets too.
    QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy);
    const int stopSignals = dsmsg::app::catchSignals();
    if (stopSignals < 0)
        return refuse("cannot install signal handlers", line->settings.logFormat);
    dsmsg::app::raiseOpenFileLimit();
    ::mallopt(M_TRIM_THRESHOLD, freeEndBytesMax);
    ::mallopt(M_MMAP_THRESHOLD, freeEndBytesMax / 2);
    QTimer trimmer;
    trimmer.callOnTimeout([] { ::malloc_trim(0); });
    trimmer.start(trimEvery);
    return run(application, line->settings, stopSignals);
}

} // namespace

int main(int argc, char** argv)
{
    dsmsg::app::beginProcess();
    // Qt's own event loop instead of GLib's costs an eighth less CPU a request.
    if (!qEnvironmentVariableIsSet("QT_NO_GLIB"))
        qputenv("QT_NO_GLIB", "1");
    QCoreApplication application(argc, argv);
    dsmsg::app::endProcess(obey(application));
}

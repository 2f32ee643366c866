// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg doctor`: looks at what a node lives on (disk, clock, limits, ports) and, when nodes are given, at
// the cluster; says of each what it means and what to do. It changes nothing and takes less than ten seconds.
#include <algorithm>
#include <cmath>

#include <QDir>
#include <QJsonArray>

#include "app/cli/Commands.h"
#include "app/cli/arguments/Destination.h"
#include "app/cli/calls/Members.h"
#include "app/cli/doctor/ClusterProbe.h"
#include "app/cli/doctor/Probes.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace doctorParts {

using namespace dsmsg::doctor;

constexpr Milliseconds diskBudget{3000};
constexpr Milliseconds clockBudget{1000};
constexpr Milliseconds answerWithin{1500};
constexpr double electionMinMs = 300; ///< dsmsg-node's default

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "doctor",
        "[DIR] [OPTIONS]",
        "Checks this machine: the disk of DIR (default: the current directory), the clock, limits and ports. With --node\n"
        "or DSMSG_NODES it also checks the cluster. Each finding is ok, warn or bad, and says what to do. The command\n"
        "writes a few hundred blocks to a temporary file in DIR, and takes less than ten seconds.\n\n"
        "Exit codes: 0 no finding is bad; 1 a finding is bad, or with --strict a warning; 2 wrong usage.\n\n"
        "It warns that syncs may not reach the disk if they return faster than a disk can write, or if fdatasync and\n"
        "O_DSYNC take very different times.",
        "  dsmsg doctor /var/lib/dsmsg\n"
        "  dsmsg doctor /var/lib/dsmsg --node 10.0.0.1:8000,10.0.0.2:8000,10.0.0.3:8000\n"
        "  dsmsg doctor --strict --json | jq 'select(.level != \"ok\")'",
        "",
        CommandLine::Operand::Path};
    static constexpr CommandLine::Option options[] = {
        {"ports", "PORT[,PORT...]", "ports that the nodes will listen on (8000,8001,8002)"},
        {"strict", "", "exit code 1 for warnings, too"},
    };
    return CommandLine(page, {options});
}

std::optional<std::vector<quint16>> readPorts(const CommandLine& line)
{
    std::vector<quint16> ports;
    const QString text = line.isSet("ports") ? line.text("ports") : u"8000,8001,8002"_s;
    for (const QString& word : text.split(QLatin1Char(','))) {
        bool isNumber = false;
        const ushort port = word.toUShort(&isNumber);
        if (!isNumber || port == 0) {
            line.wrongUsage(filled("--ports takes numbers from 1 to 65535, not '%1'", printable(word)));
            return std::nullopt;
        }
        ports.push_back(port);
    }
    return ports;
}

/// Broadcast time << election timeout << mean time between failures (Ongaro and Ousterhout, Raft, 5.6): a
/// tenth is "much less" here. The broadcast is a round trip and a follower's sync.
Finding timeouts(const SyncLatency& sync, std::optional<Duration> roundTrip)
{
    const Duration syncP99 = sync.durations.percentile(0.99).value_or(Duration::zero());
    const Duration broadcast = syncP99 + roundTrip.value_or(Duration::zero());
    const double broadcastMs = double(broadcast.count()) / 1000;
    const double least = std::ceil(broadcastMs * 10 / 50) * 50;
    Finding finding{.area = u"timeouts"_s, .name = u"election timeout"_s};
    finding.figures =
        objectWith({{"broadcast_ms", broadcastMs}, {"suggested_min_ms", std::max(least, electionMinMs)}});
    finding.found = filled("a broadcast takes %1 (%2): the default of 300-600 ms %3", inMs(broadcast),
                           roundTrip ? u"p99 of a sync here and of a round trip"_s : u"p99 of a sync here"_s,
                           least <= electionMinMs ? u"is more than ten times that"_s : u"is too short"_s);
    if (least > electionMinMs) {
        finding.level = Level::Warn;
        finding.advice = filled(
            "Start all nodes with --election-timeout-min %1 --election-timeout-max %2, or a short delay of a disk can start an election.",
            least, 2 * least);
    }
    return finding;
}

Style styleOf(Level level)
{
    return level == Level::Ok ? Style::Good : Style::Bad;
}

void printFindings(const Findings& findings)
{
    QString area;
    for (const Finding& finding : findings) {
        if (finding.area != area)
            print(styled(finding.area, Style::Bold));
        area = finding.area;
        print(
            u"  %1 %2  %3"_s
                .arg(styled(u"%1"_s.arg(QLatin1String(toString(finding.level)), -4), styleOf(finding.level)))
                .arg(finding.name, -16)
                .arg(printable(finding.found)));
        if (!finding.advice.isEmpty())
            print(filled("       %1", printable(finding.advice)));
    }
}

void printJson(const Findings& findings)
{
    for (const Finding& finding : findings)
        print(compact(objectWith({{"area", finding.area},
                                  {"name", finding.name},
                                  {"level", QLatin1String(toString(finding.level))},
                                  {"found", finding.found},
                                  {"advice", finding.advice},
                                  {"figures", finding.figures}})));
}

void append(Findings& all, Findings more)
{
    for (Finding& finding : more)
        all.push_back(std::move(finding));
}

int run(const CommandLine& line)
{
    if (line.positional().size() > 1)
        return line.wrongUsage(u"takes one directory"_s);
    const auto ports = readPorts(line);
    auto options = line.clientOptions();
    if (!ports || !options)
        return ExitCode::Usage;
    options->limits.attempt = std::min(options->limits.attempt, answerWithin);

    Findings findings;
    std::optional<SyncLatency> sync;
    append(findings, examineDisk(line.positional().value(0, QDir::currentPath()), diskBudget, sync));
    append(findings, examineClock(clockBudget));
    append(findings, examineLimits());
    append(findings, examineMachine());
    client::Client client(*options);
    ClusterProbe cluster(client);
    cluster.run();
    append(findings, examinePorts(*ports, cluster.localPorts()));
    // Nobody asked about the default nodes; if they happen to run, they are worth a look.
    const bool areDefault =
        options->endpoints ==
        client::Access(options->access).resolve(*client::parseEndpoints(QLatin1String(defaultNodes)));
    if (!areDefault || line.isSet("node") || !qEnvironmentVariableIsEmpty("DSMSG_NODES") ||
        cluster.anyAnswered())
        append(findings, cluster.findings());
    if (sync)
        findings.push_back(timeouts(*sync, cluster.roundTrip()));

    line.isSet("json") ? printJson(findings) : printFindings(findings);
    const Level worst = std::ranges::max_element(findings, {}, &Finding::level)->level;
    return worst == Level::Bad || (worst == Level::Warn && line.isSet("strict")) ? ExitCode::Refused
                                                                                 : ExitCode::Ok;
}

} // namespace doctorParts

const Command doctorCommand{"doctor", "examine this machine's disk, clock and limits, and the cluster",
                            doctorParts::commandLine, doctorParts::run};

} // namespace dsmsg::cli

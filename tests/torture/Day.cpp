// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/torture/Day.h"

#include <QDeadlineTimer>
#include <QThread>
#include <algorithm>
#include <cstdio>

#include "tests/torture/Ledger.h"
#include "tests/torture/Usage.h"

namespace dsmsg::torture {

namespace {

void upgradeInTurn(test::ProcessCluster& cluster, Mischief& mischief, const Options& options)
{
    const Milliseconds stage = options.duration() / 4 / cluster.size();
    for (const int node : cluster.members()) {
        mischief.run(stage, Harm::Restart);
        mischief.upgrade(node, options.programs + QStringLiteral("/dsmsg-node"));
    }
}

Usage measure(test::ProcessCluster& cluster, Mischief& mischief, const Options& options)
{
    mischief.makeWhole();
    Usage usage(cluster, options.clients);
    for (const QDeadlineTimer end(options.duration() / 2); !end.hasExpired();) {
        mischief.run(Milliseconds(500), Harm::Passing);
        usage.sample();
    }
    return usage;
}

void printFlows(const LedgerReport& report)
{
    std::printf("%-26s %8s %13s %14s %19s\n", "flows", "lanes", "acknowledged", "arrived again",
                "longest silence, s");
    for (const auto& [name, flow] : report.flows)
        std::printf("  %-24s %8d %13d %14d %19.1f\n", name.constData(), flow.lanes, flow.acknowledged,
                    flow.arrivedAgain, flow.longestSilenceSeconds);
}

void printUsage(const Usage& usage)
{
    std::printf("%-26s %8s %8s %8s %8s %8s %8s\n", "medians of the quarters", "1", "2", "3", "4", "limit",
                "peak");
    for (const Series& series : usage.series())
        std::printf("  %-24s %8lld %8lld %8lld %8lld %8lld %8lld\n", qPrintable(series.name),
                    series.median(1), series.median(2), series.median(3), series.median(4), series.limit(),
                    std::ranges::max(series.samples));
}

/// A short day fills no disk, so the usage alone would not show that nothing is removed.
QStringList checkRetention(test::ProcessCluster& cluster)
{
    const auto status = cluster.status(0);
    const auto pages = cluster.client(0).readAll();
    if (!status || !pages)
        return {QStringLiteral("unreadable: ") + cluster.url(0)};
    quint64 kept = 0;
    for (const test::ReadPage& page : *pages)
        kept += page.messages.size();
    std::printf("retention\n  %-24s %llu of %llu\n", "messages kept", kept, status->committedSeq);
    return kept < status->committedSeq ? QStringList() : QStringList{QStringLiteral("nothing was removed")};
}

LedgerReport conclude(test::ProcessCluster& cluster, Applications& applications, const Usage& usage,
                      const QByteArrayList& moreFlows)
{
    LedgerReport ledger = checkLedger(applications.finish(),
                                      QByteArrayList{"hooks", "devices", "inbox", "backups"} + moreFlows);
    printFlows(ledger);
    printUsage(usage);
    ledger.findings += applications.findings() + checkRetention(cluster);
    return ledger;
}

} // namespace

QStringList runDay(test::ProcessCluster& cluster, Mischief& mischief, Applications& applications,
                   const Options& options)
{
    if (!applications.start())
        return applications.findings();
    const QDeadlineTimer half(options.duration() / 2);
    mischief.alsoKill([&applications](std::uint64_t choice) -> auto& {
        return applications.consumer(choice);
    });
    upgradeInTurn(cluster, mischief, options);
    if (!applications.openEndpoint())
        return applications.findings();
    mischief.strikeLeaders();
    mischief.run(Milliseconds(half.remainingTime()), Harm::DataLoss);
    const Usage usage = measure(cluster, mischief, options);
    mischief.healAll();
    return conclude(cluster, applications, usage, {}).findings + usage.findings();
}

QStringList runAlone(test::ProcessCluster& cluster, Applications& applications, const Options& options)
{
    if (!applications.start() || !applications.openEndpoint())
        return applications.findings();
    Usage usage(cluster, options.clients);
    for (const QDeadlineTimer end(options.duration()); !end.hasExpired(); QThread::msleep(500)) {
        for (const int node : cluster.members()) {
            if (!cluster.process(node).running())
                return {test::ProcessCluster::id(node) + QStringLiteral(" has ended by itself")};
        }
        usage.sample();
    }
    if (const auto status = cluster.status(0))
        usage.allowForIds(qint64(status->committedSeq));
    LedgerReport report = conclude(cluster, applications, usage, {"billing"});
    // The clients repeat some refused requests by themselves, and only the time shows that.
    constexpr double silenceSecondsMax = 20;
    for (const auto& [name, flow] : report.flows) {
        if (flow.longestSilenceSeconds > silenceSecondsMax)
            report.findings << QStringLiteral("refused: %1 has waited for %2 s")
                                   .arg(QString::fromUtf8(name))
                                   .arg(flow.longestSilenceSeconds);
    }
    // A node fills its caches when it first leads, which may take several rounds.
    constexpr double flatMinutesMin = 60;
    if (options.minutes >= flatMinutesMin)
        return report.findings + usage.findings();
    std::printf("The usage is judged only in a run of %g minutes or more.\n", flatMinutesMin);
    return report.findings;
}

} // namespace dsmsg::torture

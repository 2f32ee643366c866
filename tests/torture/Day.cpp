// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/torture/Day.h"

#include <QDeadlineTimer>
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

    const LedgerReport ledger = checkLedger(applications.finish(), {"hooks", "devices", "inbox", "backups"});
    printFlows(ledger);
    printUsage(usage);
    return ledger.findings + applications.findings() + usage.findings() + checkRetention(cluster);
}

} // namespace dsmsg::torture

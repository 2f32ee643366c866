// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/bench/Report.h"

#include <algorithm>

#include <QJsonArray>
#include <QSysInfo>
#include <QThread>

#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::bench {

namespace {

using cli::grouped;
using cli::printable;

constexpr struct
{
    const char* name;
    const char* key;
    double share;
} percentiles[] = {{"p50", "p50", 0.5},
                   {"p90", "p90", 0.9},
                   {"p95", "p95", 0.95},
                   {"p99", "p99", 0.99},
                   {"p99.9", "p99_9", 0.999}};

double ms(Duration duration)
{
    return double(duration.count()) / 1000;
}

QString inMs(double value)
{
    return QString::number(value, 'f', value < 10 ? 2 : 1);
}

/// Never more than the greatest: the histogram rounds up.
double percentileMs(const Tally& tally, double share)
{
    return ms(std::min(tally.latency().percentile(share).value_or(Duration::zero()), tally.greatest()));
}

double perMessage(Duration cpu, std::uint64_t messages)
{
    return messages == 0 ? 0 : double(cpu.count()) / double(messages);
}

QJsonObject latencyJson(const Tally& tally)
{
    QJsonObject json =
        objectWith({{"count", double(tally.latency().count())}, {"max", ms(tally.greatest())}});
    if (tally.latency().count() > 0)
        put(json, "mean", ms(tally.latency().sum()) / double(tally.latency().count()));
    for (const auto& percentile : percentiles)
        json.insert(QLatin1String(percentile.key), percentileMs(tally, percentile.share));
    return json;
}

QJsonObject outcomesJson(const Totals& totals)
{
    return objectWith({{"started", double(totals.started)},
                       {"acknowledged", double(totals.acknowledged)},
                       {"duplicates", double(totals.duplicates)},
                       {"rejected", double(totals.rejected)},
                       {"unknown", double(totals.unknown)},
                       {"refused", double(totals.refused)},
                       {"unsent", double(totals.unsent)}});
}

QJsonObject attemptsJson(const Totals& totals)
{
    return objectWith({{"retries", double(totals.retries)},
                       {"redirects", double(totals.redirects)},
                       {"unavailable", double(totals.unavailable)},
                       {"broken_connections", double(totals.broken)},
                       {"timeouts", double(totals.timeouts)}});
}

QJsonArray changesJson(const Tally& tally)
{
    QJsonArray array;
    for (const LeaderChange& change : tally.leaderChanges())
        array.append(objectWith({{"at_s", change.atSeconds},
                                 {"from", QString::fromStdString(change.from)},
                                 {"to", QString::fromStdString(change.to)},
                                 {"silence_ms", ms(change.silence)}}));
    return array;
}

QJsonArray secondsJson(const Tally& tally)
{
    QJsonArray array;
    for (const SecondFigures& second : tally.seconds())
        array.append(objectWith({{"acknowledged", double(second.acknowledged)},
                                 {"problems", double(second.problems)},
                                 {"leader_changes", double(second.leaderChanges)},
                                 {"p99_ms", second.p99 ? QJsonValue(ms(*second.p99)) : QJsonValue()}}));
    return array;
}

QJsonValue statusJson(const std::optional<client::NodeStatus>& status)
{
    if (!status)
        return QJsonValue();
    return objectWith({{"node_id", status->nodeId},
                       {"role", status->role},
                       {"term", double(status->term)},
                       {"leader_id", status->leaderId},
                       {"committed_seq", double(status->committedSeq)},
                       {"mode", status->mode}});
}

} // namespace

bool Report::clean() const
{
    const Totals& totals = tally.totals;
    return totals.acknowledged > 0 && totals.rejected + totals.unknown + totals.refused == 0;
}

std::optional<quint64> Report::stored() const
{
    std::optional<quint64> before, after;
    for (const NodeFigures& node : nodes) {
        if (node.before)
            before = std::max(before.value_or(0), node.before->committedSeq);
        if (node.after)
            after = std::max(after.value_or(0), node.after->committedSeq);
    }
    if (!before || !after || *after < *before)
        return std::nullopt;
    return *after - *before;
}

QJsonObject Report::json() const
{
    QJsonArray nodesJson;
    Duration cpu{};
    bool cpuKnown = !nodes.empty();
    for (const NodeFigures& node : nodes) {
        nodesJson.append(
            objectWith({{"url", node.url.toString()},
                        {"before", statusJson(node.before)},
                        {"after", statusJson(node.after)},
                        {"cpu_us_per_message",
                         node.cpu ? QJsonValue(perMessage(*node.cpu, tally.measured())) : QJsonValue()}}));
        cpuKnown = cpuKnown && node.cpu;
        cpu += node.cpu.value_or(Duration::zero());
    }
    const double rate = measuredSeconds > 0 ? double(tally.measured()) / measuredSeconds : 0;
    const auto storedNow = stored();
    return objectWith(
        {{"settings", settings},
         {"machine", objectWith({{"cores", QThread::idealThreadCount()},
                                 {"system", QSysInfo::prettyProductName()},
                                 {"kernel", QSysInfo::kernelVersion()},
                                 {"dsmsg", QStringLiteral(DSMSG_VERSION)}})},
         {"run", run},
         {"interrupted", interrupted},
         {"measured_s", measuredSeconds},
         {"measured_acknowledged", double(tally.measured())},
         {"acknowledged_per_s", rate},
         {"latency_ms", latencyJson(tally)},
         {"outcomes", outcomesJson(tally.totals)},
         {"attempts", attemptsJson(tally.totals)},
         {"longest_silence_ms", ms(tally.longestSilence())},
         {"leader_change_count", double(tally.leaderChangeCount())},
         {"leader_changes", changesJson(tally)},
         {"stored", storedNow ? QJsonValue(double(*storedNow)) : QJsonValue()},
         {"cpu_us_per_message",
          objectWith({{"nodes", cpuKnown ? QJsonValue(perMessage(cpu, tally.measured())) : QJsonValue()},
                      {"client", perMessage(clientCpu, tally.measured())}})},
         {"nodes", nodesJson},
         {"last_problem", lastProblem},
         {"seconds", secondsJson(tally)}});
}

QString Report::cpuInWords() const
{
    QStringList each;
    Duration sum{};
    bool allKnown = true;
    for (const NodeFigures& node : nodes) {
        allKnown = allKnown && node.cpu;
        sum += node.cpu.value_or(Duration::zero());
        each.append(node.cpu ? QString::number(perMessage(*node.cpu, tally.measured()), 'f', 1)
                             : u"unknown"_s);
    }
    const QString client =
        filled("client %1", QString::number(perMessage(clientCpu, tally.measured()), 'f', 1));
    if (sum == Duration::zero())
        return client;
    const QString all = allKnown ? QString::number(perMessage(sum, tally.measured()), 'f', 1) : u"unknown"_s;
    return filled("nodes %1 (%2), %3", all, each.join(" + "_L1), client);
}

QStringList Report::lines() const
{
    const Totals& totals = tally.totals;
    const double rate = measuredSeconds > 0 ? double(tally.measured()) / measuredSeconds : 0;
    QStringList lines{headline};
    const auto line = [&lines](const char* name, const QString& value) {
        lines.append(u"  %1  %2"_s.arg(QLatin1String(name), -14).arg(value));
    };
    line("acknowledged", cli::styled(filled("%1/s", grouped(quint64(rate))), cli::Style::Bold) +
                             filled("  (%1 in %2 s measured; %3 in all)", grouped(tally.measured()),
                                    QString::number(measuredSeconds, 'f', 1), grouped(totals.acknowledged)));
    QStringList shares;
    for (const auto& percentile : percentiles)
        shares.append(filled("%1 %2", percentile.name, inMs(percentileMs(tally, percentile.share))));
    line("latency, ms", shares.join("   "_L1) + u"   max "_s + inMs(ms(tally.greatest())));
    const bool allWell = totals.rejected + totals.unknown + totals.refused + totals.unsent == 0;
    line("outcomes",
         cli::styled(filled("%1 rejected, %2 unknown, %3 refused, %4 never sent", grouped(totals.rejected),
                            grouped(totals.unknown), grouped(totals.refused), grouped(totals.unsent)),
                     allWell ? cli::Style::Plain : cli::Style::Bad));
    if (totals.retries + totals.broken > 0)
        line("attempts",
             filled("%1 repeated: %2 redirects, %3 answers \"not now\", %4 timeouts; %5 connections broke; "
                    "%6 acknowledged as stored before",
                    grouped(totals.retries), grouped(totals.redirects), grouped(totals.unavailable),
                    grouped(totals.timeouts), grouped(totals.broken), grouped(totals.duplicates)));
    line("leader", filled("%1 changes; longest time without an acknowledgement %2 ms",
                          tally.leaderChangeCount(), inMs(ms(tally.longestSilence()))));
    for (const LeaderChange& change : tally.leaderChanges())
        line("", filled("%1 -> %2 at %3 s, %4 ms without an acknowledgement", change.from, change.to,
                        QString::number(change.atSeconds, 'f', 1), inMs(ms(change.silence))));
    line("CPU, us/msg", cpuInWords());
    if (const auto more = stored())
        line("stored", filled("%1 messages more than before, by the nodes' own count", grouped(*more)));
    if (!lastProblem.isEmpty())
        line("last problem", printable(lastProblem));
    return lines;
}

} // namespace dsmsg::bench

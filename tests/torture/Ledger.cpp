// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/torture/Ledger.h"

#include <algorithm>
#include <vector>

namespace dsmsg::torture {

namespace {

constexpr qsizetype ledgerFindingsMax = 30;

struct Lane
{
    std::vector<int> acknowledged;
    double acknowledgedAt = 0;
    std::map<int, QByteArray> copies; ///< by number, as they first arrived
};

QString entryName(const QByteArray& flow, const QByteArray& lane, int number)
{
    return QString::fromUtf8(flow + ' ' + lane + ' ' + QByteArray::number(number));
}

void noteAcknowledgement(const QByteArrayList& words, Lane& lane, FlowTally& tally)
{
    const double seconds = words[0].toDouble();
    if (lane.acknowledged.empty())
        ++tally.lanes;
    else
        tally.longestSilenceSeconds = std::max(tally.longestSilenceSeconds, seconds - lane.acknowledgedAt);
    lane.acknowledgedAt = seconds;
    lane.acknowledged.push_back(words[4].toInt());
    ++tally.acknowledged;
}

void noteArrival(const QByteArrayList& words, Lane& lane, LedgerReport& report)
{
    const int number = words[4].toInt();
    const auto [known, first] = lane.copies.emplace(number, words[5]);
    if (first && number < lane.copies.rbegin()->first)
        report.findings << QStringLiteral("order: %1 has arrived after %2")
                               .arg(entryName(words[2], words[3], number))
                               .arg(lane.copies.rbegin()->first);
    if (known->second != words[5])
        report.findings << QStringLiteral("doubled: %1 has arrived as %2 and as %3")
                               .arg(entryName(words[2], words[3], number), QString::fromUtf8(known->second),
                                    QString::fromUtf8(words[5]));
    if (!first)
        ++report.flows[words[2]].arrivedAgain;
}

} // namespace

LedgerReport checkLedger(const QByteArray& ledger, const QByteArrayList& flows)
{
    LedgerReport report;
    std::map<std::pair<QByteArray, QByteArray>, Lane> lanes;
    for (const QByteArray& line : ledger.split('\n')) {
        const QByteArrayList words = line.split(' ');
        if (words.size() == 5 && words[1] == "acknowledged")
            noteAcknowledgement(words, lanes[{words[2], words[3]}], report.flows[words[2]]);
        else if (words.size() == 6 && words[1] == "arrived")
            noteArrival(words, lanes[{words[2], words[3]}], report);
        else if (words.value(1) == "finding")
            report.findings << QString::fromUtf8(words.mid(2).join(' '));
        else if (!line.isEmpty())
            report.findings << QStringLiteral("unreadable: the ledger has ") + QString::fromUtf8(line);
    }
    // A repeated finding must not hide a loss, so losses are added after the list is truncated.
    report.findings = report.findings.mid(0, ledgerFindingsMax);
    for (const auto& [name, lane] : lanes) {
        std::vector<int> lost = lane.acknowledged;
        std::erase_if(lost, [&copies = lane.copies](int number) { return copies.contains(number); });
        if (!lost.empty())
            report.findings << QStringLiteral(
                                   "lost: %1 was acknowledged and has not arrived (%2 in its lane)")
                                   .arg(entryName(name.first, name.second, lost.front()))
                                   .arg(lost.size());
    }
    for (const QByteArray& flow : flows) {
        if (report.flows[flow].acknowledged == 0)
            report.findings << QStringLiteral("nothing was acknowledged for ") + QString::fromUtf8(flow);
    }
    return report;
}

} // namespace dsmsg::torture

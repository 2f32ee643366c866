// SPDX-License-Identifier: GPL-3.0-or-later
//
// The judge's checks on made-up histories, ledgers and samples: what is allowed passes, the rest is found.
#include <QHash>
#include <QTest>

#include "tests/support/Suite.h"
#include "tests/torture/Judge.h"
#include "tests/torture/Ledger.h"
#include "tests/torture/Usage.h"

using namespace dsmsg;
using namespace dsmsg::test;
using namespace std::chrono_literals;

namespace {

Sent sentOf(const char* id, Milliseconds issued, Milliseconds acknowledged, quint64 seq)
{
    Sent sent{.id = QLatin1String(id), .seq = seq};
    sent.issuedAt += issued;
    sent.acknowledgedAt += acknowledged;
    return sent;
}

QHash<QString, quint64> storedOf(const std::vector<Sent>& sent)
{
    QHash<QString, quint64> stored;
    for (const Sent& message : sent)
        stored.insert(message.id, message.seq);
    return stored;
}

const QByteArray soundLedger = "1.0 acknowledged hooks a 1\n"
                               "1.1 arrived hooks a 1 x\n"
                               "1.2 arrived hooks a 2 y\n"
                               "3.5 acknowledged hooks a 2\n"
                               "3.6 arrived hooks a 1 x\n";

/// Of 100 samples, with an allowance of 50.
QStringList findingsOf(const std::function<qint64(int)>& sampleAt)
{
    torture::Series series{QStringLiteral("memory"), 50};
    for (int index = 0; index < 100; ++index)
        series.samples.push_back(sampleAt(index));
    return torture::checkFlat({series});
}

} // namespace

class TestJudge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oneAfterTheOther()
    {
        const std::vector<Sent> sent{sentOf("a", 1ms, 2ms, 1), sentOf("b", 3ms, 4ms, 2)};
        QCOMPARE(torture::checkRealTime(sent, storedOf(sent)), QStringList());
    }

    void atTheSameTimeAnyOrderIsRight()
    {
        const std::vector<Sent> sent{sentOf("a", 1ms, 5ms, 2), sentOf("b", 2ms, 6ms, 1)};
        QCOMPARE(torture::checkRealTime(sent, storedOf(sent)), QStringList());
    }

    void theLaterOneMustComeLater()
    {
        const std::vector<Sent> sent{sentOf("a", 1ms, 2ms, 2), sentOf("b", 3ms, 4ms, 1)};
        const QStringList findings = torture::checkRealTime(sent, storedOf(sent));
        QCOMPARE(findings.size(), 1);
        QVERIFY2(findings[0].contains(QLatin1String("order: b (seq 1)")), qPrintable(findings[0]));
    }

    void alsoBehindManyOthers()
    {
        const std::vector<Sent> sent{sentOf("a", 0ms, 2ms, 9), sentOf("b", 0ms, 3ms, 4),
                                     sentOf("c", 4ms, 5ms, 8)};
        QCOMPARE(torture::checkRealTime(sent, storedOf(sent)).size(), 1);
    }

    void storedWithoutAnAcknowledgementCountsToo()
    {
        const std::vector<Sent> sent{sentOf("a", 1ms, 2ms, 2), sentOf("b", 3ms, 0ms, 0)};
        QCOMPARE(torture::checkRealTime(sent, {{QStringLiteral("a"), 2}, {QStringLiteral("b"), 1}}).size(),
                 1);
        QCOMPARE(torture::checkRealTime(sent, {{QStringLiteral("a"), 2}}), QStringList());
    }

    void aRepeatKeepsItsFirstPlace()
    {
        std::vector<Sent> sent{sentOf("a", 1ms, 2ms, 1), sentOf("b", 3ms, 4ms, 2), sentOf("a", 5ms, 6ms, 1)};
        sent[2].repeated = true;
        QCOMPARE(torture::checkRealTime(sent, storedOf(sent)), QStringList());
    }

    void aMessageMayArriveEarlyAndAgain()
    {
        auto report = torture::checkLedger(soundLedger, {"hooks"});
        QCOMPARE(report.findings, QStringList());
        QCOMPARE(report.flows["hooks"].acknowledged, 2);
        QCOMPARE(report.flows["hooks"].arrivedAgain, 1);
        QCOMPARE(report.flows["hooks"].longestSilenceSeconds, 2.5);
    }

    void aFaultInTheLedgerIsFound_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QByteArray>("finding");
        const auto row = [](const char* finding, const char* lines) {
            QTest::newRow(finding) << QByteArray(lines) << QByteArray(finding);
        };
        row("lost: hooks a 3", "4 acknowledged hooks a 3\n4 arrived hooks a 4 z\n");
        row("lost: hooks b 1", "4 acknowledged hooks b 1\n");
        row("lost: devices a 1", "4 acknowledged devices a 1\n");
        row("doubled: hooks a 2", "4 arrived hooks a 2 z\n");
        row("order: hooks a 3", "4 arrived hooks a 4 z\n4 arrived hooks a 3 w\n");
        row("the signature is wrong", "4 finding the signature is wrong\n");
        row("unreadable", "4 acknowledged hooks\n");
    }

    void aFaultInTheLedgerIsFound()
    {
        QFETCH(QByteArray, lines);
        QFETCH(QByteArray, finding);
        const QStringList findings = torture::checkLedger(soundLedger + lines, {"hooks"}).findings;
        QCOMPARE(findings.size(), 1);
        QVERIFY2(findings[0].toUtf8().startsWith(finding), qPrintable(findings[0]));
    }

    void aFlowThatNeverRanIsFound()
    {
        QCOMPARE(torture::checkLedger(soundLedger, {"hooks", "backups"}).findings.size(), 1);
    }

    void warmingUpPeaksAndSawteethAreFlat()
    {
        QCOMPARE(findingsOf([](int index) { return std::min(index * 40, 1000); }), QStringList());
        QCOMPARE(findingsOf([](int index) { return index > 90 ? 5000 : 1000; }), QStringList());
        QCOMPARE(findingsOf([](int index) { return 1000 + index % 5 * 200; }), QStringList());
    }

    void growthBeyondATenthAndTheAllowanceIsFound()
    {
        QCOMPARE(findingsOf([](int index) { return index < 50 ? 1000 : 1150; }), QStringList());
        QCOMPARE(findingsOf([](int index) { return index < 50 ? 1000 : 1151; }).size(), 1);
        QCOMPARE(findingsOf([](int index) { return 1000 + index * 4; }),
                 QStringList{QStringLiteral("grown: memory from 1148 to 1348, beyond 1312")});
    }

    void tooFewSamplesProveNothing()
    {
        QCOMPARE(torture::checkFlat({{QStringLiteral("disk"), 0, {1, 1, 1}}}).size(), 1);
    }
};

DSMSG_SUITE(TestJudge)
#include "tst_judge.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queues that release 0.2 has left.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;
using messaging::Message;

class TestQueueUpgrade : public QObject
{
    Q_OBJECT

    /// 1 is done, 2 dead, 3 delayed, 4 has failed twice, 5 is leased, 6 to 24 wait in its line, 25 is
    /// untouched.
    static void leaveQueue(Office& office)
    {
        using enum messaging::JobState;
        office.release = Release::V0_2;
        office.sendMany("q", 25, [&](Message& message, int i) {
            message.key = i >= 4 && i < 24 ? "k" : "";
            if (i == 2)
                message.at = office.stamp() + 1h;
        });
        const std::uint64_t key = messaging::hashOf("k");
        office.commit({}, {messaging::JobChange{"q",
                                                Seq(24),
                                                false,
                                                {},
                                                {{Seq(2), Dead, 5, 2, 0, 0, {}, office.stamp(), "why"},
                                                 {Seq(3), Waiting, 0, 0, 0, 0, {}, office.stamp() + 1h, {}},
                                                 {Seq(4), Waiting, 2, 6, 0, 0, {}, office.stamp(), "no luck"},
                                                 {Seq(5), Leased, 1, 7, key, 0, 1h, office.stamp(), "w"}},
                                                {{key, Seq(6)}}}});
        office.release = thisRelease;
    }

private Q_SLOTS:
    void leasesAttemptsAndTheDeadGoOn()
    {
        Office office(tiny());
        leaveQueue(office);
        office.restore();
        QCOMPARE(office.numbers("q"), (Seqs{2, 1, 19, 1, 1}));
        QCOMPARE(office.job("q", 2).job.note, "why");
        const auto taken = office.take("q", 99);
        QCOMPARE(seqs(taken), (Seqs{4, 25}));
        QCOMPARE(taken[0].attempt, 3U);
        QCOMPARE(taken[0].lease.number, std::uint64_t(8));
        office.done("q", taken);
        QVERIFY(office.settle("q", {Seq(5), 7}, SettleAction::Done).results.at(0).lost.empty());
        for (std::uint64_t seq = 6; seq <= 24; ++seq) {
            const auto next = office.take("q", 99);
            QCOMPARE(seqs(next), Seqs{seq});
            office.done("q", next);
            if (seq % 5 == 0)
                office.restore();
        }
        QCOMPARE(office.numbers("q"), (Seqs{0, 1, 0, 0, 1}));
        QVERIFY(office.ledger().legacy().all().empty());
        QVERIFY(office.store().leafAt("~").value().has_value());
    }

    /// Another node may lead after any entry.
    void everyOpenJobIsFoundAfterEachStepOfTheMove()
    {
        Office office(tiny());
        leaveQueue(office);
        office.restart();
        int batches = 0;
        for (; batches < 99 && !office.ledger().legacy().all().empty(); ++batches) {
            const auto decided = office.state().dispatcher().serve({}, office.time()).value();
            office.commit({}, decided.operations);
            for (Seq seq(1); seq <= Seq(25); ++seq) {
                const std::string key = office.store().message(seq)->message.key;
                QCOMPARE(office.ledger().isOpen(*office.ledger().find("q"), seq, key), seq != Seq(1));
            }
        }
        QVERIFY2(batches > 2 && batches < 99, qPrintable(QString::number(batches)));
    }

    void aSettlementWaitsUntilTheLinesAreGone()
    {
        Office office(tiny());
        leaveQueue(office);
        office.restart();
        QVERIFY(office.settle("q", {Seq(5), 7}, SettleAction::Done).results.at(0).lost.empty());
        QCOMPARE(seqs(office.take("q", 99)), (Seqs{4, 6, 25}));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueUpgrade)
#include "tst_queue_upgrade.moc"

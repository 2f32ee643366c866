// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queues that an earlier version has left, while such a version is still a member, and afterwards.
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
        office.upgraded = false;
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
    }

private Q_SLOTS:
    void leasesAttemptsAndTheDeadGoOn_data()
    {
        QTest::addColumn<bool>("upgraded");
        QTest::newRow("beside an earlier version") << false;
        QTest::newRow("upgraded") << true;
    }
    void leasesAttemptsAndTheDeadGoOn()
    {
        QFETCH(const bool, upgraded);
        Office office(tiny());
        leaveQueue(office);
        office.upgraded = upgraded;
        office.restart();
        QCOMPARE(office.numbers("q"), (Seqs{2, 1, 19, 1, 1}));
        QCOMPARE(office.job("q", 2).job.note, "why");
        const auto taken = office.take("q", 99);
        QCOMPARE(seqs(taken), (Seqs{4, 25}));
        QCOMPARE(taken[0].attempt, 3U);
        QCOMPARE(taken[0].lease.number, std::uint64_t(8));
        office.done("q", taken);
        QVERIFY(office.settle("q", {Seq(5), 7}, Verdict::Done).results.at(0).lost.empty());
        for (std::uint64_t seq = 6; seq <= 24; ++seq) {
            const auto next = office.take("q", 99);
            QCOMPARE(seqs(next), Seqs{seq});
            office.done("q", next);
            if (seq % 5 == 0)
                office.restore();
        }
        QCOMPARE(office.numbers("q"), (Seqs{0, 1, 0, 0, 1}));
        QCOMPARE(office.ledger().legacy().all().empty(), upgraded);
        QCOMPARE(office.store().leafAt("~").value().has_value(), upgraded);
    }

    /// It knows only what the parts say, and may lead at any time.
    void anEarlierVersionFindsEveryOpenJobAfterEachEntry()
    {
        Office office(tiny());
        leaveQueue(office);
        office.sendMany("q", 30, [&](Message& message, int i) {
            message.key = i % 2 == 0 ? "k" : std::string(30, 'x') + std::to_string(i);
            message.at = office.stamp() + 1h;
        });
        const Seq last = office.send("q");
        TakeJobs request;
        request.queue = "q";
        for (int turns = 0; turns < 99 && office.job("q", last.value).status != JobStatus::Leased; ++turns) {
            const auto turn = office.state().dispatcher().serve({request}, office.time()).value();
            const std::string command = messaging::encodeBatch({}, {}, turn.orders);
            QVERIFY(!messaging::isSummed(command));
            office.commit({}, turn.orders);
            messaging::LegacyQueues earlier;
            QVERIFY(earlier.load(office.store().parts().value()).ok());
            const messaging::LegacyQueue& queue = *earlier.find("q");
            for (Seq seq(1); seq <= last; ++seq) {
                const std::string key = office.store().message(seq)->message.key;
                QCOMPARE(earlier.isOpen("q", seq, key), seq != Seq(1));
                if (const messaging::Job* job = queue.find(seq); job != nullptr && !key.empty()) {
                    QCOMPARE(job->key, messaging::hashOf(key));
                    QVERIFY(!queue.lines.contains(job->key) || queue.lines.at(job->key) > seq);
                }
            }
        }
        QCOMPARE(office.job("q", last.value).status, JobStatus::Leased);
    }

    void theMemoryOfAnEarlierVersionIsSparedUntilTheUpgrade()
    {
        messaging::QueueLimits limits;
        limits.legacyJobs = 10;
        Office office(limits);
        office.upgraded = false;
        office.sendMany("q", 11, [&](Message& message, int) { message.at = office.stamp() + 1h; });
        const Seq last = office.send("q");
        TakeJobs request;
        request.queue = "q";
        QVERIFY(office.ask<Error>(request).value().text.find("Upgrade all nodes") != std::string::npos);
        office.upgraded = true;
        QCOMPARE(seqs(office.take("q")), Seqs{last.value});
        QCOMPARE(office.ledger().legacy().jobCount(), std::size_t(0));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueUpgrade)
#include "tst_queue_upgrade.moc"

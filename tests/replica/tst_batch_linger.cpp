// SPDX-License-Identifier: GPL-3.0-or-later
//
// The batch linger: a batch of the queue dispatcher waits only for workers that ask again at once.
#include <QTest>

#include "core/replica/queues/BatchLinger.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::replica;
using namespace std::chrono_literals;

class TestBatchLinger : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aBatchWaitsForMostOfThoseThatWereAnswered()
    {
        BatchLinger linger;
        QVERIFY(!linger.waitsUntil(1, Instant(5s))); // the first batch of all
        linger.batchEnded(10, 10, 10, Instant(5s));
        const auto until = linger.waitsUntil(14, Instant(5s));
        QVERIFY(until && *until > Instant(5s) && *until <= Instant(5s + 10ms));
        QVERIFY(!linger.waitsUntil(15, Instant(5s)));
    }

    void aSingleWorkerWaitsForNobody()
    {
        BatchLinger linger;
        linger.batchEnded(1, 0, 1, Instant(5s));
        QVERIFY(!linger.waitsUntil(1, Instant(5s)));
    }

    void aBatchWithMuchWorkIsNotWaitedFor()
    {
        BatchLinger linger;
        linger.batchEnded(20, 0, 1280, Instant(5s));
        QVERIFY(!linger.waitsUntil(1, Instant(5s)));
    }

    void aBatchBesideTheLastOneIsNoSmallOne()
    {
        BatchLinger linger;
        linger.batchEnded(9, 0, 600, Instant(5s));
        QVERIFY(!linger.isWorthABatch(0) && !linger.isWorthABatch(1));
        QVERIFY(linger.isWorthABatch(2));
    }

    /// Else workers with long jobs would lose that time in each batch.
    void afterWaitingInVainTheNextBatchsBeginAtOnce()
    {
        BatchLinger linger;
        int waited = 0;
        Instant now(5s);
        for (int batch = 0; batch < 100; ++batch, now += 10ms) {
            linger.batchEnded(20, 0, 20, now);
            if (const auto until = linger.waitsUntil(1, now)) {
                ++waited;
                QVERIFY(!linger.waitsUntil(1, *until));
            }
        }
        QCOMPARE(waited, 20);
    }
};

DSMSG_SUITE(TestBatchLinger)
#include "tst_batch_linger.moc"

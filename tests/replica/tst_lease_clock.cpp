// SPDX-License-Identifier: GPL-3.0-or-later
//
// Leases expire on time, and expired leases take no memory.
#include <QTest>

#include "core/queues/dispatch/LeaseClock.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::queues;
using namespace std::chrono_literals;

class TestLeaseClock : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachEndsOnce()
    {
        LeaseClock clock;
        QVERIFY(!clock.next());
        clock.begin({0, Seq(1)}, Instant(3s), 0);
        clock.begin({0, Seq(2)}, Instant(1s), 0);
        clock.begin({1, Seq(2)}, Instant(2s), 0);
        clock.begin({0, Seq(2)}, Instant(4s), 0); // extended
        clock.end({0, Seq(1)});
        QCOMPARE(clock.next(), std::optional(Instant(2s)));
        QVERIFY(!clock.takeEnded(Instant(1s)));
        QCOMPARE(clock.takeEnded(Instant(9s))->queue, std::size_t(1));
        QCOMPARE(clock.takeEnded(Instant(9s))->seq, Seq(2));
        QVERIFY(!clock.takeEnded(Instant(9s)) && !clock.next());
    }

    void aRequestFindsWhatItWasGiven()
    {
        LeaseClock clock;
        clock.begin({0, Seq(7)}, Instant(1s), 5);
        clock.begin({0, Seq(3)}, Instant(1s), 5);
        clock.begin({0, Seq(4)}, Instant(1s), 6);
        clock.begin({1, Seq(5)}, Instant(1s), 5);
        QCOMPARE(clock.takenBy(0, 5), (std::vector<Seq>{Seq(3), Seq(7)}));
        clock.end({0, Seq(3)});
        QCOMPARE(clock.takenBy(0, 5), std::vector<Seq>{Seq(7)});
    }

    /// Most leases of a busy queue are settled long before they expire.
    void manyThatAreOverHideNoOther()
    {
        LeaseClock clock;
        clock.begin({0, Seq(1)}, Instant(5s), 0);
        for (std::uint64_t seq = 2; seq < 10'000; ++seq) {
            clock.begin({0, Seq(seq)}, Instant(Milliseconds(seq)), 0);
            clock.end({0, Seq(seq)});
        }
        QCOMPARE(clock.next(), std::optional(Instant(5s)));
        QCOMPARE(clock.endOf({0, Seq(1)}), std::optional(Instant(5s)));
        QVERIFY(!clock.endOf({0, Seq(2)}));
    }
};

DSMSG_SUITE(TestLeaseClock)
#include "tst_lease_clock.moc"

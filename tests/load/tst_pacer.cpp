// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the messages of a load are due, with the time as an argument.
#include <QTest>

#include "app/load/Pacer.h"
#include "tests/support/Suite.h"

using namespace dsmsg::load;
using namespace std::chrono_literals;

class TestPacer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRateIsEven()
    {
        Pacer pacer({.perSecond = 4});
        QCOMPARE(pacer.backlog(1s), 5u);
        QVERIFY(pacer.take(0s) == 0s);
        QVERIFY(!pacer.take(249ms));
        QVERIFY(pacer.nextDue() == 250ms);
        QVERIFY(pacer.take(250ms) == 250ms);
    }

    void aLateMessageKeepsItsDueTime()
    {
        Pacer pacer({.perSecond = 2});
        for (const Elapsed due : {0ms, 500ms, 1000ms})
            QVERIFY(pacer.take(1200ms) == due);
        QVERIFY(!pacer.take(1200ms));
    }

    void aRampRises()
    {
        Pacer pacer({.perSecond = 1000, .ramp = 2s});
        QCOMPARE(pacer.backlog(1s), 251u);
        QCOMPARE(pacer.backlog(2s), 1001u);
        QCOMPARE(pacer.backlog(3s), 2001u);
        QVERIFY(pacer.take(0s) == 0s);
        for (int i = 0; i < 3000; ++i) {
            const Elapsed due = pacer.nextDue().value_or(0s);
            QVERIFY(!pacer.take(due - 1us));
            QVERIFY(pacer.take(due + 1us) == due);
        }
    }

    void withoutARateAMessageIsDueWhenItIsTaken()
    {
        Pacer pacer({.duration = 1s});
        QVERIFY(pacer.take(7ms) == 7ms);
        QVERIFY(pacer.take(7ms) == 7ms);
        QVERIFY(!pacer.nextDue());
        QCOMPARE(pacer.skip(999ms, 1ms), 0u);
        QVERIFY(!pacer.isOver(999ms));
        QVERIFY(!pacer.take(1s));
        QVERIFY(pacer.isOver(1s));
    }

    void theBacklogOutlastsTheDuration()
    {
        Pacer pacer({.perSecond = 1, .duration = 1500ms});
        QVERIFY(pacer.take(1h) == 0s);
        QVERIFY(!pacer.isOver(1h));
        QVERIFY(pacer.take(1h) == 1s);
        QVERIFY(pacer.isOver(1h));
    }

    void theLastMessageEndsIt()
    {
        Pacer pacer({.perSecond = 1000, .messagesMax = 2});
        QCOMPARE(pacer.backlog(1s), 2u);
        QVERIFY(pacer.take(1s) && pacer.take(1s));
        QVERIFY(pacer.isOver(1s));
        QVERIFY(!pacer.take(1s) && !pacer.nextDue());
    }

    void skippingDropsTheOldest()
    {
        Pacer pacer({.perSecond = 4});
        QCOMPARE(pacer.skip(1s, 2s), 0u);
        QCOMPARE(pacer.skip(5s, 2s), 13u);
        QCOMPARE(pacer.backlog(5s), 8u);
        QVERIFY(pacer.take(5s) == 3250ms);
    }

    void stoppingDropsTheBacklog()
    {
        Pacer pacer({.perSecond = 1000});
        pacer.stop();
        QVERIFY(!pacer.take(1s));
        QVERIFY(pacer.isOver(1s));
    }
};

DSMSG_SUITE(TestPacer)
#include "tst_pacer.moc"

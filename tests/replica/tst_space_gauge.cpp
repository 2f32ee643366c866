// SPDX-License-Identifier: GPL-3.0-or-later
#include <QtTest>

#include "core/replica/SpaceGauge.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::replica;

class TestSpaceGauge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void belowTheReserveOnlyWhatFreesSpaceIsTaken()
    {
        SpaceGauge gauge(800);
        QVERIFY(gauge.judge({.disk = 800}, {}).sufficient);
        QVERIFY(!gauge.judge({.disk = 799}, {}).sufficient);
        QVERIFY(gauge.space().scarce);
        QVERIFY(!gauge.judge({.disk = 199}, {}).scarce); // the last reserve
        QVERIFY(!gauge.space().sufficient);
    }

    void workersLeaveAPartOfTheReserveForRemovals()
    {
        SpaceGauge gauge(800);
        QVERIFY(gauge.judge({.disk = 320}, {}).takes(raft::Cost::Drains));
        QVERIFY(!gauge.space().takes(raft::Cost::Grows));
        QVERIFY(!gauge.judge({.disk = 319}, {}).takes(raft::Cost::Drains));
        QVERIFY(gauge.space().takes(raft::Cost::Frees));
    }

    void aLittleMoreIsWantedBeforeMessagesAreTakenAgain()
    {
        SpaceGauge gauge(800);
        gauge.judge({.disk = 700}, {});
        QVERIFY(!gauge.judge({.disk = 899}, {}).sufficient);
        QVERIFY(gauge.judge({.disk = 900}, {}).sufficient);
        QVERIFY(!gauge.space().scarce);
    }

    void aDiskThatStaysAboveTheReserveTakesMessagesAgain()
    {
        using std::chrono::seconds;
        SpaceGauge gauge(800);
        gauge.judge({.disk = 700}, Instant(seconds(100)));
        QVERIFY(!gauge.judge({.disk = 799}, Instant(seconds(200))).sufficient);
        QVERIFY(!gauge.judge({.disk = 800}, Instant(seconds(209))).sufficient);
        QVERIFY(gauge.judge({.disk = 800}, Instant(seconds(210))).sufficient);
    }

    void freePagesCountWhereBothDatabasesHaveThem()
    {
        SpaceGauge gauge(800);
        gauge.judge({.disk = 300}, {});
        QVERIFY(!gauge.judge({.disk = 300, .log = 0, .state = 100'000}, {}).sufficient);
        QVERIFY(!gauge.judge({.disk = 300, .log = 100'000, .state = 0}, {}).sufficient);
        QVERIFY(gauge.judge({.disk = 300, .log = 600, .state = 100'000}, {}).sufficient);
        QVERIFY(!gauge.judge({.disk = 100, .log = 100'000, .state = 100'000}, {}).sufficient); // the journals
    }
};

DSMSG_SUITE(TestSpaceGauge)
#include "tst_space_gauge.moc"

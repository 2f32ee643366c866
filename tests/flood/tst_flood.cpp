// SPDX-License-Identifier: GPL-3.0-or-later
//
// A siege of seconds. What dsmsg-flood measures in a minute is judged more mildly here, because a test shares
// its processors: without the bounds, what is left to clients that behave is a hundredth.
#include <QTest>

#include "tests/flood/Siege.h"
#include "tests/flood/SiegedCluster.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::flood;

Q_DECLARE_METATYPE(Manner)

class TestFlood : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void clientsThatBehaveAreServed_data();
    void clientsThatBehaveAreServed();
};

void TestFlood::clientsThatBehaveAreServed_data()
{
    QTest::addColumn<Manner>("manner");
    QTest::addColumn<bool>("tls");
    QTest::newRow("handshakes") << Manner::Handshakes << true;
    QTest::newRow("connections") << Manner::Connections << true;
    QTest::newRow("headers") << Manner::Headers << false;
    QTest::newRow("requests") << Manner::Requests << false;
}

void TestFlood::clientsThatBehaveAreServed()
{
    QFETCH(const Manner, manner);
    QFETCH(const bool, tls);
    constexpr std::size_t guests = 1000;
    constexpr qint64 kbForGuest = 150;
    if (!test::mayOpen(guests + 500))
        QSKIP("This test itself may not open enough files (ulimit -Hn).");
    SiegedCluster cluster(tls, test::withSlowElections());
    QVERIFY2(cluster.start(), qPrintable(cluster.nodes().problem()));
    const SiegeFigures figures = besiege(
        cluster.nodes(),
        {.manner = manner, .guests = guests, .regulars = 32, .calmSeconds = 1, .seconds = 2, .tls = tls});
    qInfo("%zu connections; %.0f messages a second before, %.0f during, %.0f after; %lld MB.",
          figures.present, figures.before, figures.during, figures.after,
          static_cast<long long>(figures.residentMost / 1024));
    QVERIFY(figures.present > 0);
    QVERIFY(figures.during > figures.before / 5);
    QVERIFY(figures.after > figures.before / 3);
    QVERIFY(test::NodeProcess::holdsFreedMemory ||
            figures.residentMost < figures.residentBefore + qint64(guests) * kbForGuest);
    QCOMPARE(figures.termAfter, figures.termBefore);
}

DSMSG_SUITE(TestFlood)
#include "tst_flood.moc"

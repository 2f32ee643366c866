// SPDX-License-Identifier: GPL-3.0-or-later
//
// The time that removal by age uses: with and without NTP, after weeks of downtime, and with clocks that leap
// ahead, fall back, or are all wrong.
#include <QTest>

#include "core/timesync/ProvenTime.h"
#include "tests/support/Suite.h"

namespace dsmsg::timesync {

using namespace std::chrono_literals;

namespace {

constexpr UnixTime noon{std::chrono::hours(24 * 365 * 50)};
constexpr Duration day = 24h;

/// A machine whose wall clock and boot-time clock are accurate unless a test changes them.
struct Machine
{
    ProvenTime proven;
    Instant boot{100s};
    UnixTime truth = noon;
    Duration wallAhead{};
    bool hasSource = false;

    void tick(Duration step = 1s)
    {
        boot += step;
        truth += step;
        const UnixTime wall = truth + wallAhead;
        proven.update({boot, wall, hasSource ? std::optional(wall) : std::nullopt});
    }
    void runFor(Duration time)
    {
        for (const Duration step = 10s; time > Duration::zero(); time -= step)
            tick(step);
    }
    /// The program ends and begins again.
    void restart()
    {
        const auto note = proven.note(boot);
        proven = {};
        proven.resume(*note, true, boot);
    }
    /// Off for a while; a source needs time to find the clock wrong.
    void bootAfter(Duration off)
    {
        const auto note = proven.note(boot);
        truth += off;
        boot = Instant(5s);
        hasSource = false;
        proven = {};
        proven.resume(*note, false, boot);
    }
    /// How far the proven time is ahead of true time; positive: messages would be removed too early.
    Duration early() const { return proven.at(boot) - truth; }
};

} // namespace

class TestProvenTime : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void withoutNewsNothingIsOld()
    {
        const ProvenTime proven;
        QVERIFY(proven.at(Instant(1h)) == UnixTime{});
        QVERIFY(!proven.note(Instant(1h)) && !proven.doubt());
    }

    void itGoesWithRightClocks()
    {
        Machine machine;
        machine.runFor(3 * day);
        QVERIFY(machine.early() == 0s);
        machine.wallAhead = 700ms; // a correction
        machine.tick();
        QVERIFY(machine.early() == 700ms && !machine.proven.doubt());
    }

    void aSlewedClockIsFollowed()
    {
        Machine machine;
        machine.tick();
        for (int i = 0; i < 1000; ++i) {
            machine.wallAhead += 83'333us;
            machine.tick();
        }
        QVERIFY(machine.early() == machine.wallAhead && !machine.proven.doubt());
    }

    /// The machine that boots 400 days ahead, until its time source sets the clock.
    void aBootWithAWrongClockRemovesNothing()
    {
        Machine machine;
        machine.hasSource = true;
        machine.runFor(1h);
        machine.bootAfter(10min);
        machine.wallAhead = 400 * day;
        machine.runFor(5min);
        QVERIFY(machine.early() == -10min);
        QCOMPARE(machine.proven.doubt()->ahead / day, 400);
        machine.wallAhead = 0s;
        machine.hasSource = true;
        machine.tick();
        QVERIFY(machine.early() == 0s && !machine.proven.doubt());
    }

    void norDoesARestartInTheMeantime()
    {
        Machine machine;
        machine.runFor(1h);
        machine.wallAhead = 400 * day;
        for (int i = 0; i < 5; ++i) {
            machine.restart();
            machine.runFor(5min);
            QVERIFY(machine.early() == 0s);
        }
    }

    void offForWeeksWithASourceItGoesOnAtOnce()
    {
        Machine machine;
        machine.runFor(1h);
        machine.bootAfter(40 * day);
        machine.tick();
        QVERIFY(machine.early() == -40 * day);
        machine.hasSource = true;
        machine.tick();
        QVERIFY(machine.early() == 0s);
    }

    void withoutOneItGoesOnAfterADayOfRunning()
    {
        Machine machine;
        machine.runFor(1h);
        machine.bootAfter(9 * day);
        machine.runFor(8h);
        machine.bootAfter(16h); // a machine that is used by day
        machine.runFor(8h);
        QVERIFY(machine.early() == -9 * day - 16h);
        machine.restart();
        machine.runFor(8h + 1min);
        QVERIFY(machine.early() == 0s);
    }

    void theFurtherTheLeapTheLongerItIsDoubted()
    {
        Machine machine;
        machine.runFor(1h);
        machine.wallAhead = 400 * day;
        machine.runFor(39 * day);
        QVERIFY(machine.early() == 0s);
        machine.runFor(day + 1min);
        QVERIFY(machine.early() == 400 * day);
    }

    void aLeapWhileItRunsIsNoPassingOfTime_data()
    {
        QTest::addColumn<bool>("hasSource");
        QTest::newRow("without a source") << false;
        QTest::newRow("the source itself is wrong") << true;
    }
    void aLeapWhileItRunsIsNoPassingOfTime()
    {
        QFETCH(bool, hasSource);
        Machine machine;
        machine.hasSource = hasSource;
        machine.runFor(1h);
        machine.wallAhead = 30 * day;
        machine.runFor(20h);
        QVERIFY(machine.early() == 0s);
        machine.wallAhead = 0s;
        machine.tick();
        QVERIFY(!machine.proven.doubt());
        machine.wallAhead = 30 * day; // the waiting period starts again
        machine.runFor(20h);
        QVERIFY(machine.early() == 0s);
    }

    void clocksThatFallBackCountWithASource()
    {
        Machine machine;
        machine.wallAhead = 400 * day; // a new node, so that nothing contradicts
        machine.runFor(1min);
        QVERIFY(machine.early() == 400 * day);
        machine.wallAhead = 0s;
        machine.hasSource = true;
        machine.tick();
        QVERIFY(machine.early() == 0s);
    }

    /// Without a battery the clock begins in 1970 at each boot.
    void aClockThatForgetsLeavesWhatIsKnown()
    {
        Machine machine;
        machine.runFor(1h);
        machine.bootAfter(1h);
        machine.wallAhead = -50 * 365 * day;
        machine.runFor(3 * day);
        QVERIFY(machine.early() == -1h);
    }

    void aClusterThatIsIdleForAYearOwesNothing()
    {
        Machine machine;
        machine.runFor(1min);
        for (int i = 0; i < 365; ++i)
            machine.tick(day); // asleep most of the time, which the boot-time clock counts
        QVERIFY(machine.early() == 0s);
        machine.restart();
        machine.tick();
        QVERIFY(machine.early() == 0s && !machine.proven.doubt());
    }

    void aDoubtIsToldInWords()
    {
        const QString text = QString::fromStdString(inWords({400 * day, 23h + 30min}));
        QVERIFY2(text.contains(u"400.0 days") && text.contains(u"23.5 hours") && text.contains(u"NTP"),
                 qPrintable(text));
        // If a time source has confirmed the clocks in this boot, the advice must not be to wait for NTP.
        Machine machine;
        machine.hasSource = true;
        machine.runFor(1h);
        machine.wallAhead = 3 * day;
        machine.tick();
        QVERIFY(inWords(*machine.proven.doubt()).find("NTP") == std::string::npos);
    }
};

} // namespace dsmsg::timesync

DSMSG_SUITE(dsmsg::timesync::TestProvenTime)
#include "tst_proven_time.moc"

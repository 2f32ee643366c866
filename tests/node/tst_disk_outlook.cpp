// SPDX-License-Identifier: GPL-3.0-or-later
#include <QTest>

#include "core/node/DiskOutlook.h"
#include "tests/support/Suite.h"

namespace dsmsg::node::outlook {

using namespace std::chrono_literals;
constexpr std::uint64_t megabyte = 1U << 20;

struct Machine
{
    DiskTrend trend;
    DiskLook look{.free = 10'000 * megabyte, .log = 200 * megabyte, .state = 1000 * megabyte};
    messaging::AppliedState state;
    Instant now{1h};
    std::uint64_t openJobs = 0;
    messaging::Room room;

    /// Each second this node and others write so much.
    void run(std::chrono::seconds time, std::uint64_t own, std::uint64_t others = 0)
    {
        for (; time > 0s; --time) {
            look.free -= own + others;
            look.state += own;
            trend.note(look, now += 1s);
        }
    }
    DiskOutlook outlook(const messaging::RetentionLimits& rule = {}) const
    {
        return trend.outlook(state, {rule, openJobs, room}, 64 * megabyte);
    }
};

class TestDiskOutlook : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSteadyRateWarnsAfterFiveMinutes()
    {
        Machine machine;
        machine.run(20s, megabyte);
        QVERIFY(!machine.outlook().fullIn);
        machine.run(41s, megabyte);
        QCOMPARE(machine.outlook().fullIn, Duration(std::chrono::seconds(10'000 - 64 - 61)));
        QCOMPARE(machine.outlook().warning, "");
        machine.run(300s, megabyte);
        QCOMPARE(
            machine.outlook({.age = 24h * 30}).warning,
            "At the current rate the disk is full in 2 hours. Messages take most of the space. To keep what is needed, "
            "and the newest history that fits: dsmsg room 2734M");
        machine.run(301s, 0);
        QVERIFY(!machine.outlook().fullIn && machine.outlook().warning.empty());
    }

    void theSpoolOfABackupFillsNoDisk()
    {
        Machine machine;
        for (int second = 0; second < 400; ++second) {
            machine.look.spooled += 10 * megabyte;
            machine.look.fileSystem = machine.look.log + machine.look.state + machine.look.spooled;
            machine.run(1s, 0, 10 * megabyte);
        }
        QVERIFY(!machine.outlook().fullIn);
        QCOMPARE(machine.outlook().others, std::uint64_t{0});
        QCOMPARE(machine.outlook().reusable, 4000 * megabyte);
    }

    void aDiskThatIsFullAtOnceWarnsAtOnce()
    {
        Machine machine;
        machine.run(35s, 100 * megabyte);
        QVERIFY(machine.outlook().warning.starts_with("At the current rate the disk is full in a minute."));
        machine.run(64s, 101 * megabyte);
        machine.run(5s, 0);
        QVERIFY(machine.outlook().warning.starts_with("The disk is full."));
    }

    void aFullDiskHasAdviceWithoutATrend()
    {
        Machine machine;
        machine.run(2s, 4970 * megabyte);
        const auto full = [&] {
            return machine.trend.outlook(machine.state, {{}, machine.openJobs}, 64 * megabyte, true);
        };
        QVERIFY(full().command.starts_with("dsmsg retention set --max-bytes "));
        machine.run(700s, 0);
        QVERIFY(full().warning.starts_with("The disk is full. Messages take"));
        machine.state.lastSeq = Seq(1000);
        machine.state.kept.messages = machine.openJobs = 1000;
        QCOMPARE(full().command, "dsmsg queue list");
        machine.run(6s, 0, 9 * megabyte);
        QVERIFY(full().command.empty());
    }

    /// As after a restart, when no growth has been seen.
    void noRemovalIsAdvisedThatCannotHelp()
    {
        const auto adviceFor = [](std::uint64_t messages, std::uint64_t others, std::uint64_t extras,
                                  const char* name = "") {
            DiskTrend trend;
            trend.note({.free = 40 * megabyte,
                        .state = messages * megabyte,
                        .fileSystem = (messages + others + extras) * megabyte,
                        .extras = extras * megabyte,
                        .largestExtra = name},
                       Instant(1h));
            return trend.outlook({}, {}, 64 * megabyte, true).advice;
        };
        QVERIFY(adviceFor(3, 250, 0).starts_with("Other files on the same file system take 250 MiB"));
        QVERIFY(adviceFor(30, 250, 0).starts_with("Other files"));
        QVERIFY(adviceFor(10, 0, 0).find("--disk-reserve-bytes") != std::string::npos);
        QVERIFY(adviceFor(100, 0, 100, "damaged-1").find("in damaged-1. That is damaged data") !=
                std::string::npos);
        QVERIFY(adviceFor(100, 0, 60, "monday.backup").ends_with("Move them to another disk."));
        QVERIFY(adviceFor(100, 0, 90, "staging.db").find("snapshot") != std::string::npos);
        // Three nodes share the disk.
        QVERIFY(adviceFor(100, 200, 1, "lock").find("dsmsg retention") != std::string::npos);
    }

    void growthThatTheRoomWillEndIsNoWarning()
    {
        Machine machine;
        machine.run(361s, megabyte);
        machine.room = {2000 * megabyte};
        QVERIFY(!machine.outlook().fullIn && machine.outlook().warning.empty());
        QCOMPARE(machine.outlook().smallerRoom, "");
        machine.room = {20'000 * megabyte};
        QVERIFY(machine.outlook().warning.ends_with("dsmsg room 2734M"));
        QCOMPARE(machine.outlook().smallerRoom, "dsmsg room 2734M");
        machine.room = {100 * megabyte}; // the state has outgrown it
        QCOMPARE(machine.outlook().command, "dsmsg room");
    }

    void aRoomMustFitForAllNodesOnOneDisk()
    {
        Machine machine;
        machine.run(361s, megabyte, 2 * megabyte);
        machine.room = {2500 * megabyte};
        QVERIFY(!machine.outlook().fullIn);
        machine.room = {5000 * megabyte};
        QVERIFY(!machine.outlook().warning.empty());
    }

    void oneLargeFileIsNoTrend()
    {
        Machine machine;
        machine.run(100s, 0);
        machine.run(1s, 0, 9000 * megabyte);
        for (int second = 0; second < 700; ++second) {
            machine.run(1s, 0);
            QVERIFY(!machine.outlook().fullIn);
        }
    }

    void theAdviceNamesWhatGrows()
    {
        Machine others;
        others.run(60s, 0, megabyte);
        QVERIFY(others.outlook().advice.starts_with("Other files") && others.outlook().command.empty());

        Machine ids;
        ids.state.lastSeq = Seq(11'000'000);
        ids.run(60s, 10'000);
        QCOMPARE(ids.outlook({.messages = 10'000}).command,
                 "dsmsg retention set --max-messages 10000 --forget-ids-after 1d");
        QCOMPARE(ids.outlook({.forgetIdsAfter = 6h}).command, "dsmsg retention set --forget-ids-after 3h");
        QVERIFY(ids.outlook().advice.find("late duplicates") != std::string::npos);
        QCOMPARE(ids.outlook({.forgetIdsAfter = 1min}).command, "");

        Machine jobs;
        jobs.state.kept.bytes = 900 * megabyte;
        jobs.run(60s, megabyte);
        QCOMPARE(jobs.outlook({.bytes = 100 * megabyte}).command, "dsmsg queue list");
        QCOMPARE(jobs.outlook({.bytes = 1000 * megabyte}).command, "");
        jobs.state.lastSeq = Seq(1000);
        jobs.state.kept.messages = jobs.openJobs = 1000;
        QCOMPARE(jobs.outlook().command, "dsmsg queue list");
    }
};

} // namespace dsmsg::node::outlook

DSMSG_SUITE(dsmsg::node::outlook::TestDiskOutlook)
#include "tst_disk_outlook.moc"

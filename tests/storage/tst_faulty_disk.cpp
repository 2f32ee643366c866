// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whole lives of a node's storage on a disk in memory that loses power, fails, fills up and rots. What was
// reported durable is there after every start, nothing is invented, and damage is called damage, but nothing
// else is. A seed that fails is named, and DSMSG_SEEDS=<first>..<last> runs others than the usual ones.
#include <QTest>

#include "tests/storage/NodeLife.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

namespace {

/// Runs `live` for the first seeds, and for those that have found a mistake once; it says what went wrong.
template <class Live>
void forEachSeed(std::uint64_t count, const Live& live, std::initializer_list<std::uint64_t> known = {})
{
    std::vector<std::uint64_t> seeds(known);
    const QStringList asked = qEnvironmentVariable("DSMSG_SEEDS").split(QStringLiteral(".."));
    const bool isAsked = asked.size() == 2;
    const std::uint64_t last = isAsked ? asked.last().toULongLong() : count;
    for (std::uint64_t seed = isAsked ? asked.first().toULongLong() : 1; seed <= last; ++seed)
        seeds.push_back(seed);
    for (const std::uint64_t seed : seeds) {
        const std::string trouble = live(seed);
        QVERIFY2(trouble.empty(), ("seed " + std::to_string(seed) + ": " + trouble).c_str());
    }
}

/// Empty if the node starts and has all its data.
std::string startedWell(NodeLife& life)
{
    const auto started = life.start();
    const auto trouble = started ? life.trouble() : Result<std::string>(started.error());
    return trouble ? *trouble : trouble.error().text;
}

/// Complains if a temporary failure or a full disk is reported as damage; empty otherwise.
std::string calledDamage(const Result<void>& done)
{
    return done || done.error().kind == Error::Kind::Io || done.error().kind == Error::Kind::DiskFull
               ? std::string()
               : "good data is called damaged: " + done.error().text;
}

} // namespace

class TestFaultyDisk : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aProcessMayDieAtAnyWrite()
    {
        forEachSeed(30, [](std::uint64_t seed) {
            Random random(seed);
            NodeLife life(seed);
            for (int run = 0; run < 5; ++run) {
                if (std::string trouble = startedWell(life); !trouble.empty())
                    return trouble;
                life.disk().failWritesAfter(random.below(400)); // what comes later is never done
                static_cast<void>(life.work(60));
                life.kill();
                life.disk().heal();
            }
            return life.verified();
        });
    }

    void thePowerMayFailAtAnyWrite()
    {
        forEachSeed(50, [](std::uint64_t seed) {
            Random random(seed);
            NodeLife life(seed);
            for (int run = 0; run < 6; ++run) {
                if (std::string trouble = startedWell(life); !trouble.empty())
                    return trouble;
                life.disk().failWritesAfter(random.below(400));
                static_cast<void>(life.work(60));
                life.cutPower();
                life.disk().heal();
            }
            return life.verified();
        });
    }

    /// Also while the node starts or stops.
    void aDiskThatIsAwayForAMomentIsNotDamaged()
    {
        forEachSeed(50, [](std::uint64_t seed) {
            Random random(seed);
            NodeLife life(seed);
            for (int run = 0; run < 5; ++run) {
                if (std::string trouble = startedWell(life); !trouble.empty())
                    return trouble;
                static_cast<void>(life.work(30));
                const auto fail = [&](std::uint64_t after) {
                    if (random.chance(1, 2))
                        life.disk().failReadsAfter(random.below(after));
                    else
                        life.disk().failWritesAfter(random.below(after));
                };
                fail(200);
                if (std::string trouble = calledDamage(life.work(60)); !trouble.empty())
                    return trouble;
                life.stop();
                life.disk().heal();
                fail(40);
                if (std::string trouble = calledDamage(life.start()); !trouble.empty())
                    return trouble;
                life.kill();
                life.disk().heal();
            }
            return startedWell(life);
        });
    }

    void aFullDiskIsWaitedOut()
    {
        forEachSeed(40, [](std::uint64_t seed) {
            Random random(seed);
            NodeLife life(seed);
            if (std::string trouble = startedWell(life); !trouble.empty())
                return trouble;
            for (int time = 0; time < 3; ++time) {
                life.disk().leaveBytes(random.below(300'000));
                const auto full = life.work(60);
                life.disk().heal();
                const auto after = full ? life.work(10) : full;
                if (!after)
                    return "a full disk ends it: " + after.error().text;
            }
            life.disk().leaveBytes(random.below(20'000));
            life.kill();
            if (std::string trouble = calledDamage(life.start()); !trouble.empty())
                return trouble;
            life.cutPower();
            life.disk().heal();
            return startedWell(life);
        });
    }

    /// A flipped bit is reported, or harmless. Data that was reported as damaged stays unchanged: a bit that
    /// was only read wrong must not cost the data.
    void aFlippedBitIsNeverBelieved()
    {
        int told = 0;
        const auto live = [&](std::uint64_t seed) {
            Random random(seed);
            NodeLife life(seed);
            if (std::string trouble = startedWell(life); !trouble.empty())
                return trouble;
            static_cast<void>(life.work(100));
            if (random.chance(1, 2))
                life.stop();
            else
                life.kill();
            const auto bit = life.disk().anyBit();
            const std::string where = " (bit " + std::to_string(bit.number) + " of byte " +
                                      std::to_string(bit.at) + " of " + bit.file + ")";
            life.disk().flip(bit);
            life.forgiveState();
            const auto started = life.start();
            const auto trouble = started ? life.trouble() : Result<std::string>(started.error());
            if (trouble)
                return trouble->empty() ? std::string() : *trouble + where;
            if (trouble.error().kind != Error::Kind::Corrupt)
                return "damage is not called so: " + trouble.error().text + where;
            ++told;
            if (started)
                return std::string(); // it has worked on what it could read
            if (!life.disk().flip(bit))
                return "the start has removed good data" + where;
            const std::string again = startedWell(life);
            return again.empty() ? again : "the start has changed good data: " + again + where;
        };
        forEachSeed(150, live, {191, 414, 441});
        QVERIFY(told > 0);
    }
};

DSMSG_SUITE(TestFaultyDisk)
#include "tst_faulty_disk.moc"

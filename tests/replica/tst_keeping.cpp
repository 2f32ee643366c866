// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one rule of docs/reference/keeping.md, by simulation.
#include "tests/replica/KeepingWorld.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica::testing {

class TestKeeping : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyConsumerReceivesWhatItIsOwed()
    {
        constexpr std::uint64_t seeds = 100;
        KeepingWorld::Totals totals;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const std::string violation = KeepingWorld(seed, totals).play(600);
            QVERIFY2(violation.empty(), ("seed " + std::to_string(seed) + ": " + violation).c_str());
        }
        for (const std::uint64_t count : {totals.refused, totals.removed, totals.purged, totals.handedOver,
                                          totals.revoked, totals.received})
            QCOMPARE_GT(count, seeds / 2);
    }
};

} // namespace dsmsg::replica::testing

DSMSG_SUITE(dsmsg::replica::testing::TestKeeping)
#include "tst_keeping.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A PagedMap against a std::map, and its way through snapshots while it changes.
#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/base/Random.h"
#include "core/messaging/PagedMap.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/state/snapshots/SnapshotSource.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestPagedMap : public QObject
{
    Q_OBJECT

    using Model = std::map<std::string, std::string>;

    struct Changing
    {
        explicit Changing(std::uint64_t seed)
            : random(seed)
        {
        }
        /// Its keys have the number 0, which loading a state passes over.
        std::string anyKey() { return std::string("L\0\0\0\0\0k", 7) + std::to_string(random.below(400)); }
        void change(int times, unsigned erasuresOfTen)
        {
            for (; times > 0; --times) {
                const std::string key = anyKey();
                if (random.chance(erasuresOfTen, 10)) {
                    map.erase(key);
                    model.erase(key);
                } else {
                    model[key] = std::string(random.below(random.chance(1, 20) ? 600 : 8), 'v');
                    map.put(key, model[key]);
                }
            }
        }
        void commit()
        {
            AppliedState state = store.applied();
            ++state.index;
            QVERIFY(store.begin().ok() && map.write().ok() && store.commit(state).ok());
            map.committed();
        }

        Random random;
        testing::MemoryStore store;
        PagedMap map{store, sharedSpace, {120, 1000}};
        Model model;
    };

    static Model contentsOf(const PagedMap& map)
    {
        Model all;
        std::string from = "L";
        while (const auto item = map.first(from, 1)) {
            all.emplace(item->key, item->value);
            from = std::string(item->key) + '\0';
        }
        return map.health() ? all : Model{{"damaged", ""}};
    }

private Q_SLOTS:
    void itHoldsWhatAMapHolds()
    {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            Changing subject(seed);
            for (unsigned round = 0; round < 44; ++round) {
                subject.change(100, round / 4);
                const std::string key = subject.anyKey();
                QCOMPARE(subject.map.find(key).has_value(), subject.model.contains(key));
                QCOMPARE(contentsOf(subject.map), subject.model);
                if (round % 2 == 0)
                    continue;
                subject.commit();
                QCOMPARE(contentsOf(PagedMap(subject.store, sharedSpace, {})), subject.model);
            }
        }
    }

    void aMissingLeafIsDamage()
    {
        for (const bool isFirst : {true, false}) {
            Changing subject(1);
            subject.change(200, 0);
            subject.commit();
            const Leaf lost = subject.store.leafAt(isFirst ? "L" : subject.model.rbegin()->first)->value();
            QVERIFY(subject.store.begin().ok() && subject.store.removeLeaves(lost.first, lost.end).ok());
            QCOMPARE(contentsOf(PagedMap(subject.store, sharedSpace, {})), (Model{{"damaged", ""}}));
        }
    }

    void aSnapshotEndsWithWhatTheMapHoldsThen()
    {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            Changing subject(seed);
            subject.change(1000, 1);
            subject.commit();
            testing::MemoryStore copy;
            SnapshotBuilder builder(copy);
            const RecentRemovals none(0);
            std::optional<SnapshotSource> source(std::in_place, subject.store, none);
            int rewinds = 0;
            for (int piece = 1;; ++piece) {
                const StateChunk chunk =
                    decodeChunk(encodeChunk(source->read(builder.position(), 200).value())).value();
                QVERIFY(builder.add(chunk).ok());
                rewinds += chunk.rewinds() ? 1 : 0;
                if (chunk.finished)
                    break;
                subject.change(piece < 40 ? 20 : 1, 7);
                subject.commit();
                if (piece == 4) // another node leads
                    source.emplace(subject.store, none);
            }
            QCOMPARE(rewinds, 1);
            QCOMPARE(contentsOf(PagedMap(copy, sharedSpace, {})), subject.model);
        }
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestPagedMap)
#include "tst_paged_map.moc"

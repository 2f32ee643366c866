// SPDX-License-Identifier: GPL-3.0-or-later
//
// With a room, refused MQTT messages, abandoned sessions and unused queues hold up no other client.
#include "core/queues/dispatch/UnusedQueues.h"
#include "core/replica/sessions/Uplink.h"
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica::testing::givingWay {

namespace steps = messaging::steps;
using messaging::StepRefusal;

/// The sessions of one run, whose totals a test may raise to their limits.
struct Fleet
{
    Fleet()
    {
        QVERIFY(machine.load().ok());
        apply({});
    }
    /// Returns the number of refused steps.
    std::size_t apply(std::vector<messaging::Step> batch)
    {
        sessions.apply(messaging::SessionSteps{7, number++, std::move(batch), UnixTime(1h)},
                       {.access = *machine.access(), .lastSeq = {}, .messages = {}, .hasRoom = hasRoom});
        return sessions.report(7, {}).refused.size();
    }
    void pretend(const messaging::SessionCounts& counts)
    {
        messaging::SessionRows(machine.queues().rows()).put(counts);
        sessions.load();
    }
    bool has(const char* client) const { return sessions.rows().head(client).has_value(); }

    dsmsg::testing::MemoryStore store;
    messaging::StateMachine machine{store};
    messaging::SessionState sessions{machine.queues()};
    std::uint64_t number = 0;
    bool hasRoom = false;
};

class TestGivingWay : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aBatchFollowsOneWithoutRoomAndARepeatAnswersTheSame()
    {
        Office office;
        Uplink uplink(7, office.now());
        const auto next = [&] { return uplink.next(office.now())->batch; };
        const auto answer = [&](std::uint64_t number) {
            return uplink
                .answered(number,
                          {office.state().machine().sessions().report(7, Seqs{1}), 6s, 1h, thisRelease})
                .value_or(std::vector<Uplink::Confirmation>());
        };
        office.commit({}, {next()});
        answer(0);
        uplink.add({1, steps::Connect{"hub"}});
        office.commit({}, {next()});
        answer(1);

        const Draft camera{{}, "1", "s", "camera", "1", {}};
        const Draft lamp{{}, "2", "s", "lamp", "1", {}};
        uplink.add({1, steps::Publish{}}, camera);
        const messaging::SessionSteps first = next();
        messaging::SessionSteps refused = first;
        refused.steps.front().what = steps::Publish{.lacksRoom = true};
        QCOMPARE(messaging::needOf(messaging::Order(refused)).release, Release::V1_2);
        office.commit({}, {refused});
        uplink.add({1, steps::Publish{}}, lamp);
        office.commit({messageOf(Draft(lamp), office.stamp(), {})}, {next()});
        office.restore();
        office.commit({messageOf(Draft(camera), office.stamp(), {})}, {first}); // by a leader that has room

        const auto confirmations = answer(2);
        QCOMPARE(confirmations.size(), 2U);
        QVERIFY(confirmations[0].refusal == StepRefusal::NoRoom && !confirmations[1].refusal);
        QCOMPARE(confirmations[0].message->recipient, "camera");
        QCOMPARE(office.state().machine().applied().lastSeq, Seq(1));
    }

    void theOfflineSessionThatExpiresFirstGivesWay()
    {
        Fleet fleet;
        const messaging::Will will{{{}, "w", "s", "gone", "1", {}, {}, {}}, false, 1min};
        fleet.apply({{1, steps::Connect{"later", {}, false, 2h, will}}, {1, steps::Disconnect{}}});
        fleet.apply({{2, steps::Connect{"sooner", {}, false, 1h}}, {2, steps::Disconnect{}}});
        fleet.pretend({.sessions = messaging::sessionsMax});
        QCOMPARE(fleet.apply({{3, steps::Connect{"a"}}}), 1U);
        fleet.hasRoom = true;
        QCOMPARE(fleet.apply({{4, steps::Connect{"a"}}}), 0U);
        QVERIFY(fleet.has("later") && !fleet.has("sooner"));
        QCOMPARE(fleet.apply({{5, steps::Connect{"b"}}, {6, steps::Connect{"c"}}}), 1U);
        QVERIFY(fleet.has("a") && fleet.has("b"));
        QCOMPARE(fleet.sessions.outlook().displaced.count, 2U);
    }

    void onlyASessionWithFiltersGivesWayToAFilter()
    {
        Fleet fleet;
        fleet.hasRoom = true;
        const messaging::Subscription all{"#"};
        fleet.apply({{1, steps::Connect{"sensor", {}, false, 1h}}, {1, steps::Disconnect{}}});
        fleet.apply({{2, steps::Connect{"panel", {}, false, 2h}}, {2, all}, {2, steps::Disconnect{}}});
        fleet.pretend({.sessions = 2, .filters = messaging::storedFiltersMax});
        QCOMPARE(fleet.apply({{3, steps::Connect{"new", {}, false, 1h}}, {3, all}}), 0U);
        QVERIFY(fleet.has("sensor") && !fleet.has("panel"));
    }

    void aSessionThatMayBeOwedMessagesDoesNotGiveWay()
    {
        Fleet fleet;
        fleet.hasRoom = true;
        fleet.apply({{1, steps::Connect{"lock", {}, false, 1h}},
                     {1, messaging::Subscription{"door", 1}},
                     {1, steps::Disconnect{}}});
        fleet.pretend({.sessions = messaging::sessionsMax, .filters = 1});
        QCOMPARE(fleet.apply({{2, steps::Connect{"new"}}}), 1U);
        QVERIFY(fleet.has("lock"));
    }

    void namesThatAreUsedOnceDoNotHideALoss()
    {
        Fleet fleet;
        QueueRows& rows = fleet.machine.queues().localRows();
        std::vector<messaging::RemovedMessage> removed{{Seq(1), "lamp", 0, {}, true}};
        for (std::uint64_t seq = 2; seq <= messaging::removedTopicsMax + 10; ++seq)
            removed.push_back({Seq(seq), "reply/" + std::to_string(seq), 0, {}, true});
        messaging::noteRemovedTopics(rows, removed);
        const auto lostAfter = [&](Seq after) {
            const messaging::UnreadTopics unread{*messaging::TopicFilter::parse("lamp/#"), after};
            return messaging::findRemovedTopics(rows, {&unread, 1}, {}).size();
        };
        QCOMPARE(lostAfter(Seq()), 1U);
        QCOMPARE(lostAfter(Seq(1)), 0U);
    }

    void onlyAnUnusedQueueGivesWay()
    {
        Office office;
        office.send("done");
        office.done("done", office.take("done"));
        office.take("empty");
        office.take("open");
        office.send("open");
        office.set("set", {.attempts = 2});
        while (office.ledger().all().size() < UnusedQueues::crowdedFrom) {
            std::vector<messaging::Order> orders;
            for (std::size_t n = office.ledger().all().size(); orders.size() < 1000; ++n)
                orders.emplace_back(messaging::SetQueue{"z" + std::to_string(n), QueueRule()});
            office.commit({}, orders);
        }
        office.wait(1min);
        QVERIFY(office.ledger().find("empty") != nullptr);

        office.take("awaited");
        office.commit({}, {messaging::Room{1'000'000'000}});
        office.wait(900ms);
        QVERIFY(office.ledger().find("empty") == nullptr);
        for (const char* name : {"awaited", "done", "open", "set"})
            QVERIFY2(office.ledger().find(name) != nullptr, name);
    }
};

} // namespace dsmsg::replica::testing::givingWay

DSMSG_SUITE(dsmsg::replica::testing::givingWay::TestGivingWay)
#include "tst_giving_way.moc"

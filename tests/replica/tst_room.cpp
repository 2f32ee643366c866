// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the room counts, what it removes and spares, and whom it refuses.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica::testing::room {

using messaging::Holder;
using messaging::Message;

constexpr std::uint64_t roomBytes = 1'000'000;

/// A leader with a room in which each message takes about one percent.
struct Cluster : Office
{
    Cluster() { commit({}, {messaging::Room{roomBytes}}); }

    void sendNeeded(const std::string& recipient, int count, std::size_t bytes = 9900)
    {
        sendMany(recipient, count, [&](Message& message, int) { message.payload.assign(bytes, '1'); });
    }
    void sendHistory(const std::string& recipient, int count)
    {
        sendMany(recipient, count, [](Message& message, int) {
            message.payload.assign(9890, '1');
            message.idSpace = messaging::mqttIdSpace; // without a subscription it is owed to nobody
        });
    }
    /// Carries out all that the leader finds.
    void trim()
    {
        for (int searches = 0; searches < 1000; ++searches) {
            const State::Removals removals = state().removals(stamp()).value();
            gate = removals.room ? removals.room->gate : gate;
            std::vector<messaging::Order> orders = messaging::removalsOf(removals.found.ranges);
            orders.emplace_back(messaging::Forgetting{removals.found.forgotten});
            commit({}, orders);
            if (!removals.found.more)
                return;
        }
        QFAIL("the search does not end");
    }
    void finishWithResults(const std::string& queue, std::uint32_t jobs)
    {
        for (const LeasedMessage& job : take(queue, jobs)) {
            SettleJobs request{queue, {{job.lease, SettleAction::Done, {}, {}}}, {}, {}};
            request.results.front().result.assign(9900, '1');
            QVERIFY(ask<SettledJobs>(request));
        }
    }
    const messaging::RoomAccounts& accounts() { return state().machine().accounts(); }
    std::uint64_t kept(const std::string& name)
    {
        for (const messaging::Account* account : accounts().largest()) {
            if (account->name == name)
                return account->messages;
        }
        return 0;
    }
    bool refuses(const std::string& recipient) const { return gate && !gate->refusal(recipient).empty(); }
    messaging::RoomReport report(std::uint64_t previewed = 0)
    {
        return state().showRoom(messaging::Room{previewed}, stamp()).value();
    }

    std::shared_ptr<const messaging::RoomGate> gate;
};

class TestRoom : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theLargestAccountLosesItsOldestHistory()
    {
        Cluster cluster;
        cluster.sendHistory("lamp", 5);
        cluster.sendHistory("camera", 84);
        cluster.trim();
        QCOMPARE(cluster.kept("camera"), 84U);
        cluster.sendHistory("camera", 20);
        cluster.trim();
        QCOMPARE(cluster.kept("lamp"), 5U);
        QCOMPARE(cluster.kept("camera"), 79U);
        QCOMPARE(cluster.store().nextKept(Seq(6)).value(), Seq(31));
        QVERIFY(!cluster.gate);
    }

    void aLostRemovalIsFoundAgain()
    {
        Cluster cluster;
        cluster.sendHistory("camera", 100);
        const auto lost = cluster.state().removals(cluster.stamp()).value().found.ranges;
        QVERIFY(!lost.empty());
        QCOMPARE(cluster.state().removals(cluster.stamp()).value().found.ranges, lost);
    }

    void twoHeavyTopicsPartFromTheirLevel()
    {
        Cluster cluster;
        for (int round = 0; round < 40; ++round) {
            cluster.sendHistory("home/door", 1);
            cluster.sendHistory("home/yard", 1);
            cluster.send("home/lamp");
        }
        QVERIFY(cluster.kept("home/door") > 0 && cluster.kept("home/yard") > 0);
        QCOMPARE(cluster.kept("home/lamp"), 0U);
    }

    void aBranchOfManyTopicsIsRefusedAlone()
    {
        Cluster cluster;
        for (int picture = 0; picture < 200; ++picture)
            cluster.sendNeeded("home/yard/cam/" + std::to_string(picture), 1);
        cluster.commit({}, {messaging::Room{2 * roomBytes}});
        cluster.trim();
        QVERIFY(cluster.kept("home/yard/cam/#") > 100);
        QVERIFY(cluster.refuses("home/yard/cam/new"));
        QVERIFY(!cluster.refuses("home/lamp/set") && !cluster.refuses("home/yard/gate"));
    }

    void onlyTheQueueWithoutWorkersIsRefusedAndItDrains()
    {
        Cluster cluster;
        cluster.set("team/hog");
        cluster.set("busy");
        cluster.sendHistory("camera", 50);
        cluster.sendNeeded("busy", 15);
        cluster.sendNeeded("team/hog", 80);
        cluster.trim();
        QCOMPARE(cluster.kept("team/hog"), 80U);
        QCOMPARE(cluster.kept("busy"), 15U);
        QCOMPARE(cluster.kept("camera"), 9U); // a tenth of the room
        QVERIFY(cluster.refuses("team/hog"));
        for (const char* other : {"busy", "camera", "team/other", "new"})
            QVERIFY(!cluster.refuses(other));
        QVERIFY(cluster.report().mainHolder == (Holder{Holder::Kind::Queue, "team/hog"}));

        cluster.done("team/hog", cluster.take("team/hog", 10));
        cluster.trim();
        QCOMPARE(cluster.kept("team/hog"), 70U);
        QVERIFY(!cluster.gate);
    }

    void aBusyAccountKeepsItsHistoryBesideABacklog()
    {
        Cluster cluster;
        cluster.sendNeeded("hog", 95);
        cluster.sendNeeded("home/state", 1);
        for (int second = 0; second < 40; ++second) {
            cluster.sendMany("home/lamp", second == 0 ? 12 : 1, [](Message& message, int) {
                message.payload.assign(9900, '1');
                message.idSpace = messaging::mqttIdSpace;
                message.originalTs += 2s; // so that it waits in the ordering window
            });
            cluster.trim();
            cluster.pass(1s);
        }
        QVERIFY(cluster.kept("home/#") + cluster.kept("home/lamp") >= 9);
        QVERIFY(!cluster.refuses("home/lamp"));
    }

    void aSecondHogIsRefusedButNoSmallAccount()
    {
        Cluster cluster;
        cluster.sendNeeded("first", 300);
        cluster.sendNeeded("second", 10);
        cluster.send("small");
        cluster.trim();
        QVERIFY(cluster.refuses("first") && !cluster.refuses("second"));
        cluster.sendNeeded("second", 15);
        cluster.trim();
        QVERIFY(cluster.refuses("second") && !cluster.refuses("small"));
    }

    void aCrowdOfNamesIsRefusedUntilARuleRemovesIt()
    {
        Cluster cluster;
        cluster.send("small");
        cluster.set("empty");
        for (int name = 0; name < 300; ++name)
            cluster.sendNeeded("reply." + std::to_string(name), 1, 4000);
        cluster.trim();
        QVERIFY(cluster.refuses("reply.new") && !cluster.refuses("empty") && !cluster.refuses("small"));
        cluster.pass(365 * 24h);
        cluster.trim();
        QCOMPARE(cluster.accounts().messages(), 301U);
        cluster.commit(
            {}, {messaging::RetentionRule{.recipient = "reply.*", .limits = {.age = 1h}, .isPrefix = true}});
        cluster.trim();
        QVERIFY(!cluster.gate && cluster.accounts().bytes() < roomBytes * 9 / 10);
    }

    void aSmallQueueBesideACrowdOfNamesIsNeitherRefusedNorBlamed()
    {
        Cluster cluster;
        cluster.set("mail");
        cluster.sendNeeded("mail", 2, 4000);
        for (int name = 0; name < 300; ++name)
            cluster.sendNeeded("reply." + std::to_string(name), 1, 4000);
        cluster.trim();
        cluster.trim(); // the first search takes all for the ordering window
        QVERIFY(cluster.refuses("reply.107") && cluster.refuses("reply.new") && !cluster.refuses("mail"));
        QVERIFY(cluster.report().mainHolder == Holder{Holder::Kind::Unclaimed});
        cluster.sendNeeded("mail", 2, 4000);
        cluster.trim();
        QVERIFY(cluster.refuses("mail"));
    }

    void noLimitLetsTheRoomRemoveAMessageEarly()
    {
        Cluster cluster;
        cluster.commit({}, {messaging::RetentionRule{"orders", {.age = 24h, .messages = 1000}}});
        cluster.sendMany("orders", 100, [](Message& message, int) {
            message.payload.assign(9900, '1');
            message.ttl = 1h;
        });
        cluster.trim();
        QVERIFY(cluster.refuses("orders") && cluster.kept("orders") == 100);
        QVERIFY(cluster.report().mainHolder == (Holder{Holder::Kind::Ttl, "orders"}));
    }

    void aNameWaitsForItsOwnConsumerAndATopicForAny()
    {
        const auto staysFor = [](const std::string& recipient, const std::string& queue, bool isEndpoint) {
            Cluster cluster;
            messaging::QueueRule rule{.filter = messaging::TopicFilter::parse(recipient).value()};
            rule.endpoint = isEndpoint ? messaging::Endpoint{"https://shop.example"}.encoded() : "";
            cluster.commit({}, {messaging::SetQueue{queue, rule}});
            cluster.sendNeeded(recipient, 100);
            cluster.commit({}, {messaging::JobChange{queue, Seq(100), true, {}, {}, {}}});
            cluster.trim();
            return cluster.accounts().messages() == 100;
        };
        QVERIFY(staysFor("orders", "statistics", false));
        QVERIFY(!staysFor("orders/paid", "statistics", false));
        QVERIFY(!staysFor("orders", "orders", false));
        QVERIFY(!staysFor("orders", "$endpoint/shop", true));
    }

    void theRowsOfFilteredQueuesAreChargedToTheirTopic()
    {
        Cluster cluster;
        for (int queue = 0; queue < 50; ++queue)
            cluster.set("q" + std::to_string(queue),
                        {.filter = messaging::TopicFilter::parse("+/paid").value()});
        cluster.sendNeeded("mail", 5);
        cluster.sendMany("orders/paid", 200);
        cluster.trim();
        QVERIFY(cluster.accounts().bytes() < roomBytes / 10);
        QVERIFY(cluster.refuses("orders/paid") && !cluster.refuses("mail") && !cluster.refuses("bills/paid"));
        const std::uint64_t used = cluster.report().used;
        cluster.restart();
        while (cluster.state().upkeep().value()) {
        }
        QVERIFY(cluster.report().used > used * 9 / 10 && cluster.report().used < used * 11 / 10);
    }

    void workersAreRefusedOnlyFarBeyondTheRoom()
    {
        Cluster cluster;
        cluster.sendNeeded("next", 140);
        cluster.trim();
        QVERIFY(cluster.refuses("next") && !cluster.gate->isOverrun);
        cluster.sendNeeded("next", 12);
        cluster.trim();
        QVERIFY(cluster.gate->isOverrun);
    }

    void aCursorHoldsWhatItHasNotPassed()
    {
        Cluster cluster;
        cluster.sendHistory("bob", 120);
        cluster.commit({}, {messaging::MoveCursor{"bob", Seq(7)}});
        cluster.trim();
        QCOMPARE(cluster.kept("bob"), 113U);
        QVERIFY(cluster.report().largest.at(0).oldestHolder == (Holder{Holder::Kind::Inbox, "bob"}));
    }

    void aBridgeHoldsOnlyWhatItSelects()
    {
        using messaging::Bridge;
        const auto isHeldBy = [](Bridge bridge) {
            Cluster cluster;
            cluster.sendHistory("camera", 120);
            bridge.needed = true;
            cluster.commit({}, {messaging::SetBridge{"out", bridge}});
            cluster.trim();
            return cluster.kept("camera") == 120;
        };
        const auto filter = messaging::TopicFilter::parse("orders/#").value();
        QVERIFY(
            isHeldBy({.engine = "nats", .through = {}, .trouble = {}, .recipient = "camera", .sender = "s"}));
        QVERIFY(!isHeldBy({.engine = "nats", .through = {}, .trouble = {}, .recipient = "orders"}));
        QVERIFY(!isHeldBy({.engine = "nats", .through = {}, .trouble = {}, .filter = filter}));
        QVERIFY(!isHeldBy({.engine = "nats", .through = {}, .trouble = {}, .sender = "shop"}));
    }

    void onlyANeededBridgeHoldsWhatItHasNotPassed()
    {
        for (const bool isNeeded : {false, true}) {
            Cluster cluster;
            cluster.sendHistory("camera", 120);
            const messaging::Bridge bridge{
                .engine = "nats", .needed = isNeeded, .through = Seq(7), .trouble = {}};
            cluster.commit({}, {messaging::SetBridge{"out", bridge}});
            cluster.trim();
            QCOMPARE(cluster.kept("camera") == 113, isNeeded);
            QCOMPARE(cluster.refuses("camera"), isNeeded);
        }
    }

    void anEndpointHoldsItsEventsUntilItIsRemoved()
    {
        for (const bool isPaused : {false, true}) {
            Cluster cluster;
            const messaging::QueueRule rule{.paused = isPaused,
                                            .filter = messaging::TopicFilter::parse("orders").value(),
                                            .endpoint =
                                                messaging::Endpoint{"https://shop.example"}.encoded()};
            cluster.commit({}, {messaging::SetQueue{"$endpoint/shop", rule}});
            cluster.sendNeeded("orders", 100);
            cluster.pass(365 * 24h);
            cluster.trim();
            QVERIFY(cluster.refuses("orders") && cluster.kept("orders") == 100);
            cluster.commit({}, {messaging::SetQueue{"$endpoint/shop", std::nullopt}});
            cluster.restore();
            cluster.trim();
            QVERIFY(!cluster.gate && cluster.kept("orders") < 90);
        }
    }

    void historyIsFoundBehindManyNeededMessages()
    {
        Cluster cluster;
        cluster.sendNeeded("q", 2000, 280);
        std::vector<LeasedMessage> last;
        for (int takes = 0; takes < 4; ++takes)
            last = cluster.take("q", 500);
        cluster.trim();
        QVERIFY(cluster.refuses("q"));
        cluster.done("q", last);
        for (int seconds = 0; seconds < 5; ++seconds)
            cluster.trim();
        QVERIFY(!cluster.refuses("q"));
        QCOMPARE(cluster.store().applied().kept.first, Seq(1));
    }

    void resultsCountAndStayForTenMinutes()
    {
        for (const bool hasFilter : {false, true}) {
            Cluster cluster;
            const std::string queue = hasFilter ? "audit" : "q/1";
            cluster.set(queue,
                        {.filter = hasFilter ? std::optional(messaging::TopicFilter::all()) : std::nullopt});
            cluster.sendMany("q/1", 100);
            cluster.finishWithResults(queue, 100);
            cluster.pass(messaging::resultTime - 1s);
            cluster.trim();
            QVERIFY(cluster.refuses("q/1") && cluster.accounts().messages() == 100);
            cluster.pass(1s);
            cluster.trim();
            QVERIFY(!cluster.gate && cluster.accounts().messages() < 90);
        }
    }

    void countsOutliveARestartAndAreRebuiltAfterASnapshot()
    {
        Cluster cluster;
        for (int name = 0; name < 120; ++name)
            cluster.sendHistory("a" + std::to_string(name % 7) + "/b", 1);
        cluster.sendMany("q", 5);
        cluster.finishWithResults("q", 5);
        cluster.trim();
        const std::uint64_t bytes = cluster.accounts().bytes();
        cluster.restart();
        QVERIFY(cluster.accounts().isCounted());
        QCOMPARE(cluster.accounts().bytes(), bytes);
        cluster.restore();
        QVERIFY(!cluster.accounts().isCounted());
        while (cluster.state().upkeep().value()) {
        }
        QCOMPARE(cluster.accounts().bytes(), bytes);
        QCOMPARE(cluster.accounts().messages(), cluster.store().applied().kept.messages);
    }

    void aQueueGetsAnAccountBeyondTheLimitOfNames()
    {
        Cluster cluster;
        for (std::size_t first = 0; first <= messaging::RoomAccounts::namesMax; first += 2000)
            cluster.sendMany("", 2000, [](Message& message, int) { message.recipient = message.msgId; });
        cluster.set("q");
        cluster.send("q");
        cluster.restart();
        QCOMPARE(cluster.kept("#"), 2000U);
        QCOMPARE(cluster.kept("q"), 1U);
    }

    void idsAreForgottenAfterADayAndNeverGiveWay()
    {
        Cluster cluster;
        for (int batch = 0; batch < 6; ++batch)
            cluster.sendMany("log", 2000, [](Message& message, int) { message.ttl = 1s; });
        cluster.pass(1s);
        cluster.trim();
        cluster.pass(23h);
        cluster.trim();
        QVERIFY(cluster.refuses("anybody"));
        cluster.pass(2h);
        cluster.trim();
        cluster.trim();
        QVERIFY(!cluster.gate && cluster.report().ids == 0);
    }

    void theIdsOfAHooksRecipientStayForAWeek()
    {
        Cluster cluster;
        messaging::Token token{"hook:a", "h", "", {{messaging::Act::Send, "pushes"}}, {}, {}, "hook:a"};
        token.hook = messaging::Hook{"github", "secret"};
        cluster.commit({}, {messaging::SetToken{token.name, token}});
        for (const char* recipient : {"pushes", "log"})
            cluster.sendMany(recipient, 1, [](Message& message, int) { message.ttl = 1s; });
        const auto idsAfter = [&](Duration time) {
            cluster.pass(time);
            cluster.trim();
            cluster.trim();
            return cluster.report().ids / messaging::bytesPerRemovedId;
        };
        QCOMPARE(idsAfter(1s), 2U);
        QCOMPARE(idsAfter(6 * 24h), 1U);
        QCOMPARE(idsAfter(2 * 24h), 0U);
    }

    void aPreviewTellsWhatASmallerRoomWouldDo()
    {
        Cluster cluster;
        cluster.sendHistory("camera", 50);
        cluster.sendNeeded("q", 30);
        const messaging::RoomReport half = cluster.report(roomBytes / 2);
        QCOMPARE(half.largest.at(0).removes / 10'000, 37U);
        QVERIFY(half.largest.at(1).removes == 0 && half.refusedAccounts == 0);
        QVERIFY(cluster.report(roomBytes / 4).largest.at(1).isRefused);
    }
};

} // namespace dsmsg::replica::testing::room

DSMSG_SUITE(dsmsg::replica::testing::room::TestRoom)
#include "tst_room.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ledger of owners: its formats, its counts, the things of earlier releases, and whose messages are
// whose.
#include <QTest>

#include "core/base/Random.h"
#include "core/messaging/owners/OwnerNames.h"
#include "tests/messaging/OrderSubject.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestOwners : public QObject
{
    Q_OBJECT

    static Token tokenOf(const std::string& name, const QString& rights)
    {
        Token token{name, "hash of " + name, "key", {}, {}, {}};
        for (const QString& right : rights.split(u','))
            token.grants.push_back(readGrant(right.toStdString()).value());
        return token;
    }

    static void issue(testing::Subject& node, const std::string& name)
    {
        node.order(SetToken{
            name, tokenOf(name, name == "root" ? QStringLiteral("administer") : QStringLiteral("consume"))});
    }

    static SetQueue endpointOf(const std::string& owner)
    {
        QueueRule rule = usualEndpointRule(queueOfEndpoint(owner));
        rule.endpoint = Endpoint{.url = "http://example.com", .owner = owner}.encoded();
        return {queueOfEndpoint(owner), rule};
    }

    static void connect(testing::Subject& node, std::uint64_t run, const std::string& token)
    {
        node.order(SessionSteps{run, 0});
        const steps::Connect step{token + "-1", {token}, false, std::chrono::hours(1)};
        node.order(SessionSteps{run, 1, {{1, step}, {1, Subscription{"a/#"}}}});
    }

    /// Compares the counts of each owner with its listed things.
    static bool isConsistent(const queues::OwnerLedger& ledger, std::uint64_t lastNumber)
    {
        for (std::uint64_t number = 1; number <= lastNumber; ++number) {
            std::array<std::uint64_t, possessionCount> listed{};
            for (auto thing = ledger.thingAfter(number, {Possession::Session, {}}); thing;
                 thing = ledger.thingAfter(number, *thing))
                listed[static_cast<std::size_t>(thing->kind)] +=
                    ledger.ownerOf(*thing).number == number ? 1U : 1000U;
            if (listed != ledger.owner(number).owns)
                return false;
        }
        return true;
    }

private Q_SLOTS:
    void storedCommandsStayReadable()
    {
        const std::vector<Order> orders{
            Claim{Thing::schedule("q", "s"), "t"}, Departure{"t", 0, "u"},
            OwnerUpkeep{7, Owner::Work::Things, {{Possession::Cursor, "c"}}, true},
            MoveCursor{"c", Seq(3), "t"}};
        const std::string stored = QByteArray::fromHex("86130100"
                                                       "80"
                                                       "84"
                                                       "830f82014371ff734174"
                                                       "84104174004175"
                                                       "8211840701818204"
                                                       "4163f5"
                                                       "831241748301616303"
                                                       "00")
                                       .toStdString();
        QVERIFY(readBatch(stored).value().orders == orders);
        QCOMPARE(encodeBatch({}, {}, orders, formatsOf(Release::V1_2).command), stored);
        for (const Order& order : orders)
            QVERIFY(!checkCommand(encodeBatch({}, {}, {&order, 1}, formatsOf(Release::V1_1).command)));
    }

    void aStoredOwnerStaysReadable()
    {
        const std::string stored = QByteArray::fromHex("8b074174"
                                                       "89010000020000000300"
                                                       "00"
                                                       "05"
                                                       "02"
                                                       "40"
                                                       "f5"
                                                       "14"
                                                       "8203"
                                                       "42612a"
                                                       "09")
                                       .toStdString();
        CborReader reader(stored);
        const Owner owner = readOwner(reader);
        QVERIFY(reader.finished() && owner.name == "t" && owner.count(Possession::Queue) == 2);
        QVERIFY(owner.isPurged && owner.rate == 20 && owner.through == Seq(9));
        QVERIFY((owner.names == std::vector<Grant>{{Act::Read, "a*"}}));
    }

    void endpointsAndSessionsOfTheLastReleaseGetTheirOwners()
    {
        testing::Subject node;
        node.version = formatsOf(Release::V1_1).command;
        for (const char* name : {"root", "stays", "left"})
            issue(node, name);
        for (const auto& [run, name] : {std::pair(1U, "stays"), std::pair(2U, "left")}) {
            node.order(endpointOf(name));
            connect(node, run, name);
        }
        node.order(SetQueue{"plain", QueueRule()});
        node.order(SetToken{"left", std::nullopt});
        const queues::OwnerLedger& ledger = node.machine.queues().owners();
        QVERIFY(!ledger.wasUsed());

        node.version = formatsOf(Release::V1_2).command;
        issue(node, "left");
        const Owner stays = ledger.ownerNamed("stays");
        for (const Possession kind : {Possession::Endpoint, Possession::Session, Possession::Subscription})
            QCOMPARE(stays.count(kind), 1U);
        QVERIFY(ledger.isOrphan(Thing::queue("$endpoint/left")) &&
                ledger.isOrphan({Possession::Session, "left-1"}));
        QVERIFY(ledger.ownerNamed("left").ownsNothing() && ledger.keeperOf(Thing::queue("plain")).empty());
        node.order(Claim{Thing::queue("plain"), "left"});
        QCOMPARE(ledger.keeperOf(Thing::queue("plain")), std::string("left"));
    }

    void aTokenThatARestoreLeavesOutHasLeft()
    {
        testing::Subject node;
        issue(node, "root");
        issue(node, "leaked");
        node.order(endpointOf("leaked"));
        QVERIFY(node.store.begin() && node.store.setToken({"leaked", std::nullopt}) &&
                node.store.commit(node.store.applied()));
        QVERIFY(node.machine.load());
        issue(node, "leaked");
        QVERIFY(node.machine.queues().owners().isOrphan(Thing::queue("$endpoint/leaked")));
    }

    void whatIsAppliedBehindAPurgeIsPurgedToo()
    {
        testing::Subject node;
        issue(node, "root");
        issue(node, "late");
        node.order(Departure{"late"});
        node.order(MoveCursor{"box", {}, "late"});
        const Owner leaver = node.machine.queues().owners().ownerOf({Possession::Cursor, "box"});
        QVERIFY(leaver.isPurged);
        node.order(OwnerUpkeep{leaver.number, Owner::Work::Things, {{Possession::Cursor, "box"}}, true});
        QVERIFY(!node.store.findCursor("box").value() && !node.machine.queues().owners().hasLeavers());
    }

    void theCountsFollowAnyOrderOfEventsAlsoThroughRestarts()
    {
        Random random(1);
        testing::Subject node;
        issue(node, "root");
        const queues::OwnerLedger& ledger = node.machine.queues().owners();
        const auto any = [&](const char* kind) { return kind + std::to_string(random.below(4)); };
        const auto windUp = [&] {
            const Owner leaver = ledger.leaverAfter(0, Owner::Work::Things);
            OwnerUpkeep upkeep{leaver.number, Owner::Work::Things, {}, true};
            for (auto thing = ledger.thingAfter(leaver.number, {Possession::Session, {}}); thing;
                 thing = ledger.thingAfter(leaver.number, *thing))
                upkeep.things.push_back(*thing);
            node.order(upkeep);
        };
        const std::vector<std::function<void()>> events{
            [&] { issue(node, any("t")); },
            [&] { issue(node, any("t")); },
            [&] {
                node.order(SetToken{any("t"), std::nullopt});
            },
            [&] {
                node.order(Departure{any("t"), 0, random.chance(1, 2) ? any("t") : ""});
            },
            [&] {
                node.order(MoveCursor{any("c"), {}, any("t")});
            },
            [&] {
                node.order(MoveCursor{any("c"), {}, any("t")});
            },
            [&] {
                node.order(SetCursor{any("c"), std::nullopt});
            },
            [&] {
                node.order(SetBridge{any("b"), Bridge(), any("t")});
            },
            [&] { QVERIFY(node.machine.commit() && node.machine.load()); },
            windUp};
        constexpr std::uint64_t steps = 1500;
        for (std::uint64_t step = 0; step < steps; ++step) {
            events[random.below(events.size())]();
            QVERIFY2(isConsistent(ledger, step + 1), qPrintable(QString::number(step)));
        }
        for (Owner leaver; (leaver = ledger.leaverAfter(leaver.number)).number != 0;)
            node.order(Departure{{}, leaver.number, {}});
        for (std::uint64_t step = 0; step < steps && ledger.hasLeavers(); ++step)
            windUp();
        QVERIFY(!ledger.hasLeavers());
    }

    void ownNamesAreThoseThatNobodyElseNames_data()
    {
        QTest::addColumn<QString>("own");
        QTest::addColumn<QString>("others");
        QTest::addColumn<QString>("names");
        const auto row = [](const char* own, const char* others, const char* names) {
            QTest::addRow("%s beside %s", own, others)
                << QString::fromLatin1(own) << QString::fromLatin1(others) << QString::fromLatin1(names);
        };
        row("endpoint:a.*,subscribe:a/#", "read,subscribe:#,publish:a/#", "$endpoint/a.*,a/#");
        row("endpoint,subscribe:a/#,read:b", "subscribe:a/x", "b");
        row("subscribe:a/#,read:b,send:c,consume:d", "observe", "");
        row("send,consume,publish:#,subscribe:#,send:all,read:all", "observe", "");
        row("send:a.*,send:b*,consume:a.*,consume:bb", "send:a.x", "bb");
        row("send:a.x,send:ab,consume:a*", "read:a.*,read:a", "ab");
        row("publish:a/b/#,subscribe:a/#,send:c,read:c", "subscribe:a/+/x,publish:c/#", "");
        row("publish:a/%u/#,publish:b/%c,subscribe:a/#,subscribe:b/%c", "publish:a/%u/#", "a/own/#");
        row("publish:a/%u/#,subscribe:a/#", "publish:a/%c/#", "");
        row("consume:reply.*", "send:reply.*", "reply.@own:*");
    }

    void ownNamesAreThoseThatNobodyElseNames()
    {
        QFETCH(QString, own);
        QFETCH(QString, others);
        const Token token = tokenOf("own", own);
        QStringList found;
        for (const Grant& grant :
             namesOfNobodyElse(namesOf(token), Access({token, tokenOf("other", others)}), "own"))
            found.append(QString::fromStdString(grant.names));
        QTEST(found.join(u','), "names");
    }

    void aTokenIsWidenedOnlyIfItLosesNothing()
    {
        const auto includes = [](const char* now, const char* before) {
            return tokenOf("t", QString::fromLatin1(now)).includes(tokenOf("t", QString::fromLatin1(before)));
        };
        QVERIFY(includes("read:a*,send:b", "read:ab") && includes("subscribe:a/#", "subscribe:a/+/c"));
        QVERIFY(includes("administer", "read,deny:a") && includes("read,deny:a/b", "read,deny:a/#"));
        QVERIFY(!includes("read:ab*", "read:a*") && !includes("read:a", "send:a") &&
                !includes("read", "administer"));
        QVERIFY(!includes("read,deny:a", "read") && !includes("subscribe:#", "subscribe:$SYS/#"));
        QVERIFY(!includes("send:a*", "send:all") && !includes("subscribe:a/+", "subscribe:a/%c"));
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestOwners)
#include "tst_owners.moc"

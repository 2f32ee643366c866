// SPDX-License-Identifier: GPL-3.0-or-later
#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/messaging/Allowance.h"
#include "core/messaging/Command.h"
#include "core/state/StateMachine.h"
#include "core/state/snapshots/Snapshot.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

using dsmsg::testing::MemoryStore;

namespace {

Token tokenOf(const std::string& name, const std::vector<std::string>& allow,
              std::optional<UnixTime> ends = {})
{
    Token token{name, "hash of " + name, "key of " + name, {}, UnixTime(Duration(7)), ends};
    for (const std::string& right : allow)
        token.grants.push_back(readGrant(right).value());
    return token;
}

} // namespace

class TestAccess : public QObject
{
    Q_OBJECT

    MemoryStore store_;
    StateMachine machine_{store_};

    bool order(const SetToken& order)
    {
        const std::vector<Order> orders{order};
        const auto entry = std::make_shared<const raft::Entry>(raft::Entry{
            Term(1), store_.applied().index.next(), raft::EntryKind::Command, encodeBatch({}, {}, orders)});
        return machine_.apply({&entry, 1})->front().orders.front().done;
    }
    bool give(const Token& token) { return order({token.name, token}); }
    bool revoke(const std::string& name) { return order({name, std::nullopt}); }

private Q_SLOTS:
    void init()
    {
        store_ = {};
        QVERIFY(machine_.load().ok());
    }

    void aRightCoversANameOrABeginning()
    {
        const Token token = tokenOf("shop", {"send:orders", "read:shop.*", "observe"});
        QVERIFY(token.may(Act::Send, "orders") && !token.may(Act::Send, "orders2"));
        QVERIFY(token.may(Act::Read, "shop.") && token.may(Act::Read, "shop.a") &&
                !token.may(Act::Read, "shop"));
        QVERIFY(token.may(Act::Observe, {}) && !token.may(Act::Consume, "orders") && !token.administers());
        QVERIFY(tokenOf("root", {"administer"}).may(Act::Consume, "orders"));
        QVERIFY(tokenOf("all", {"send"}).may(Act::Send, "anybody"));
    }

    void aPrefixReachesNeitherEverybodyNorTheAnswersOfOthers()
    {
        QVERIFY(!tokenOf("a", {"send:a*"}).may(Act::Send, everybody));
        QVERIFY(!tokenOf("a", {"send"}).may(Act::Send, everybody));
        QVERIFY(tokenOf("a", {"send:all"}).may(Act::Send, everybody));

        const Token asker = tokenOf("shop", {"as:reply.*", "read:reply.*"});
        QVERIFY(asker.mayRead("reply.@shop:1") && asker.mayRead("reply.1") &&
                asker.may(Act::SendAs, "reply.@shop:1"));
        QVERIFY(!asker.mayRead("reply.@bank:1") && !asker.mayRead("reply.@shop:eu:1") &&
                !asker.may(Act::SendAs, "reply.@bank:1"));
        QVERIFY(tokenOf("archive", {"read"}).mayRead("reply.@bank:1"));
        QVERIFY(tokenOf("shop", {"read:reply.@bank:*"}).mayRead("reply.@bank:1"));

        const Token answerer = tokenOf("service", {"consume:prices", "send:reply.*", "send:log"});
        QCOMPARE(answerer.whyNotSend("prices", "reply.@bank:1"), std::string());
        QVERIFY(!answerer.whyNotSend("prices", "log").empty() &&
                !answerer.whyNotSend("stock", "reply.1").empty());
    }

    void aChangeAppliesOnlyToTheTokenThatItWasMadeOf()
    {
        const Token root = tokenOf("root", {"administer"});
        Token rotated = root;
        rotated.secretHash = "new";
        rotated.previous = {root.secretHash, root.ticketKey, UnixTime(Duration(100))};
        QVERIFY(give(root) && order({"root", rotated, root.fingerprint()}));
        QVERIFY(!order({"root", rotated, root.fingerprint()}));
        QVERIFY(!order({"root", tokenOf("root", {"send"}), rotated.fingerprint()})); // no administrator left

        const auto opens = [this](const std::string& hash, int microseconds) {
            return machine_.access()
                ->authenticate({Credential::Kind::Token, hash}, UnixTime(Duration(microseconds)))
                .ok();
        };
        QVERIFY(opens(root.secretHash, 99) && !opens(root.secretHash, 100) && opens("new", 100));
        QCOMPARE(machine_.access()->fingerprint(), Access({rotated}).fingerprint());
        QVERIFY(give(tokenOf("other", {"administer"})) && revoke("root"));
        QVERIFY(!opens(root.secretHash, 0) && !opens("new", 0));
    }

    void aTokenLeavesTheLastTenthToOthers()
    {
        Stock queues{0, 100};
        const auto fill = [&](const Token& token) {
            std::size_t made = 0;
            for (; !beyondAllowance(token, Possession::Queue, queues, made); ++made)
                ++queues.used;
            return made;
        };
        Token limited = tokenOf("a", {"consume:a*"});
        limited.limits.queues = 20;
        QCOMPARE(fill(limited), std::size_t(20));
        QCOMPARE(fill(tokenOf("b", {"consume"})), std::size_t(70));
        QCOMPARE(fill(tokenOf("c", {"consume:c*"})), std::size_t(5));
        QCOMPARE(fill(tokenOf("d", {"consume:d*"})), std::size_t(3));
    }

    /// As the first version with id spaces, limits and rotations wrote it.
    void aStoredCommandOfTeamsStaysReadable()
    {
        const std::string stored =
            QByteArray::fromHex(
                "850d01008154a1086473686f708a6131606041300000002002f48284056473686f708c6473686f70"
                "4168416b07f68201612a6473686f7001020304834170417109184d830861628c60f5f50000000000"
                "600000816573686f702a")
                .toStdString();
        const Batch batch = readBatch(stored).value();
        const Message message = decodeMessage(batch.messages.at(0))->toMessage();
        QCOMPARE(message.idSpace, std::string("shop"));
        const Token shop{"shop",
                         "h",
                         "k",
                         {{Act::Send, "*"}},
                         UnixTime(Duration(7)),
                         {},
                         "shop",
                         {1, 2, 3, 4},
                         PreviousSecret{"p", "q", UnixTime(Duration(9))}};
        QVERIFY(std::get<SetToken>(batch.orders.at(0)) == (SetToken{"shop", shop, 77}));
        QCOMPARE(std::get<SetBridge>(batch.orders.at(1)).bridge.value().holds,
                 std::vector<std::string>{"shop*"});
        QCOMPARE(encodeBatch({&message, 1}, {}, batch.orders, 13), stored);
        // Tombstones keep this hash for ever.
        QCOMPARE(toHex(decodeMessage(batch.messages.at(0))->id()),
                 std::string("c9cfc4ab596b223c516550d8dc6e4938"));
    }

    void rightsAreReadAsTheyAreWritten()
    {
        for (const char* text : {"send:orders", "as:shop*", "read:*", "consume:a:b", "observe", "administer"})
            QCOMPARE(toText(readGrant(text).value()), std::string(text));
        for (const char* wrong : {"", "sned:orders", "send:", "observe:orders", "Send:orders"})
            QVERIFY2(!readGrant(wrong), wrong);
        QVERIFY(readGrant("sned:orders").error().text.find("the rights are observe, send") !=
                std::string::npos);
    }

    void nobodyLocksEverybodyOut()
    {
        QVERIFY(machine_.access()->open());
        QVERIFY(!give(tokenOf("shop", {"send"})));
        QVERIFY(!give(tokenOf("root", {"administer"}, UnixTime(Duration(9)))));
        QVERIFY(give(tokenOf("root", {"administer"})));
        QVERIFY(give(tokenOf("root", {"administer"})));            // a repeat
        QVERIFY(!give(tokenOf("root", {"administer", "send:x"}))); // the name is in use
        QVERIFY(give(tokenOf("shop", {"send"})));
        QVERIFY(!revoke("root"));
        QVERIFY(!revoke("nobody"));
        QVERIFY(give(tokenOf("other", {"administer"})));
        QVERIFY(revoke("root"));
        QVERIFY(!machine_.access()->withHash("hash of root"));
        QCOMPARE(machine_.access()->withHash("hash of shop")->name, std::string("shop"));
        QVERIFY(revoke("shop") && revoke("other")); // open again, as before the first
        QVERIFY(machine_.access()->open());
    }

    void aSnapshotBringsThem()
    {
        QVERIFY(give(tokenOf("root", {"administer"})) &&
                give(tokenOf("shop", {"send"}, UnixTime(Duration(9)))));
        MemoryStore copy;
        const auto chunk = decodeChunk(encodeChunk(store_.readChunk({}, 1000).value())).value();
        QVERIFY(SnapshotBuilder(copy).add(chunk).ok());
        QCOMPARE(copy.tokens().value(), store_.tokens().value());
        StateMachine follower(copy);
        QVERIFY(follower.load().ok());
        QCOMPARE(follower.access()->size(), std::size_t(2));
    }

    /// As the first version with id spaces wrote it.
    void aStoredSnapshotOfTeamsStaysReadable()
    {
        const std::string stored =
            QByteArray::fromHex(
                "83081af123923f58458c00808e0101005002660e1bf5b752f2db25078f506db25f00000000000000"
                "010000808080818c6473686f704168416b07f68201612a6473686f7001020304f680f4000080")
                .toStdString();
        const StateChunk chunk = decodeChunk(stored).value();
        QCOMPARE(chunk.tokens.at(0).idSpace, std::string("shop"));
        QCOMPARE(decodeChunk(encodeChunk(chunk))->tokens, chunk.tokens);
    }

    /// As the first version with tokens wrote it.
    void aStoredSnapshotStaysReadable()
    {
        const std::string stored =
            QByteArray::fromHex(
                "83041aaf59fae058368700808e0101005002660e1bf5b752f2db25078f506db25f0000000000000001"
                "0000808080818664726f6f744168416b07f68205612a")
                .toStdString();
        const StateChunk chunk = decodeChunk(stored).value();
        const Token root{"root", "h", "k", {{Act::Administer, "*"}}, UnixTime(Duration(7)), {}};
        QCOMPARE(chunk.tokens, std::vector{root});
        QCOMPARE(decodeChunk(encodeChunk(chunk))->tokens, chunk.tokens);
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestAccess)
#include "tst_access.moc"

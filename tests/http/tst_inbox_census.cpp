// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lags of all inboxes, compared with a plain count while cursors move and messages are removed.
#include <QTest>
#include <algorithm>
#include <map>
#include <random>

#include "app/sim/memory/MemoryStore.h"
#include "core/front/InboxCensus.h"
#include "core/state/StateMachine.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

class TestInboxCensus : public QObject
{
    Q_OBJECT

    using Selection = front::InboxSelection;

    struct Subject
    {
        testing::MemoryStore store;
        messaging::StateMachine machine{store};
        testing::MemoryReader reader{store};
        front::InboxCensus census{reader};
        front::InboxCensus::Time now;
        std::uint64_t ids = 0;
        int steps = 0; ///< of the last round

        void apply(const std::vector<std::string>& recipients, const std::vector<messaging::Order>& orders)
        {
            std::vector<messaging::Message> messages;
            messages.reserve(recipients.size());
            for (const std::string& recipient : recipients)
                messages.push_back({{}, std::to_string(++ids), "s", recipient, "1", {}, {}, {}});
            const raft::EntryPtr entries[] = {std::make_shared<const raft::Entry>(
                raft::Entry{Term(1), store.applied().index.next(), raft::EntryKind::Command,
                            messaging::encodeBatch(messages, UnixTime(std::chrono::hours(1)), orders)})};
            QVERIFY(machine.apply(entries).ok());
        }
        void send(const std::string& recipient, std::size_t count)
        {
            apply(std::vector<std::string>(count, recipient), {});
        }
        void place(const std::string& recipient, std::uint64_t seq)
        {
            apply({}, {messaging::SetCursor{recipient, Seq(seq)}});
        }
        void remove(Seq first, std::uint32_t count) { apply({}, {messaging::Removal{{{first, count}}}}); }

        /// After a round in which each step takes `tick`.
        front::InboxListing list(const Selection& selection, std::chrono::milliseconds tick = {})
        {
            steps = 0;
            for (const std::uint64_t round = census.nextRound(); !census.hasEnded(round); ++steps) {
                now += tick;
                if (!census.step(now))
                    return {};
            }
            return census.list(selection);
        }
        std::map<std::string, std::uint64_t> plainLags() const
        {
            const auto messages = store.messages(Seq(), ids);
            std::map<std::string, std::uint64_t> lags;
            for (const messaging::InboxCursor& cursor : store.cursors()) {
                const auto waits = [&](const messaging::StoredMessage& stored) {
                    const std::string& to = stored.message.recipient;
                    return stored.seq > cursor.seq && (to == cursor.recipient || to == "all");
                };
                lags[cursor.recipient] = static_cast<std::uint64_t>(std::ranges::count_if(messages, waits));
            }
            return lags;
        }
    };

    static QByteArray shown(const front::InboxListing& listing)
    {
        std::string text;
        for (const front::InboxLag& inbox : listing.inboxes)
            text += inbox.recipient + '=' + std::to_string(inbox.waiting) + ' ';
        return QByteArray::fromStdString(text + (listing.more ? "..." : "")).trimmed();
    }

private Q_SLOTS:
    void theGreatestLagComesFirstWhereverItsCursorIs()
    {
        Subject node;
        QVERIFY(node.list({}).counted);
        node.send("other", 10);
        std::vector<messaging::Order> idle;
        for (int n = 1000; n < 3500; ++n)
            idle.emplace_back(messaging::SetCursor{"idle" + std::to_string(n), Seq(1)});
        node.apply({}, idle);
        node.place("zoe", 10);
        node.send("zoe", 3);
        node.send("all", 1);
        const front::InboxListing listing = node.list({.limit = 3});
        QCOMPARE(shown(listing), QByteArray("zoe=4 idle1000=1 idle1001=1 ..."));
        QVERIFY(listing.counted && listing.count == 2501 && listing.lastSeq == Seq(14));

        QCOMPARE(shown(node.list({.offset = 2499})), QByteArray("idle3498=1 idle3499=1"));
        QCOMPARE(shown(node.list({.order = Selection::Order::Name, .offset = 2499})),
                 QByteArray("idle3499=1 zoe=4"));
        QCOMPARE(shown(node.list({.offset = UINT64_MAX})), QByteArray());
        const front::InboxListing found = node.list({.search = "le200", .offset = 1, .limit = 2});
        QCOMPARE(shown(found), QByteArray("idle2001=1 idle2002=1 ..."));
        QVERIFY(found.matching == 10 && found.count == 2501);
    }

    void aLongCountIsContinuedAndThenKept()
    {
        Subject node;
        node.send("other", 5000);
        node.send("bob", 5000);
        node.place("bob", 1);
        const auto slow = front::InboxCensus::countingMax / 3; // one page of the pass in a round
        const front::InboxListing first = node.list({}, slow);
        QVERIFY(!first.counted && first.inboxes.at(0).waiting > 5000);
        // Steady removals do not keep the bound from getting close.
        for (std::uint64_t seq = 2; seq < 11; ++seq) {
            node.remove(Seq(seq), 1);
            QVERIFY(node.list({}, slow).inboxes.at(0).waiting >= 5000);
        }
        QCOMPARE(shown(node.list({}, slow)), QByteArray("bob=5000"));
        node.list({});
        QVERIFY(node.list({}).counted);
        node.send("bob", 1);
        QCOMPARE(shown(node.list({})), QByteArray("bob=5001"));
        QVERIFY(node.steps < 10);
    }

    void aRoundThatIsRunningDoesNotServeALaterRequest()
    {
        Subject node;
        node.send("bob", 2);
        node.place("bob", 1);
        QVERIFY(node.census.step(node.now).ok());
        node.send("bob", 1);
        QCOMPARE(shown(node.list({})), QByteArray("bob=2"));
    }

    void lagsAreExactOrUpperBounds_data()
    {
        QTest::addColumn<int>("names");
        QTest::newRow("counted one by one") << 8;
        QTest::newRow("counted in a pass") << 150;
    }
    void lagsAreExactOrUpperBounds()
    {
        QFETCH(const int, names);
        Subject node;
        std::mt19937_64 random(static_cast<std::uint64_t>(names));
        const auto nameOf = [](std::uint64_t n) { return n == 0 ? "all" : "n" + std::to_string(n); };
        const auto anyName = [&] { return nameOf(random() % static_cast<std::uint64_t>(names)); };
        node.send("all", 1);
        for (int n = 0; n < names; ++n)
            node.place(nameOf(static_cast<std::uint64_t>(n)), 1);
        int exact = 0;
        for (int turn = 0; turn < 30; ++turn) {
            std::vector<std::string> recipients(80);
            std::ranges::generate(recipients, anyName);
            node.apply(recipients, {});
            for (std::uint64_t moves = random() % 4; moves > 0; --moves)
                node.place(anyName(), 1 + random() % node.ids);
            if (turn % 3 == 0)
                node.remove(node.store.applied().kept.first, 20);
            if (turn > 15 && turn % 4 == 0)
                node.remove(Seq(node.ids - 50), 10);
            const std::chrono::milliseconds tick(random() % 2 == 0 ? 0 : 500);
            const front::InboxListing listing = node.list({.limit = 1000}, tick);
            const auto lags = node.plainLags();
            QCOMPARE(listing.inboxes.size(), lags.size());
            QVERIFY(
                std::ranges::is_sorted(listing.inboxes, std::ranges::greater(), &front::InboxLag::waiting));
            for (const front::InboxLag& inbox : listing.inboxes) {
                const std::uint64_t lag = lags.at(inbox.recipient);
                QVERIFY2(listing.counted ? inbox.waiting == lag : inbox.waiting >= lag,
                         inbox.recipient.c_str());
            }
            exact += listing.counted ? 1 : 0;
        }
        QVERIFY(exact > 5 && exact < 30);
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestInboxCensus)
#include "tst_inbox_census.moc"

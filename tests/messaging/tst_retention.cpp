// SPDX-License-Identifier: GPL-3.0-or-later
//
// What retention removes, and when: by age, count, size and ttl, and never a message that is still needed.
#include <QTest>

#include "core/state/retention/RetentionPreview.h"
#include "tests/messaging/OrderSubject.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::messaging;
using namespace dsmsg::messaging::testing;
using namespace std::chrono_literals;

class TestRetention : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aRuleReplacesTheOneBefore()
    {
        Subject node;
        node.order(RetentionRule{"bob", {{}, 5, 0}});
        node.order(RetentionRule{std::nullopt, {1h, 0, 0}});
        node.order(RetentionRule{"bob", {{}, 6, 0}});
        const std::vector<RetentionRule> both{{std::nullopt, {1h, 0, 0}}, {"bob", {{}, 6, 0}}};
        QCOMPARE(*node.store.rules(), both);
        node.order(RetentionRule{"bob", {}});
        QCOMPARE(node.store.rules()->size(), std::size_t(1));
    }

    void retentionRemovesTheOldest_data()
    {
        QTest::addColumn<RetentionRule>("rule");
        QTest::addColumn<Seqs>("gone");
        const std::uint64_t bytes = contentBytes(messageOf("1"));
        QTest::newRow("count") << RetentionRule{std::nullopt, {{}, 4, 0}} << Seqs{1, 2};
        QTest::newRow("bytes") << RetentionRule{std::nullopt, {{}, 0, 3 * bytes}} << Seqs{1, 2, 3};
        QTest::newRow("age") << RetentionRule{std::nullopt, {10s, 0, 0}} << Seqs{1, 2, 3};
        QTest::newRow("whichever is passed") << RetentionRule{std::nullopt, {10s, 2, 0}} << Seqs{1, 2, 3, 4};
        QTest::newRow("one recipient's") << RetentionRule{"eve", {{}, 1, 0}} << Seqs{2, 4};
        QTest::newRow("one recipient's age") << RetentionRule{"eve", {10s, 0, 0}} << Seqs{2};
        QTest::newRow("nobody's") << RetentionRule{"mallory", {1s, 1, 1}} << Seqs{};
    }
    /// Six messages, one a second, those with even seqs to Eve; looked at 12.5 seconds after the first.
    void retentionRemovesTheOldest()
    {
        QFETCH(const RetentionRule, rule);
        QFETCH(const Seqs, gone);
        Subject node;
        for (int n = 1; n <= 6; ++n)
            node.apply({messageOf(std::to_string(n), n % 2 == 0 ? "eve" : "bob", (n - 1) * 1s)});
        node.order(rule);
        QCOMPARE(node.clean(start + 12500ms), gone);
        QCOMPARE(node.clean(start + 12500ms), Seqs{});
    }

    void aTtlEndsByItself()
    {
        Subject node;
        Message brief = messageOf("2");
        brief.ttl = 5s;
        node.apply({messageOf("1"), brief, messageOf("3")});
        QCOMPARE(node.clean(start + 4999ms), Seqs{});
        QCOMPARE(node.clean(start + 5s), Seqs{2});
        QCOMPARE(node.store.applied().kept.first, Seq(1));
        QCOMPARE(node.shown(), (Seqs{1, 3}));
    }

    void whatWaitsForItsDeliveryStays()
    {
        Subject node;
        Message brief = messageOf("1");
        brief.ttl = 1s;
        node.apply({brief}, {}, start - 1s);
        node.order(RetentionRule{std::nullopt, {1s, 0, 0}});
        // order() moves the watermark past the message, so that it waits only before.
        QCOMPARE(node.clean(start + 1h), Seqs{1});
        Subject waiting;
        waiting.apply({brief}, {}, start - 1s);
        QVERIFY(waiting.find(start + 1h)->ranges.empty());
    }

    void aCountThatOthersReduceIsNotReducedTwice()
    {
        Subject node;
        std::vector<Message> messages;
        for (int n = 1; n <= 10; ++n)
            messages.push_back(messageOf(std::to_string(n)));
        messages[9].ttl = 1s;
        node.apply(messages);
        node.order(RetentionRule{"bob", {{}, 9, 0}});
        QCOMPARE(node.clean(start + 2s), Seqs{10});
        node.apply({messageOf("11")});
        QCOMPARE(node.clean(start + 2s), Seqs{1});
    }

    void aPreviewTellsWhatIsRemoved_data()
    {
        QTest::addColumn<QString>("recipient");
        QTest::addColumn<int>("ageMinutes");
        QTest::addColumn<quint64>("messages");
        QTest::addColumn<quint64>("bytes");
        QTest::newRow("by age") << QString() << 100 << quint64(0) << quint64(0);
        QTest::newRow("by number") << QString() << 0 << quint64(2500) << quint64(0);
        QTest::newRow("by bytes") << QString() << 0 << quint64(0) << quint64(9000);
        QTest::newRow("of one, by age") << QStringLiteral("eve") << 100 << quint64(0) << quint64(0);
        QTest::newRow("of one, by number") << QStringLiteral("eve") << 0 << quint64(7) << quint64(0);
        QTest::newRow("nothing") << QStringLiteral("eve") << 0 << quint64(4000) << quint64(0);
    }
    void aPreviewTellsWhatIsRemoved()
    {
        QFETCH(QString, recipient);
        QFETCH(int, ageMinutes);
        QFETCH(quint64, messages);
        QFETCH(quint64, bytes);
        Subject node;
        for (int minute = 0; minute < 200; ++minute) {
            std::vector<Message> batch;
            for (int n = 0; n < 15; ++n)
                batch.push_back(
                    messageOf(std::to_string(minute * 15 + n), n % 5 == 0 ? "eve" : "bob", minute * 1min));
            node.apply(batch, {}, start + 24h);
        }
        RetentionRule rule{std::nullopt, {ageMinutes * 1min, messages, bytes}};
        if (!recipient.isEmpty())
            rule.recipient = recipient.toStdString();
        const UnixTime now = start + 200min;
        RetentionPreview preview(node.reader, rule, now, node.store.applied().kept);
        Holders holders(node.machine, node.reader, now);
        for (Result<bool> more = true; *more;) {
            more = preview.step(holders);
            QVERIFY(more.ok());
        }
        const RetentionEffect& effect = preview.effect();
        QVERIFY(effect.complete);
        const KeptMessages before = node.store.applied().kept;
        node.order(rule);
        const std::vector<std::uint64_t> gone = node.clean(now);
        QCOMPARE(effect.messages, std::uint64_t(gone.size()));
        QCOMPARE(effect.bytes, before.bytes - node.store.applied().kept.bytes);
        std::uint64_t named = 0;
        for (const auto& [name, count] : effect.recipients)
            named += count;
        QCOMPARE(named, effect.messages);
        QCOMPARE(effect.oldest.has_value(), !gone.empty());
        if (!gone.empty())
            QVERIFY(effect.oldest == start &&
                    effect.newest == start + static_cast<int>((gone.back() - 1) / 15) * 1min);
    }

    /// However many rules there are, and whatever the first of them have to do.
    void everyRuleHasItsTurn()
    {
        Subject node;
        constexpr int recipients = 100;
        for (int n = 0; n < 3; ++n) {
            std::vector<Message> messages;
            for (int r = 0; r < recipients; ++r)
                messages.push_back(messageOf(std::to_string(n * recipients + r), "r" + std::to_string(r)));
            node.apply(messages);
        }
        for (int r = 0; r < recipients; ++r)
            node.order(RetentionRule{"r" + std::to_string(r), {1h, 1, 0}});
        QCOMPARE(node.clean(start).size(), std::size_t(2 * recipients));
        QVERIFY(node.find(start)->ranges.empty());
    }

    void moreThanOneEntryMayRemove()
    {
        Subject node;
        for (int batch = 0; batch < 10; ++batch) {
            std::vector<Message> messages;
            for (int n = 0; n < 1000; ++n)
                messages.push_back(messageOf(std::to_string(batch) + "/" + std::to_string(n)));
            node.apply(messages);
        }
        node.order(RetentionRule{std::nullopt, {{}, 10, 0}});
        QCOMPARE(node.clean(start).size(), std::size_t(9990));
        QCOMPARE(node.store.applied().kept.first, Seq(9991));
    }

    /// One removal touches a bounded number of rows, or apply would stand still.
    void scatteredMessagesGoALittleAtATime()
    {
        Subject node;
        for (int batch = 0; batch < 600; ++batch) {
            std::vector<Message> messages;
            for (int n = 0; n < 256; ++n)
                messages.push_back(messageOf(std::to_string(batch) + "/" + std::to_string(n)));
            messages[0].ttl = 1s;
            node.apply(messages);
        }
        const auto found = node.find(start + 1h);
        QVERIFY(found->more);
        QCOMPARE(found->ranges.size(), std::size_t(512));
        QCOMPARE(node.clean(start + 1h).size(), std::size_t(600));
    }

    void manySparedMessagesAreReadAgainOnlyAfterARest()
    {
        Subject node;
        for (int batch = 0; batch < 10; ++batch) {
            std::vector<Message> messages;
            for (int n = 0; n < 1000; ++n)
                messages.emplace_back(messageOf(std::to_string(batch * 1000 + n))).at = start + 1s;
            node.apply(messages);
        }
        node.order(RetentionRule{std::nullopt, {{}, 1, 0}});
        QCOMPARE(node.clean(start), Seqs{});
        node.reader.messagesRead = 0;
        node.apply({messageOf("a"), messageOf("b")});
        QCOMPARE(node.clean(start + 400ms), Seqs{10'001});
        QVERIFY(node.reader.messagesRead < 10);
        QCOMPARE(node.clean(start + 1s).size(), std::size_t(10'000));
    }

    void sparedJobsAreReadAgainOnlyAfterAChange()
    {
        Subject node;
        node.order(SetQueue{"bob", QueueRule()});
        for (int batch = 0; batch < 10; ++batch) {
            std::vector<Message> messages;
            for (int n = 0; n < 1000; ++n)
                messages.push_back(messageOf(std::to_string(batch * 1000 + n)));
            node.apply(messages);
        }
        node.order(RetentionRule{std::nullopt, {1s, 0, 0}});
        QCOMPARE(node.clean(start + 1min), Seqs{});
        node.reader.messagesRead = 0;
        QCOMPARE(node.clean(start + 50min), Seqs{});
        QVERIFY(node.reader.messagesRead == 0);
        node.order(SetQueue{"bob", std::nullopt});
        QCOMPARE(node.clean(start + 50min).size(), std::size_t(10'000));
    }

    void aStarIsAPrefixOnlyInARuleThatSaysSo()
    {
        Subject node;
        node.apply({messageOf("1", std::string(auditRecipient)), messageOf("2", "dave"), messageOf("3", "d*"),
                    messageOf("4", "d*"), messageOf("5", "dora"), messageOf("6")});
        RetentionRule rule{"d*", {{}, 1, 0}};
        node.order(rule);
        QCOMPARE(node.clean(start), Seqs{3});
        rule.isPrefix = true;
        node.order(rule);
        QCOMPARE(node.clean(start), (Seqs{2, 4}));
        node.apply({messageOf("7", "dave")});
        QCOMPARE(node.clean(start), Seqs{5});
        node.order(RetentionRule{"d*", {}});
        QVERIFY(node.store.rules()->empty());
    }

    void onlyItsOwnRuleRemovesFromTheAudit()
    {
        Subject node;
        const std::string audit(auditRecipient);
        node.apply({messageOf("1", audit), messageOf("2", audit), messageOf("3"), messageOf("4", audit),
                    messageOf("5"), messageOf("6")});
        node.order(RetentionRule{std::nullopt, {{}, 2, 0}});
        QCOMPARE(node.clean(start), Seqs{3}); // no other message is removed instead
        QCOMPARE(node.clean(start), Seqs{});
        node.order(RetentionRule{audit, {{}, 1, 0}});
        QCOMPARE(node.clean(start), (Seqs{1, 2}));
        node.apply({messageOf("7")});
        QCOMPARE(node.clean(start), Seqs{5});
        node.order(RetentionRule{std::nullopt, {1s, 0, 0}});
        QCOMPARE(node.clean(start + 1h), (Seqs{6, 7}));
    }

    void aBridgeHoldsBackOnlyWhatItMayRead()
    {
        Subject node;
        node.apply({messageOf("1", "shop.a"), messageOf("2", "bank"), messageOf("3", "shop.b"),
                    messageOf("4", "bank"), messageOf("5", "bank")});
        Bridge archive;
        archive.needed = true;
        archive.holds = {"shop.*"};
        node.order(SetBridge{"archive", archive});
        node.order(RetentionRule{std::nullopt, {{}, 2, 0}});
        QCOMPARE(node.clean(start), Seqs{2});
        node.order(RetentionRule{"bank", {{}, 1, 0}});
        QCOMPARE(node.clean(start), Seqs{4});
        archive.through = Seq(1);
        node.order(SetBridge{"archive", archive});
        QCOMPARE(node.clean(start), Seqs{1});
    }

    void retentionWaitsForANeededBridge()
    {
        Subject node;
        node.apply({messageOf("1"), messageOf("2"), messageOf("3"), messageOf("4")});
        node.order(RetentionRule{std::nullopt, {0s, 1, 0}});
        Bridge archive;
        archive.needed = true;
        archive.through = Seq(1);
        node.order(SetBridge{"archive", archive});
        Bridge other = archive;
        other.through = Seq(3);
        node.order(SetBridge{"other", other});
        QCOMPARE(node.clean(start + 1h), (Seqs{1}));
        archive.through = {}; // it has just started, and does not know yet
        node.order(SetBridge{"archive", archive});
        QCOMPARE(node.machine.bridges().all()->at("archive").through, Seq(1));
        archive.through = Seq(2);
        node.order(SetBridge{"archive", archive});
        QCOMPARE(node.clean(start + 1h), (Seqs{2}));
        node.order(SetBridge{"archive", std::nullopt});
        QCOMPARE(node.clean(start + 1h), (Seqs{3}));
    }
};

DSMSG_SUITE(TestRetention)
#include "tst_retention.moc"

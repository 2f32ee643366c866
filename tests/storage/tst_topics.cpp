// SPDX-License-Identifier: GPL-3.0-or-later
//
// Filters in SQLite against a walk over all messages, and the stored samples of sessions and filters.
#include <QFile>
#include <QTest>

#include "core/base/Random.h"
#include "core/messaging/Command.h"
#include "core/messaging/compat/CommandVersions.h"
#include "core/messaging/topics/FilterTree.h"
#include "core/state/sessions/Retained.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/state/snapshots/SnapshotSource.h"
#include "tests/storage/Samples.h"
#include "tests/storage/StateFixture.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

using storage::testing::makeEntry;
using storage::testing::makeMessage;
using storage::testing::StateFixture;

class TestTopics : public QObject
{
    Q_OBJECT

    static constexpr UnixTime stamp{std::chrono::hours(500'000)};

    static std::string drawn(Random& random, bool wild)
    {
        constexpr std::array levels{"a", "ab", "b", "", "$s", "a!", "+"};
        std::string name = levels[random.below(3)];
        if (random.chance(1, 4))
            name = wild && random.chance(1, 2) ? "+" : "$s";
        for (std::uint64_t more = random.below(4); more > 0; --more)
            name.append("/").append(levels[random.below(levels.size() - (wild ? 0 : 1))]);
        return !wild || random.chance(1, 2) ? name : random.chance(1, 8) ? "#" : name + "/#";
    }

    static std::string commandOf(const std::vector<Message>& messages, const std::vector<Order>& orders)
    {
        return encodeBatch(messages, {}, orders, topicsVersion, stamp);
    }

    static std::vector<std::string> sampleCommands()
    {
        Message lamp = makeMessage(1);
        Message gone = makeMessage(2);
        lamp.recipient = "home/lamp";
        gone.recipient = "home/status";
        const steps::Connect connect{"lamp", {}, false, std::chrono::hours(1), Will{gone, true, Duration(5)}};
        const SessionSteps batch{7,
                                 1,
                                 {{1, connect},
                                  {1, Subscription{"home/+", 2, true, true, 9, {}, true}},
                                  {1, Subscription{"$share/g/home/#", 1}},
                                  {1, steps::Unsubscribe{"other"}},
                                  {1, steps::Publish{true, 3}},
                                  {1, steps::Release{4}},
                                  {1, steps::Progress{Seq(1), {{Seq(1), 5, 2, true, true}}}},
                                  {2, steps::Disconnect{false, Duration(6)}}},
                                 stamp};
        return {commandOf({}, {SessionSteps{7, 0, {}, stamp}}), commandOf({lamp}, {batch}),
                commandOf({}, {RetentionRule{"home/#", {.messages = 9}, true}}),
                commandOf({}, {SessionUpkeep{{8}, stamp}})};
    }

    /// The session comes back on another connection, and leaves its will when that one's run ends.
    static void verifySample(StateFixture& fixture)
    {
        StateMachine machine(fixture.store());
        const auto apply = [&](const Order& order) {
            const std::vector entries{
                makeEntry(fixture.store().applied().index.value + 1, 3, commandOf({}, {order}))};
            return machine.apply(entries).ok();
        };
        QVERIFY(apply(SessionUpkeep{{7}, stamp}) && apply(SessionUpkeep{{}, stamp + Duration(5)}));
        QVERIFY(apply(SessionSteps{9, 0, {}, stamp}));
        QVERIFY(apply(SessionSteps{9, 1, {{4, steps::Connect{"lamp"}}}, stamp + Duration(6)}));
        const FoundSession expected{4,
                                    true,
                                    {{"$share/g/home/#", 1}, {"home/+", 2, true, true, 9, {}, true}},
                                    {Seq(1), {{Seq(1), 5, 2, true, true}}},
                                    {3}};
        QVERIFY(machine.sessions().report(9, std::array{std::uint64_t{4}}).sessions == std::vector{expected});
        const TopicFilter filter = TopicFilter::parse("home/+").value();
        QCOMPARE(findRetained(machine.queues().rows(), filter, "", 10).seqs, (std::vector{Seq(1), Seq(2)}));
        PageQuery query;
        query.filters = {filter};
        QCOMPARE(fixture.reader().page(query).value().messages.size(), std::size_t{2});
        QVERIFY(fixture.store().rules().value().at(0).isFilter);
    }

    static std::vector<Seq> paged(MessageReader& reader, const TopicFilter& filter, bool down)
    {
        PageQuery query;
        query.limit = 37;
        query.filters = {filter};
        query.before = down ? std::optional(Seq(INT64_MAX)) : std::nullopt;
        std::vector<Seq> seqs;
        for (bool more = true; more;) {
            const Page page = reader.page(query).value();
            for (const StoredMessage& stored : page.messages)
                seqs.insert(down ? seqs.begin() : seqs.end(), stored.seq);
            more = page.more;
            (down ? query.before : query.after) = page.scannedThrough;
        }
        return seqs;
    }

private Q_SLOTS:
    void filtersMatchAsTheStandardSays()
    {
        const auto matches = [](const char* filter, const char* topic) {
            return TopicFilter::parse(filter).value().matches(topic);
        };
        QVERIFY(matches("a/#", "a") && matches("a/#", "a/b/c") && matches("+/+", "/a") &&
                matches("a/+", "a/"));
        QVERIFY(!matches("a/+", "a") && !matches("+", "/a") && !matches("a/#", "ab") && !matches("a", "A"));
        QVERIFY(!matches("#", "$s/a") && !matches("+/a", "$s/a") && matches("$s/#", "$s/a") &&
                !matches("#", "dsmsg.audit"));
        for (const char* wrong : {"", "a#", "#/a", "a+", "a/+b/c"})
            QVERIFY2(!TopicFilter::parse(wrong), wrong);
    }

    /// The first messages are from before the index of topics, and the last are not in any index yet.
    void pagesRetainedAndTreeAgreeWithAWalk()
    {
        Random random(5);
        StateFixture fixture;
        StateMachine machine(fixture.store());
        std::vector<std::string> topics;
        std::map<std::string, Seq> retained;
        for (std::uint64_t round = 1; round <= 30; ++round) {
            std::vector<Message> messages;
            SessionSteps batch{1, round - 5, {{round, steps::Connect{"c"}}}, stamp};
            for (int count = 0; count < 100; ++count) {
                messages.emplace_back(makeMessage(topics.size())).recipient =
                    topics.emplace_back(drawn(random, false));
                batch.steps.push_back({round, steps::Publish{round >= 5 && random.chance(1, 10)}});
                if (std::get<steps::Publish>(batch.steps.back().what).retain)
                    retained[topics.back()] = Seq(topics.size());
            }
            const std::vector entries{
                makeEntry(round, 3, round < 5 ? encodeBatch(messages) : commandOf(messages, {batch}))};
            QVERIFY(machine.apply(entries).ok());
            if (round < 28 && random.chance(1, 3))
                fixture.settle();
        }
        QCOMPARE(fixture.store().applied().lastSeq, Seq(topics.size()));
        FilterTree<std::string> tree;
        for (int round = 0; round < 200; ++round) {
            const TopicFilter filter = TopicFilter::parse(drawn(random, true)).value();
            tree.insert(filter, filter.text());
            std::vector<Seq> expected;
            for (Seq seq(1); seq.value <= topics.size(); ++seq) {
                bool inTree = false;
                tree.match(topics[seq.value - 1],
                           [&](const std::string& text) { inTree = inTree || text == filter.text(); });
                QCOMPARE(inTree, filter.matches(topics[seq.value - 1]));
                if (inTree)
                    expected.push_back(seq);
            }
            QVERIFY2(paged(fixture.reader(), filter, random.chance(1, 2)) == expected, filter.text().c_str());
            expected.clear();
            for (const auto& [topic, seq] : retained)
                expected.insert(expected.end(), filter.matches(topic) ? 1 : 0, seq);
            std::vector<Seq> found;
            for (RetainedPage page{{}, ""}; page.next;
                 found.insert(found.end(), page.seqs.begin(), page.seqs.end()))
                page = findRetained(machine.queues().rows(), filter, *page.next, 3);
            QVERIFY2(found == expected, filter.text().c_str());
            if (random.chance(1, 2))
                tree.erase(filter, filter.text());
        }
    }

    void storedCommandsAreApplied()
    {
        StateFixture fixture;
        std::vector<std::string> commands;
        std::vector<raft::EntryPtr> entries;
        for (const QByteArray& line : dsmsg::test::sample("commands-17.hex").trimmed().split('\n'))
            entries.push_back(makeEntry(entries.size() + 1, 3,
                                        commands.emplace_back(QByteArray::fromHex(line).toStdString())));
        QVERIFY(commands == sampleCommands());
        QVERIFY(StateMachine(fixture.store()).apply(entries).ok());
        verifySample(fixture);
    }

    void aStoredSnapshotIsInstalled()
    {
        StateFixture fixture;
        const auto chunk =
            decodeChunk(QByteArray::fromHex(dsmsg::test::sample("snapshot-11.hex").trimmed()).toStdString());
        QVERIFY(SnapshotBuilder(fixture.store()).add(chunk.value()).ok());
        verifySample(fixture);
    }

    /// The sample has what the state adds to an empty `state.db`, a statement a line.
    void aStoredStateOpens()
    {
        StateFixture fixture;
        fixture.close();
        dsmsg::test::loadSample(fixture.place().file("state.db"), "state-12.sql");
        fixture.reopen();
        verifySample(fixture);
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestTopics)
#include "tst_topics.moc"

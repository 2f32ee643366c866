// SPDX-License-Identifier: GPL-3.0-or-later
//
// The concurrency, the rate, the pause and the putting off of each group of a queue.
#include <random>

#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;

class TestGroupLimits : public QObject
{
    Q_OBJECT

    /// Sends a job for each letter, which is its group; a space stands for none.
    static void sendTo(Office& office, std::string_view groups)
    {
        office.sendMany("q", int(groups.size()), [&](messaging::Message& message, int i) {
            if (const char group = groups[std::size_t(i)]; group != ' ')
                message.group = group;
        });
    }
    static std::string groupsOf(const std::vector<LeasedMessage>& jobs)
    {
        std::string groups;
        for (const LeasedMessage& job : jobs)
            groups += job.message->message.group.empty() ? " " : job.message->message.group;
        std::ranges::sort(groups);
        return groups;
    }
    static std::string takeAll(Office& office) { return groupsOf(office.take("q", 1000)); }
    template <class Value>
    static ChangeQueue exception(const std::string& name, Value Group::*member,
                                 std::type_identity_t<Value> value)
    {
        ChangeQueue change{"q"};
        change.group.emplace().set(&Group::name, name);
        change.group->set(member, value);
        return change;
    }
    static void putOff(Office& office, const LeasedMessage& job, Duration wait)
    {
        JobResult result{job.lease, SettleAction::Return, wait, {}};
        result.putsOffGroup = true;
        QVERIFY(office.ask<SettledJobs>(SettleJobs{"q", {result}, {}}));
    }

private Q_SLOTS:
    void concurrencyHoldsForEachGroupAndNotForJobsWithoutOne()
    {
        Office office(tiny());
        office.set("q", {.groupConcurrency = 2});
        sendTo(office, "aaaabbb   c");
        const auto taken = office.take("q", 99);
        QCOMPARE(groupsOf(taken), "   aabbc");
        for (int round = 0; round < 3; ++round) {
            QCOMPARE(takeAll(office), "");
            QCOMPARE(office.summary("q").ready, 3U);
            QCOMPARE(office.job("q", 3).groupLimit, "concurrency");
            round == 0 ? office.anotherLeads() : office.restore();
        }
        QCOMPARE(takeAll(office), "");
        office.settle("q", taken.at(1).lease, SettleAction::Done);
        QCOMPARE(office.news, std::vector<std::string>{"q"});
        QCOMPARE(takeAll(office), "a");
    }

    void aHigherPriorityAtItsLimitLeavesTheTurnsOfTheOthersAlone()
    {
        Office office;
        office.set("q", {.groupConcurrency = 1});
        const auto sendUrgent = [&](const char* group) {
            office.sendMany("q", 1, [&](messaging::Message& message, int) {
                message.group = group;
                message.priority = 1;
            });
        };
        sendUrgent("b");
        sendUrgent("b");
        office.take("q");
        sendUrgent("a");
        office.done("q", office.take("q"));
        sendTo(office, "xxxyyy");
        std::string turns;
        for (int turn = 0; turn < 4; ++turn) {
            sendUrgent("b");
            const auto taken = office.take("q");
            turns += groupsOf(taken);
            office.done("q", taken);
        }
        QCOMPARE(turns, "xyxy");
    }

    void aDeadWorkerFreesItsPlace()
    {
        Office office;
        office.set("q", {.attempts = 1, .groupConcurrency = 1});
        sendTo(office, "aa");
        QCOMPARE(seqs(office.take("q", 9)), Seqs{1});
        QCOMPARE(takeAll(office), "");
        office.wait(11s);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{2});
    }

    void aLimitCountsTheLeasesFromBeforeItAndASettlementFreesItsPlaceAtOnce()
    {
        Office office;
        sendTo(office, "aaaa");
        const auto taken = office.take("q", 2);
        office.set("q", {.groupConcurrency = 2});
        QCOMPARE(takeAll(office), "");
        const SettleJobs request{
            "q", {{taken.at(0).lease, SettleAction::Done, {}, {}}}, {}, TakeJobs{"q", 9, {}, {}, {}, {}, {}}};
        QCOMPARE(seqs(office.ask<SettledJobs>(request)->taken.messages), Seqs{3});
        office.set("q", {});
        QCOMPARE(takeAll(office), "a");
    }

    void twoBatchesInFlightCountTogether()
    {
        for (const QueueRule& rule : {QueueRule{.groupConcurrency = 2}, QueueRule{.groupRate = 2}}) {
            Office office;
            office.set("q", rule);
            sendTo(office, "aaabbb");
            QueueDispatcher& dispatcher = office.state().dispatcher();
            const auto take = [&](std::uint32_t max, LogIndex previous) {
                auto decided =
                    dispatcher.serve({TakeJobs{"q", max, {}, {}, {}, {}, {}}}, office.time(), previous);
                return groupsOf(std::get<TakenJobs>(decided->replies.at(0).answer).messages);
            };
            QCOMPARE(take(3, {}), "aab");
            QCOMPARE(take(9, office.state().machine().applied().index.next()), "b");
            dispatcher.takeBackBatch();
            QCOMPARE(takeAll(office), "aabb");
        }
    }

    void aRateHoldsThroughAnElectionAndAPurgeAndWakesItsTake()
    {
        Office office;
        office.set("q", {.groupRate = 2, .groupRatePeriod = 1min});
        sendTo(office, "aaab");
        office.done("q", office.take("q", 9));
        office.ask<JobCount>(PurgeQueue{"q"});
        office.restore();
        sendTo(office, "aaabbb");
        office.pass(59s);
        office.done("q", office.take("q", 9));
        QCOMPARE(office.summary("q").ready, 5U);
        QCOMPARE(office.job("q", 5).groupLimit, "rate");
        office.pass(700ms);
        QCOMPARE(takeAll(office), "");
        QCOMPARE(office.due, office.now() + 300ms);
        office.pass(300ms);
        QCOMPARE(takeAll(office), "aab");
    }

    void whatGroupsHaveUsedIsErased()
    {
        Office office;
        office.set("q", {.groupRate = 1});
        QVERIFY(office.ask<QueueRule>(exception("z", &Group::paused, true)));
        sendTo(office, "abc");
        const auto taken = office.take("q", 9);
        office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Queue});
        office.pass(2s);
        office.take("other");
        office.restart();
        QVERIFY(!office.state().machine().queues().groups().wasUsed());
    }

    void anExceptionReplacesTheLimitOfTheQueue()
    {
        Office office;
        office.set("q", {.groupConcurrency = 1});
        sendTo(office, "aaaabbbbccccdd");
        for (const ChangeQueue& change :
             {exception("a", &Group::concurrency, 3), exception("b", &Group::concurrency, 0),
              exception("b", &Group::rate, 2), exception("c", &Group::paused, true)})
            QVERIFY(office.ask<QueueRule>(change));
        office.restore();
        QCOMPARE(takeAll(office), "aaabbd");
        QCOMPARE(office.job("q", 9).groupLimit, "paused");
        QVERIFY(office.ask<QueueRule>(exception("c", &Group::paused, false)));
        QCOMPARE(takeAll(office), "c");
        const auto page = [&](const std::string& after) {
            return std::get<QueueReport>(
                office.show(ShowQueues{.queue = "q", .limit = 1, .groupsAfter = after}));
        };
        QVERIFY(page("").more && page("").groups.at(0).concurrency == 3);
        QVERIFY(!page("a").more && page("a").groups.at(0).name == "b");
    }

    void exceptionsAreBoundedWithAWayBack()
    {
        Office office;
        JobChange all{"q", {}, false, {}, {}, {}};
        for (std::size_t i = 0; i < messaging::groupExceptionsMax; ++i)
            all.groups.push_back({.key = std::to_string(i), .name = std::to_string(i), .paused = true});
        office.commit({}, {all});
        QCOMPARE(office.ask<Error>(exception("a", &Group::paused, true))->kind, Error::Kind::LimitReached);
        QVERIFY(office.ask<QueueRule>(exception("7", &Group::paused, false)));
        QVERIFY(office.ask<QueueRule>(exception("a", &Group::paused, true)));
    }

    void aWorkerPutsOffItsWholeGroupAndNoOther()
    {
        Office office;
        sendTo(office, "aaab");
        const auto taken = office.take("q", 3);
        putOff(office, taken.at(0), 1min);
        putOff(office, taken.at(2), 1s); // a shorter wait does not end the longer one
        sendTo(office, "ab");
        office.anotherLeads();
        office.pass(2s);
        QCOMPARE(takeAll(office), "b");
        QCOMPARE(office.job("q", 3).groupLimit, "put_off");
        office.pass(58s);
        const auto again = office.take("q", 1);
        QCOMPARE(groupsOf(again), "a");
        putOff(office, again.at(0), 1h);
        QVERIFY(office.ask<QueueRule>(exception("a", &Group::paused, false)));
        QVERIFY(takeAll(office).starts_with("aaa"));
    }

    void aWaitFromAWrongClockEnds()
    {
        Office office;
        office.set("q", {.groupRate = 1});
        sendTo(office, "aa");
        office.setClocks(24h * 365);
        putOff(office, office.take("q").at(0), 1min);
        QCOMPARE(takeAll(office), "");
        office.setClocks(-24h * 365);
        QCOMPARE(takeAll(office), "a");
    }

    /// With a slice of 8, a take that looked at the closed groups again would need many batches.
    void groupsAtTheirLimitCostATakeNothing()
    {
        Office office(tiny());
        office.set("q", {.groupConcurrency = 1});
        office.sendMany("q", 1000,
                        [](messaging::Message& message, int i) { message.group = std::to_string(i % 500); });
        const auto running = office.take("q", 1000);
        QCOMPARE(running.size(), 500U);
        office.anotherLeads();
        QCOMPARE(takeAll(office), "");
        for (std::size_t i = 0; i < running.size(); i += 50) {
            office.done("q", {running[i]});
            const std::vector<Reply> replies = office.takeTogether("q", 2, 9);
            QCOMPARE(groupsOf(std::get<TakenJobs>(replies.at(0).answer).messages), groupsOf({running[i]}));
            QCOMPARE(replies.at(1).when, When::Later);
        }
    }

    /// A take of all gets exactly what the limits allow, whatever lanes were closed and opened before.
    void noJobIsOverlooked()
    {
        for (unsigned seed = 1; seed <= 20; ++seed) {
            std::mt19937 random(seed);
            Office office;
            office.set("q", {.groupConcurrency = 2});
            std::map<char, int> open;
            std::vector<LeasedMessage> running;
            for (int step = 0; step < 150; ++step) {
                office.sendMany("q", int(random() % 6), [&](messaging::Message& message, int) {
                    message.group = char('a' + random() % 12);
                    if (const auto priority = static_cast<std::int8_t>(random() % 3); priority != 0)
                        message.priority = priority;
                    ++open[message.group[0]];
                });
                for (auto left = random() % 5; left > 0 && !running.empty(); --left) {
                    std::swap(running[random() % running.size()], running.back());
                    --open[running.back().message->message.group[0]];
                    office.done("q", {running.back()});
                    running.pop_back();
                }
                const bool takesAll = random() % 3 == 0;
                std::ranges::move(office.take("q", takesAll ? 99 : 1), std::back_inserter(running));
                std::string expected;
                for (const auto& [group, jobs] : open)
                    expected.append(std::size_t(std::min(jobs, 2)), group);
                QVERIFY2(takesAll ? groupsOf(running) == expected
                                  : std::ranges::includes(expected, groupsOf(running)),
                         qPrintable(QStringLiteral("seed %1, step %2").arg(seed).arg(step)));
            }
        }
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestGroupLimits)
#include "tst_group_limits.moc"

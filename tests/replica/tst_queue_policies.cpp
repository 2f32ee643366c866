// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which job comes next, and when: priorities, groups, limits, suspects and schedules.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;
using messaging::Message;

class TestQueuePolicies : public QObject
{
    Q_OBJECT

    static ChangeSchedule schedule(const char* cron, bool skipsMissed = false)
    {
        return {"q", "n", NewSchedule{{cron, "UTC", skipsMissed}, {{}, "id", "s", "q", "1", {}}}};
    }
    /// The ticks whose jobs are ready, in seconds after `begin`.
    static Seqs ticks(Office& office, UnixTime begin)
    {
        Seqs all;
        for (const LeasedMessage& leased : office.take("q", 99))
            all.push_back(static_cast<std::uint64_t>((leased.message->message.at.value() - begin) / 1s));
        return all;
    }

private Q_SLOTS:
    void theHigherPriorityGoesFirstButNotWithinAKey()
    {
        Office office;
        const std::array<std::int8_t, 5> priorities{-9, 1, 9, 2, 9};
        office.sendMany("q", 5, [&](Message& message, int i) {
            message.priority = priorities.at(static_cast<std::size_t>(i));
            message.key = i == 1 || i == 2 ? "k" : "";
        });
        office.send("q");
        QCOMPARE(seqs(office.take("q", 9)), (Seqs{5, 4, 2, 6, 1}));
    }

    void groupsTakeTurns()
    {
        Office office(tiny());
        office.sendMany("q", 100, [](Message& message, int) { message.group = "big"; });
        office.sendMany("q", 2, [](Message& message, int) { message.group = std::string(100, 'x'); });
        office.sendMany("q", 2);
        QCOMPARE(seqs(office.take("q", 4)), (Seqs{103, 1, 101, 104}));
        Seqs single;
        for (int i = 0; i < 4; ++i)
            single.push_back(seqs(office.take("q")).at(0));
        QCOMPARE(single, (Seqs{2, 102, 3, 4}));
    }

    /// Groups that are named after orders or dates arrive in the order of their names.
    void newGroupsDoNotStarveAnOldOne()
    {
        Office office;
        office.sendMany("q", 100, [](Message& message, int) { message.group = "m"; });
        int old = 0;
        for (int operation = 1000; operation < 1100; ++operation) {
            office.sendMany("q", 1,
                            [&](Message& message, int) { message.group = std::to_string(operation); });
            for (int take = 0; take < (operation < 1050 ? 1 : 2); ++take)
                old += office.take("q").at(0).message->message.group == "m" ? 1 : 0;
            QVERIFY(operation != 1049 || old >= 9);
        }
        QVERIFY(old >= 20);
    }

    void aTakeGetsTheGroupsThatWereSentDuringARound()
    {
        Office office;
        office.sendMany("q", 1, [](Message& message, int) { message.group = "a"; });
        office.sendMany("q", 1, [](Message& message, int) { message.group = "z"; });
        QCOMPARE(seqs(office.take("q")), Seqs{1});
        office.sendMany("q", 2, [](Message& message, int) { message.group = "m"; });
        QCOMPARE(seqs(office.take("q", 9)), (Seqs{2, 3, 4}));
    }

    void aPausedQueueHandsOutNothingAndSettles()
    {
        Office office;
        office.sendMany("q", 2);
        const auto taken = office.take("q");
        office.set("q", {.paused = true});
        office.done("q", taken);
        QVERIFY(office.take("q").empty());
        office.set("q", {.paused = false});
        QCOMPARE(office.news, std::vector<std::string>{"q"});
        QCOMPARE(seqs(office.take("q")), Seqs{2});
    }

    void soManyAreAtWorkAtOnce()
    {
        Office office;
        office.set("q", {.concurrency = 2});
        office.sendMany("q", 9);
        const auto taken = office.take("q", 9);
        QCOMPARE(seqs(taken), (Seqs{1, 2}));
        office.restore();
        QVERIFY(office.take("q").empty());
        SettleJobs request{"q", {{taken[0].lease, SettleAction::Done, {}, {}}}, {}, TakeJobs()};
        request.take->queue = "q";
        request.take->max = 9;
        QCOMPARE(seqs(office.ask<SettledJobs>(request)->taken.messages), Seqs{3});
    }

    void theRateHoldsInEveryPeriodAndThroughAnElection()
    {
        Office office;
        office.set("q", {.rate = 3, .ratePeriod = 4s});
        office.sendMany("q", 9);
        QCOMPARE(office.take("q", 1).size(), std::size_t(1));
        office.wait(3s);
        QCOMPARE(office.take("q", 9).size(), std::size_t(2));
        office.restart();
        office.wait(500ms);
        QVERIFY(office.take("q").empty());
        QCOMPARE(office.due, std::optional(office.now() + 500ms));
        office.wait(500ms);
        QCOMPARE(office.take("q", 9).size(), std::size_t(1));
    }

    void anAttemptEndsHoweverOftenItIsExtended()
    {
        Office office;
        office.set("q", {.maxTime = 15s});
        office.send("q");
        const UnixTime end = office.stamp() + 15s;
        const Lease lease = office.take("q").at(0).lease;
        office.wait(9s);
        QCOMPARE(office.settle("q", lease, SettleAction::Extend).results.at(0).expires, end);
        office.wait(6s);
        QVERIFY(!office.settle("q", lease, SettleAction::Extend).results.at(0).lost.empty());
        office.wait(100ms);
        QVERIFY(office.job("q", 1).job.note.ends_with("its max_time"));
    }

    void onlyThePoisonJobDies_data()
    {
        QTest::addColumn<std::uint32_t>("attempts");
        for (const std::uint32_t attempts : {2U, 3U, 5U})
            QTest::addRow("%u attempts", attempts) << attempts;
    }
    /// The worker takes all that it gets, and dies when seq 2 is among it.
    void onlyThePoisonJobDies()
    {
        QFETCH(const std::uint32_t, attempts);
        Office office;
        office.set("q", {.attempts = attempts, .backoff = {0s}});
        office.sendMany("q", 4);
        for (int life = 0; life < 12; ++life) {
            office.worker = "w" + std::to_string(life);
            std::vector<LeasedMessage> held;
            for (int slot = 0; slot < 4; ++slot) {
                const auto taken = office.take("q", 4);
                QVERIFY(life == 0 || taken.size() <= 1);
                held.insert(held.end(), taken.begin(), taken.end());
            }
            if (std::ranges::count(seqs(held), 2) == 0)
                office.done("q", held);
            office.wait(11s);
        }
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, 0, 0, 1}));
        QCOMPARE(office.job("q", 2).job.attempts, attempts);
    }

    void aSuspectThatIsExtendedAtTheLastMomentStaysApart()
    {
        Office office;
        office.set("q", {.attempts = 2U, .backoff = {0s}});
        office.sendMany("q", 2);
        office.worker = "w";
        QCOMPARE(office.take("q", 2).size(), std::size_t(2));
        office.wait(11s);
        const Lease lease = office.take("q").at(0).lease;
        office.wait(0s);
        office.pass(11s);
        QueueDispatcher& dispatcher = office.state().dispatcher();
        const SettleJobs extension{"q", {{lease, SettleAction::Extend, {}, {}}}, {}, {}};
        QCOMPARE(dispatcher.serve({extension}, office.time())->operations.size(), std::size_t(1));
        TakeJobs take;
        take.queue = "q";
        take.worker = "w";
        const LogIndex unapplied = office.state().machine().applied().index.next();
        QCOMPARE(dispatcher.serve({take}, office.time(), unapplied)->handedOut, std::size_t(0));
        take.worker = "another";
        QCOMPARE(dispatcher.serve({take}, office.time(), unapplied)->handedOut, std::size_t(1));
    }

    void eachTickIsSentOnce()
    {
        Office office;
        const UnixTime begin = office.stamp();
        QCOMPARE(office.ask<Schedules>(schedule("*/10 * * * * *"))->schedules.at(0).schedule->next,
                 begin + 10s);
        office.wait(10s);
        office.restart();
        office.wait(25s);
        office.restore();
        QVERIFY(office.ask<Schedules>(schedule("*/10 * * * * *")));
        office.wait(5s);
        QCOMPARE(ticks(office, begin), (Seqs{10, 20, 30, 40}));
        QCOMPARE(office.ask<Schedules>(ChangeSchedule{"q", "n", {}})->schedules.size(), std::size_t(1));
        office.wait(1min);
        QCOMPARE(office.summary("q").sent(), std::uint64_t(4));
    }

    void aScheduleThatIsSetAgainKeepsItsDueTick()
    {
        Office office;
        const UnixTime begin = office.stamp();
        QVERIFY(office.ask<Schedules>(schedule("*/10 * * * * *")));
        office.pass(11s);
        QVERIFY(office.ask<Schedules>(schedule("*/10 * * * * *")));
        office.wait(1s);
        QCOMPARE(ticks(office, begin), Seqs{10});
    }

    void missedTicksGiveOneJobOrNone()
    {
        for (const bool skips : {false, true}) {
            Office office;
            const UnixTime begin = office.stamp();
            QVERIFY(office.ask<Schedules>(schedule("*/2 * * * *", skips)));
            office.wait(630s);
            QCOMPARE(ticks(office, begin), skips ? Seqs{600} : (Seqs{120, 600}));
        }
    }

    /// In 1980 the clocks of Berlin skipped 2:30 on 6 April, and showed it twice on 28 September.
    void summerTimeNeitherLosesNorDoublesATick()
    {
        using namespace std::chrono;
        for (const auto& [day, tick] : {std::pair(sys_days(1980y / April / 6), 60min),
                                        std::pair(sys_days(1980y / September / 28), 30min)}) {
            Office office;
            const UnixTime midnight(day.time_since_epoch());
            office.wait(midnight - office.stamp());
            ChangeSchedule nightly = schedule("30 2 * * *");
            nightly.schedule->settings.timezone = "Europe/Berlin";
            QVERIFY(office.ask<Schedules>(nightly));
            for (int step = 0; step < 24; ++step) {
                office.anotherLeads();
                office.wait(10min);
            }
            QCOMPARE(ticks(office, midnight), Seqs{static_cast<std::uint64_t>(seconds(tick).count())});
        }
    }

    void aScheduleOutlivesAPurgeButNotItsQueue()
    {
        Office office;
        QCOMPARE(office.ask<Error>(schedule("61 * * * *")).value().kind, Error::Kind::Invalid);
        QVERIFY(office.ask<Schedules>(schedule("@daily")));
        const auto count = [&] {
            return std::get<Schedules>(office.show(ShowSchedules{"q"})).schedules.size();
        };
        QVERIFY(office.ask<JobCount>(PurgeQueue{"q"}));
        QCOMPARE(count(), std::size_t(1));
        QVERIFY(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Queue}));
        office.restart();
        QCOMPARE(count(), std::size_t(0));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueuePolicies)
#include "tst_queue_policies.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A queue at its limit: which requests are refused, which still work, and how the queue recovers. Also the
// messages that retention and repeated ids must not take from a queue.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;

class TestQueueLimits : public QObject
{
    Q_OBJECT

    /// One queue alone: senders are refused at 20, a take passes over 30, and leases 45.
    static QueueLimits small() { return {{30, 2, 2}, {40, 3, 2}, {60, 3, 4}, {1000, 2, 0}, 4}; }
    static void delay(Office& office, const std::string& queue, int messages, bool keyed = false)
    {
        for (int i = 0; i < messages; ++i)
            office.send(queue, keyed ? "key" + std::to_string(i) : "", 1h);
    }
    static void kill(Office& office, const std::string& queue, int messages)
    {
        for (int i = 0; i < messages; ++i) {
            office.send(queue);
            office.settle(queue, office.take(queue).at(0).lease, Verdict::Dead);
        }
    }
    static FullQueues full(Office& office) { return office.state().report().fullQueues; }
    static std::optional<Error> refusalOfTake(Office& office, const std::string& queue)
    {
        TakeJobs request;
        request.queue = queue;
        return office.ask<Error>(request);
    }

private Q_SLOTS:
    void oneQueueTakesHalfAMillion()
    {
        const SharedBound bound = QueueLimits().accepted;
        QCOMPARE(bound.room(499'999, 499'999), std::size_t(1));
        QCOMPARE(bound.room(500'000, 500'000), std::size_t(0));
        QCOMPARE(bound.room(0, 500'000), std::size_t(166'667));
        QCOMPARE(bound.room(0, 5'000'000), std::size_t(1000));
    }

    void delayedMessagesFillTheirQueueWithoutATake()
    {
        Office office(small());
        delay(office, "q", 19);
        QVERIFY(full(office).empty());
        delay(office, "q", 1);
        delay(office, "other", 1);
        QCOMPARE(full(office).size(), std::size_t(1));
        QCOMPARE(full(office).at("q").waiting, std::size_t(20));
        QVERIFY(!full(office).at("q").ofDead);
        office.wait(1h);
        office.send("any");
        QVERIFY(full(office).empty());
    }

    void aRestartDoesNotForgetWhatIsDelayed()
    {
        Office office(small());
        delay(office, "q", 8);
        office.send("q");
        office.done("q", office.take("q")); // the queue state tracks these
        delay(office, "q", 10);
        office.restart();
        delay(office, "q", 1);
        QVERIFY(full(office).empty());
        office.restart();
        delay(office, "q", 1);
        QCOMPARE(full(office).at("q").waiting, std::size_t(20));
    }

    void theDeadOfOneQueueLeaveTheOthersTheirShare()
    {
        Office office(small());
        kill(office, "q", 40);
        delay(office, "other", 6);
        QCOMPARE(full(office).size(), std::size_t(1));
        QVERIFY(full(office).at("q").ofDead);
    }

    void aTakeThatDoesNotWaitLeavesNothingToWatch()
    {
        Office office;
        TakeJobs request;
        request.queue = "q";
        QVERIFY(!office.ask<TakenJobs>(request));
        QVERIFY(office.take("awaited").empty());
        office.send("q");
        QVERIFY(office.news.empty());
        office.send("awaited");
        QCOMPARE(office.news, std::vector<std::string>{"awaited"});
    }

    void aPurgeMakesRoom()
    {
        Office office(small());
        delay(office, "q", 20);
        QVERIFY(office.ask<JobCount>(PurgeQueue{"q"}));
        QVERIFY(full(office).empty());
    }

    void aTakePassesOverAllThatWasAccepted_data()
    {
        QTest::addColumn<bool>("keyed");
        QTest::newRow("without keys") << false;
        QTest::newRow("each with its key") << true;
    }
    void aTakePassesOverAllThatWasAccepted()
    {
        QFETCH(const bool, keyed);
        Office office(small());
        delay(office, "q", 20, keyed);
        const Seq now = office.send("q");
        const LogIndex before = office.state().machine().applied().index;
        const auto taken = office.take("q");
        QCOMPARE(seqs(taken), Seqs{now.value});
        QCOMPARE(office.state().machine().applied().index - before, std::uint64_t(5)); // 4 in each entry
        office.done("q", taken);
        office.anotherLeads();
        office.wait(1h);
        QCOMPARE(office.take("q", 99).size(), std::size_t(20));
    }

    /// As an earlier version has accepted them.
    void tooManyDelayedMessagesHoldUpOnlyTheirQueue_data() { aTakePassesOverAllThatWasAccepted_data(); }
    void tooManyDelayedMessagesHoldUpOnlyTheirQueue()
    {
        QFETCH(const bool, keyed);
        Office office(small());
        delay(office, "q", 100, keyed);
        office.send("q");
        QCOMPARE(refusalOfTake(office, "q").value().kind, Error::Kind::LimitReached);
        const Seq mail = office.send("mails");
        QCOMPARE(seqs(office.take("mails")), Seqs{mail.value});
        office.wait(1h);
        std::size_t done = 0;
        for (auto taken = office.take("q", 9); !taken.empty(); taken = office.take("q", 9)) {
            office.done("q", taken);
            done += taken.size();
        }
        QCOMPARE(done, std::size_t(101));
        QCOMPARE(office.book("q").load, messaging::QueueLoad());
    }

    void theDeadStopSendersFirstAndWorkersLast()
    {
        Office office(small());
        kill(office, "q", 20);
        QVERIFY(full(office).at("q").ofDead);
        kill(office, "q", 25);
        const Seq last = office.send("q");
        QVERIFY(refusalOfTake(office, "q").value().text.find("--purge-dead") != std::string::npos);
        kill(office, "other", 1);
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Dead})->jobs, std::uint64_t(45));
        QVERIFY(full(office).empty());
        QCOMPARE(seqs(office.take("q")), Seqs{last.value});
    }

    void reasonsBeyondTheShareAreNotKept()
    {
        QueueLimits limits;
        limits.noteBytes = {15, 2, 0};
        Office office(limits);
        kill(office, "q", 5);
        QCOMPARE(office.book("q").jobs.at(Seq(3)).note, std::string("why"));
        QCOMPARE(office.book("q").jobs.at(Seq(5)).note, std::string("..."));
    }

    void allTheDeadAreRevivedAndPurgedInSmallEntries()
    {
        Office office;
        messaging::JobChange dead{"q", Seq(10'000), false, {}, {}, {}};
        for (std::uint64_t seq = 1; seq <= 10'000; ++seq)
            dead.jobs.push_back(
                {Seq(seq), messaging::JobState::Dead, 1, 1, 0, 0, {}, {}, std::string(200, 'x')});
        office.commit({}, {dead});
        office.largestEntry = 0;
        QCOMPARE(office.ask<JobCount>(ReviveJobs{"q", {}})->jobs, std::uint64_t(10'000));
        QVERIFY(office.largestEntry < 1'000'000);
        QCOMPARE(office.book("q").load.dead, std::size_t(0));
        office.commit({}, {dead});
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Dead})->jobs, std::uint64_t(10'000));
        QVERIFY(office.book("q").jobs.empty());
    }

    void retentionSparesWhatAWorkerWaitsForAndWhatIsNotDue()
    {
        Office office;
        office.commit({}, {messaging::RetentionRule{std::nullopt, {1s, 0, 0}}});
        QVERIFY(office.take("awaited").empty());
        office.send("awaited");
        const Seq later = office.send("unknown", "", 1h);
        const Seq plain = office.send("unknown");
        const auto going = [&] { return office.state().removals(office.stamp())->found.ranges; };
        office.wait(1min);
        QVERIFY((going() == std::vector<messaging::SeqRange>{{plain, 1}}));
        office.commit({}, {messaging::Removal{{{plain, 1}}}});
        QVERIFY(going().empty());
        office.wait(59min); // it is due, and its age begins
        QVERIFY(going().empty());
        office.wait(1s);
        QVERIFY((going() == std::vector<messaging::SeqRange>{{later, 1}}));
    }

    void withTokensAnIdOfAnotherRecipientSettlesNothing()
    {
        Office office;
        office.send("payroll"); // m1
        office.send("q");
        const Lease lease = office.take("q").at(0).lease;
        office.commit(
            {}, {messaging::SetToken{
                    "root", messaging::Token{"root", "h", "k", {{messaging::Act::Administer}}, {}, {}}}});
        SettleJobs request{"q", {{lease, Verdict::Done, {}, {}}}, {{{}, "m1", "s", "next", "1", {}}}, {}};
        QCOMPARE(office.ask<Error>(request).value().kind, Error::Kind::Refused);
        request.send = {{{}, "new", "s", "next", "1", {}}, {{}, "new", "s", "elsewhere", "1", {}}};
        QCOMPARE(office.ask<Error>(request).value().kind, Error::Kind::Refused);
        QCOMPARE(office.stateOf("q", lease.seq), messaging::JobState::Leased);
        request.send = {{{}, "m1", "s", "payroll", "1", {}}};
        QVERIFY(office.ask<SettledJobs>(request));
        QVERIFY(office.book("q").jobs.empty());
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueLimits)
#include "tst_queue_limits.moc"

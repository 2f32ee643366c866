// SPDX-License-Identifier: GPL-3.0-or-later
//
// Large queues, the bounds that are left, and the messages that retention and repeated ids must not take from
// a queue.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;
using messaging::Message;

class TestQueueLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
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

    void aTakeBehindDelayedJobsWritesOneSmallEntry()
    {
        Office office;
        office.sendMany("q", 20'000, [&](Message& message, int i) {
            message.at = office.stamp() + 1h;
            message.key = std::to_string(i);
        });
        const Seq now = office.send("q");
        office.restart();
        office.largestEntry = 0;
        QCOMPARE(seqs(office.take("q")), Seqs{now.value});
        QVERIFY(office.largestEntry < 100);
        office.wait(1h);
        QCOMPARE(office.numbers("q"), (Seqs{20'000, 1, 0, 0, 0})); // the lease has ended
    }

    void allTheDeadAreRevivedAndPurgedInSmallEntries()
    {
        Office office;
        office.sendMany("q", 10'000);
        messaging::JobChange dead{"q", Seq(10'000), false, {}, {}, {}};
        for (std::uint64_t seq = 1; seq <= 10'000; ++seq)
            dead.jobs.push_back(
                {Seq(seq), messaging::JobState::Dead, 1, 1, 0, 0, {}, {}, std::string(200, 'x')});
        office.commit({}, {dead});
        office.largestEntry = 0;
        QCOMPARE(office.ask<JobCount>(ReviveJobs{"q", {}})->jobs, std::uint64_t(10'000));
        QVERIFY(office.largestEntry < 1'000'000);
        QCOMPARE(office.numbers("q"), (Seqs{10'000, 0, 0, 0, 0}));
        office.commit({}, {dead});
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q", PurgeQueue::What::Dead})->jobs, std::uint64_t(10'000));
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, 0, 0, 0}));
    }

    void aThousandLongReasonsFitOneEntry()
    {
        Office office;
        office.sendMany("q", 1000);
        SettleJobs request{"q", {}, {}, {}};
        for (const LeasedMessage& leased : office.take("q", 1000))
            request.results.push_back({leased.lease, SettleAction::Dead, {}, std::string(9000, 'x') + "end"});
        QVERIFY(office.ask<SettledJobs>(request));
        QVERIFY(office.largestEntry < 1'000'000);
        QVERIFY(office.job("q", 1000).job.note.ends_with("xend"));
    }

    void leasesHaveABoundAndAWayBack()
    {
        queues::QueueLimits limits;
        limits.leases = 2000;
        Office office(limits);
        office.sendMany("q", 2001);
        const Seq other = office.send("other");
        const auto first = office.take("q", 1000);
        QCOMPARE(office.take("q", 1000).size(), std::size_t(1000));
        TakeJobs request;
        request.queue = "q";
        QCOMPARE(office.ask<Error>(request).value().kind, Error::Kind::LimitReached);
        QCOMPARE(seqs(office.take("other")), Seqs{other.value});
        office.done("q", {first[0], first[1]});
        QCOMPARE(seqs(office.take("q")), Seqs{2001});
        QVERIFY(office.ask<JobCount>(PurgeQueue{"q"}));
        office.sendMany("other", 1001);
        QCOMPARE(office.take("other", 1000).size() + office.take("other").size(), std::size_t(1001));
    }

    void aPurgedQueueGivesItsRowsBackWithItsMessages()
    {
        Office office(tiny());
        office.set("q");
        office.sendMany("q", 300);
        QCOMPARE(office.take("q", 200).size(), 200U);
        const auto leaves = [&] {
            std::size_t count = 0;
            for (const char space : {messaging::sharedSpace, messaging::localSpace}) {
                for (std::string key(1, space); key[0] == space; ++count)
                    key = office.store().leafAt(key)->value().end;
            }
            return count;
        };
        QVERIFY(leaves() > 200);
        QCOMPARE(office.ask<JobCount>(PurgeQueue{"q"})->jobs, std::uint64_t(300));
        office.commit({}, {messaging::Removal{{{Seq(1), 300}}}});
        office.restart();
        while (office.state().upkeep().value()) {
        }
        office.send("other");
        QVERIFY2(leaves() < 8, qPrintable(QString::number(leaves())));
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
        SettleJobs request{
            "q", {{lease, SettleAction::Done, {}, {}}}, {{{}, "m1", "s", "next", "1", {}}}, {}};
        QCOMPARE(office.ask<Error>(request).value().kind, Error::Kind::Refused);
        request.send = {{{}, "new", "s", "next", "1", {}}, {{}, "new", "s", "elsewhere", "1", {}}};
        QCOMPARE(office.ask<Error>(request).value().kind, Error::Kind::Refused);
        QCOMPARE(office.stateOf("q", lease.seq), messaging::JobState::Leased);
        request.send = {{{}, "m1", "s", "payroll", "1", {}}};
        QVERIFY(office.ask<SettledJobs>(request));
        QCOMPARE(office.job("q", lease.seq.value).status, JobStatus::Done);
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestQueueLimits)
#include "tst_queue_limits.moc"

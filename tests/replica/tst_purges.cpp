// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a purge or the removal of a queue leaves of its jobs: their true states, and the queue's position.
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;

class TestPurges : public QObject
{
    Q_OBJECT

    using What = PurgeQueue::What;
    using Statuses = std::vector<JobStatus>;

    static std::uint64_t purge(Office& office, What what, const std::string& queue = "q")
    {
        return office.ask<JobCount>(PurgeQueue{queue, what}).value().jobs;
    }
    static Statuses statuses(Office& office, std::uint64_t count)
    {
        Statuses all;
        for (std::uint64_t seq = 1; seq <= count; ++seq)
            all.push_back(office.job("q", seq).status);
        return all;
    }
    static void rerun(Office& office, std::uint64_t seq)
    {
        QVERIFY(office.ask<JobReport>(ChangeJob{"q", {Seq(seq)}, ChangeJob::Action::Rerun}));
    }
    static void setFilter(Office& office, const char* filter)
    {
        QueueRule rule;
        if (filter != nullptr)
            rule.filter = messaging::TopicFilter::parse(filter).value();
        office.set("q", rule);
    }
    /// Done, leased, dead, failed, cancelled, delayed, done beyond the position, and ready.
    static void fill(Office& office)
    {
        office.sendMany("q", 5);
        office.send("q", {}, 1h);
        office.sendMany("q", 2);
        QVERIFY(office.ask<JobReport>(ChangeJob{"q", {Seq(5)}, ChangeJob::Action::Cancel}));
        const auto taken = office.take("q", 5);
        office.done("q", {taken.at(0), taken.at(4)});
        office.settle("q", taken.at(2).lease, SettleAction::Dead);
        office.settle("q", taken.at(3).lease, SettleAction::Fail);
    }
    static Statuses afterPurge()
    {
        using enum JobStatus;
        return {Done, Purged, Purged, Failed, Cancelled, Purged, Done, Purged};
    }

private Q_SLOTS:
    void onlyOpenJobsBecomePurged()
    {
        for (const What what : {What::All, What::Queue}) {
            Office office;
            fill(office);
            QCOMPARE(purge(office, what), 4U);
            QVERIFY(statuses(office, 8) == afterPurge());
            office.restart();
            QVERIFY(statuses(office, 8) == afterPurge());
            office.restore();
            office.anotherLeads();
            office.send("q");
            QCOMPARE(seqs(office.take("q", 9)), Seqs{9});
            purge(office, what);
            QVERIFY(statuses(office, 8) == afterPurge());
            QCOMPARE(office.job("q", 7).job.attempts, 1U);
        }
    }

    void purgedJobsHaveAListOfTheirOwn()
    {
        Office office;
        fill(office);
        const auto listed = [&](JobStatus status, bool backwards = false) {
            Seqs all;
            const auto page = office.show(ShowJobs{.queue = "q", .status = status, .backwards = backwards});
            for (const JobReport& job : std::get<JobPage>(page).jobs)
                all.push_back(job.message->seq.value);
            return all;
        };
        purge(office, What::Dead);
        QCOMPARE(listed(JobStatus::Purged), Seqs{3});
        purge(office, What::All);
        QCOMPARE(listed(JobStatus::Purged), (Seqs{2, 3, 6, 8}));
        QCOMPARE(listed(JobStatus::Purged, true), (Seqs{8, 6, 3, 2}));
        QCOMPARE(listed(JobStatus::Done), (Seqs{1, 7}));
    }

    void aJobThatRunsAgainShowsItsLatestEnd()
    {
        Office office;
        fill(office);
        purge(office, What::Dead);
        purge(office, What::Queue);
        for (const std::uint64_t seq : {3U, 8U})
            rerun(office, seq);
        office.done("q", office.take("q", 9));
        rerun(office, 1);
        for (int round = 0; round < 2; ++round) {
            purge(office, What::All);
            QCOMPARE(office.job("q", 1).status, JobStatus::Purged);
            QCOMPARE(office.job("q", 3).status, JobStatus::Done);
            QCOMPARE(office.job("q", 8).status, JobStatus::Done);
        }
    }

    void aRemovedQueueIsNoQueueAndRunsOnlyLaterJobs()
    {
        Office office;
        fill(office);
        purge(office, What::Queue);
        office.send("q");
        office.restore();
        QVERIFY(office.ledger().all().empty() && !office.summary("q").exists);
        QCOMPARE(office.numbers("q"), (Seqs{1, 0, 0, 0, 0}));
        QCOMPARE(purge(office, What::Queue), 0U);
        office.set("q");
        QCOMPARE(seqs(office.take("q", 9)), Seqs{9});
    }

    void fromFirstReplaysARemovedQueueOnly()
    {
        Office office;
        office.sendMany("q", 2);
        office.done("q", office.take("q"));
        const ChangeQueue replay{.queue = "q", .fromFirst = true};
        QVERIFY(office.ask<QueueRule>(replay));
        QCOMPARE(office.summary("q").ready, 1U);
        purge(office, What::Queue);
        QCOMPARE(office.summary("q").ready, 0U);
        QVERIFY(office.ask<QueueRule>(replay));
        office.done("q", office.take("q", 9));
        QCOMPARE(office.summary("q").totals.done, 2U);
        QVERIFY(statuses(office, 2) == Statuses(2, JobStatus::Done));
    }

    void aFilterInBetweenNeitherRepeatsNorSkipsAJob()
    {
        Office office;
        office.send("q");
        office.done("q", office.take("q"));
        setFilter(office, "a/#");
        office.send("q");
        office.send("a/b");
        purge(office, What::All);
        purge(office, What::Queue);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{2});
        QCOMPARE(office.job("q", 1).status, JobStatus::Done);
    }

    void aPurgedJobOfARemovedQueueHoldsNoUniqueName()
    {
        Office office;
        office.set("q");
        QCOMPARE(office.sendJob({.unique = "u"}), 1U);
        purge(office, What::Queue);
        QCOMPARE(office.sendJob({.unique = "u"}), 2U);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{2});
    }

    void veryOldPurgesGiveUpTheirRowsAndShowNoFalseSuccess()
    {
        Office office;
        fill(office);
        for (std::size_t round = 0; round < 2 * PurgeTable::keptMax; ++round)
            purge(office, What::All);
        std::size_t kept = 0;
        const PurgeTable& purges = office.ledger().purges();
        for (auto one = purges.covering("q", {}); one; one = purges.next(*one))
            ++kept;
        QCOMPARE(kept, PurgeTable::keptMax + 1);
        QVERIFY(statuses(office, 8) == Statuses(8, JobStatus::Purged));
    }

    void positionsWithoutMessagesGo()
    {
        Office office;
        office.send("q");
        office.done("q", office.take("q"));
        purge(office, What::Queue);
        constexpr int queues = 200;
        for (int number = 0; number < queues; ++number) {
            const std::string name = "t" + std::to_string(number);
            const Seq seq = office.send(name);
            office.set(name);
            purge(office, What::Queue, name);
            office.commit({}, {messaging::Removal{{{seq, 1}}}});
        }
        int positions = 0;
        for (int number = 0; number < queues; ++number)
            positions += office.ledger().removedThrough("t" + std::to_string(number)) ? 1 : 0;
        QVERIFY2(positions <= 4, QByteArray::number(positions));
        QCOMPARE(office.ledger().removedThrough("q"), Seq(1));
    }

    void entriesOfRelease12KeepTheirEffect()
    {
        Office office;
        office.release = Release::V1_2;
        office.send("q");
        office.done("q", office.take("q"));
        purge(office, What::Queue);
        QCOMPARE(seqs(office.take("q")), Seqs{1});
        const auto isMarked = [&] {
            return std::ranges::count(office.store().parts().value(), messaging::release20Mark,
                                      &messaging::StatePart::key) > 0;
        };
        QVERIFY(!isMarked());
        office.release = Release::V2_0;
        purge(office, What::All);
        QVERIFY(isMarked());
        QCOMPARE((PurgeQueue{"q", What::Queue}.need().release), Release::V2_0);
    }

    void storedFormatsStayReadable()
    {
        const std::vector<messaging::Order> orders{messaging::SetQueue{"q", std::nullopt, true}};
        const std::string stored = QByteArray::fromHex("86140100808184066171f6f500").toStdString();
        QCOMPARE(QByteArray::fromStdString(messaging::encodeBatch({}, {}, orders, 20)).toHex(),
                 QByteArray::fromStdString(stored).toHex());
        QVERIFY(messaging::readBatch(stored).value().orders == orders);
        QVERIFY(!messaging::checkCommand(messaging::encodeBatch({}, {}, orders, 19)));

        Office office;
        office.sendMany("q", 2);
        office.done("q", office.take("q"));
        purge(office, What::Queue);
        const QueueRows& rows = office.state().machine().queues().rows();
        const auto row = rows.first(rows.key(0, 'W', messaging::hashOf("q")));
        QCOMPARE(QByteArrayView(row.value().value).toByteArray().toHex(), "4171020001010000f5");
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestPurges)
#include "tst_purges.moc"

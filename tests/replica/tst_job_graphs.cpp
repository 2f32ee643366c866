// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs that wait for others: when they run, what they get, and every way in which a predecessor can end.
#include "core/replica/Levels.h"
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobStatus;

class TestJobGraphs : public QObject
{
    Q_OBJECT

    using Ids = std::vector<std::string>;

    static Draft job(const std::string& queue, const std::string& id, const Ids& after = {},
                     const std::string& afterFailure = {})
    {
        Draft draft{{}, id, "s", queue, "1", {}};
        if (!after.empty())
            draft.job = messaging::JobOptions{.after = after, .afterFailure = afterFailure};
        return draft;
    }
    static SettleJobs graph(std::vector<Draft> drafts, const messaging::TokenPtr& principal = {})
    {
        return {{}, {}, std::move(drafts), {}, principal};
    }
    /// Returns the refusal; empty: the graph is stored.
    static std::string store(Office& office, std::vector<Draft> drafts,
                             const messaging::TokenPtr& principal = {})
    {
        return office.ask<Error>(graph(std::move(drafts), principal)).value_or(Error()).text;
    }
    static bool says(const std::string& text, const char* words)
    {
        return text.find(words) != std::string::npos;
    }
    static void finish(Office& office, const std::string& queue, SettleAction action = SettleAction::Done,
                       const std::string& result = {})
    {
        const Lease lease = office.take(queue).at(0).lease;
        office.ask<SettledJobs>(SettleJobs{queue, {{lease, action, {}, "why", result}}, {}});
    }
    static void change(Office& office, const std::string& queue, const std::string& id,
                       ChangeJob::Action action)
    {
        QVERIFY(office.ask<JobReport>(ChangeJob{queue, {{}, id}, action}));
    }
    static Seqs awaitingAndHeld(Office& office, const std::string& queue)
    {
        const QueueSummary summary = office.summary(queue);
        return {summary.awaiting, summary.held};
    }
    static Seqs removeWhatMayGo(Office& office)
    {
        Seqs removed;
        for (int round = 0; round < 8; ++round) {
            office.pass(10s);
            office.commit({}, {});
            const auto ranges = office.state().removals(office.stamp())->found.ranges;
            for (const messaging::SeqRange& range : ranges) {
                for (Seq seq = range.first; seq < range.end(); ++seq)
                    removed.push_back(seq.value);
            }
            office.commit({}, {messaging::Removal{ranges}});
        }
        return removed;
    }
    /// Ends the job "a", the only one of the queue "parts", in that way.
    static void endWithoutSuccess(Office& office, const QByteArray& how)
    {
        if (how == "purged with its queue")
            office.set("parts");
        if (how == "dead" || how == "purged as dead")
            finish(office, "parts", SettleAction::Dead);
        if (how == "failed")
            finish(office, "parts", SettleAction::Fail);
        if (how == "cancelled")
            change(office, "parts", "a", ChangeJob::Action::Cancel);
        if (how == "purged as dead")
            office.ask<JobCount>(PurgeQueue{"parts", PurgeQueue::What::Dead});
        if (how == "purged")
            office.ask<JobCount>(PurgeQueue{"parts", PurgeQueue::What::All});
        if (how == "purged with its queue")
            office.ask<JobCount>(PurgeQueue{"parts", PurgeQueue::What::Queue});
        if (how == "removed")
            office.commit({}, {messaging::Removal{{{Seq(1), 1}}}});
    }

private Q_SLOTS:
    void aJobRunsAfterItsPredecessorsAndGetsTheirResultsInOrder()
    {
        Office office(tiny());
        QCOMPARE(store(office, {job("join", "sum", {"b", "a"}), job("x", "a"), job("y", "b")}), "");
        finish(office, "x", SettleAction::Done, "1");
        for (int round = 0; round < 3; ++round) {
            QCOMPARE(seqs(office.take("join")), Seqs());
            QCOMPARE(office.numbers("join"), (Seqs{0, 0, 1, 0, 0}));
            QCOMPARE(awaitingAndHeld(office, "join"), (Seqs{1, 0}));
            QVERIFY(!office.summary("join").oldestAge);
            QCOMPARE(office.job("join", 1).awaited.open, 1U);
            QCOMPARE(office.job("y", 3).successors.jobs.at(0).id, "sum");
            round == 0 ? office.restart() : office.restore();
        }
        QCOMPARE(seqs(office.take("join")), Seqs());
        office.pass(1h);
        finish(office, "y", SettleAction::Done, "2");
        QCOMPARE(office.news, Ids{"join"});
        QCOMPARE(office.summary("join").oldestAge, Duration::zero());
        const Relatives got = office.take("join").at(0).predecessors;
        QCOMPARE((Ids{got.jobs.at(0).id, got.jobs[0].outcome, got.jobs.at(1).queue, got.jobs[1].outcome}),
                 (Ids{"b", "2", "x", "1"}));
        QCOMPARE(awaitingAndHeld(office, "join"), (Seqs{0, 0}));
    }

    void aPredecessorMayBeDoneAlreadyAndMayBeNamedTwice()
    {
        Office office;
        office.send("parts");
        finish(office, "parts", SettleAction::Done, "7");
        QCOMPARE(store(office, {job("join", "sum", {"m1", "m1"})}), "");
        QCOMPARE(office.job("join", 2).awaited.total, 1U);
        QCOMPARE(office.take("join").at(0).predecessors.jobs.at(1).outcome, "7");
    }

    void everyEndWithoutSuccessFollowsTheChoice_data()
    {
        QTest::addColumn<QByteArray>("how");
        QTest::addColumn<bool>("endsFirst");
        for (const char* how :
             {"dead", "failed", "cancelled", "purged", "purged as dead", "purged with its queue", "removed"})
            QTest::newRow(how) << QByteArray(how) << false;
        for (const char* how :
             {"dead", "failed", "cancelled", "purged", "purged as dead", "purged with its queue"})
            QTest::addRow("%s before", how) << QByteArray(how) << true;
    }
    void everyEndWithoutSuccessFollowsTheChoice()
    {
        QFETCH(QByteArray, how);
        QFETCH(bool, endsFirst);
        Office office(tiny());
        QCOMPARE(store(office, {job("parts", "a")}), "");
        if (endsFirst)
            endWithoutSuccess(office, how);
        QCOMPARE(store(office, {job("held", "h", {"a"}), job("cancelled", "c", {"a"}, "cancel"),
                                job("run", "r", {"a"}, "run"), job("cancelled", "c2", {"c"}, "cancel")}),
                 "");
        if (!endsFirst)
            endWithoutSuccess(office, how);
        const std::string state = how.split(' ').first().toStdString();
        for (int round = 0; round < 2; ++round, office.restore()) {
            QCOMPARE(awaitingAndHeld(office, "held"), (Seqs{1, 1}));
            QVERIFY(office.job("held", 2).awaited.whyHeld.ends_with(state));
            QCOMPARE(office.job("cancelled", 3).status, JobStatus::Cancelled);
            QCOMPARE(office.job("cancelled", 5).job.note,
                     R"(its predecessor "c" in the queue "cancelled" was cancelled)");
        }
        QCOMPARE(nameOf(office.take("run").at(0).predecessors.jobs.at(0).state), state);
        QCOMPARE(seqs(office.take("held")), Seqs());
    }

    void revivingThePredecessorLetsTheRestGoOn()
    {
        Office office;
        QCOMPARE(
            store(office, {job("parts", "a"), job("join", "b", {"a"}), job("last", "c", {"b"}, "cancel")}),
            "");
        finish(office, "parts", SettleAction::Dead);
        QCOMPARE(awaitingAndHeld(office, "last"), (Seqs{1, 0}));
        office.ask<JobCount>(ReviveJobs{"parts", {}});
        QCOMPARE(awaitingAndHeld(office, "join"), (Seqs{1, 0}));
        finish(office, "parts", SettleAction::Fail);
        change(office, "parts", "a", ChangeJob::Action::Rerun);
        finish(office, "parts");
        finish(office, "join");
        change(office, "join", "b", ChangeJob::Action::Rerun);
        QCOMPARE(seqs(office.take("last")), Seqs());
        finish(office, "join");
        QCOMPARE(seqs(office.take("last")), Seqs{3});
    }

    void aCancelledSuccessorWaitsAgainWhenItIsRerun()
    {
        Office office;
        QCOMPARE(store(office, {job("parts", "a"), job("join", "b", {"a"}, "cancel")}), "");
        finish(office, "parts", SettleAction::Dead);
        change(office, "join", "b", ChangeJob::Action::Rerun);
        QCOMPARE(awaitingAndHeld(office, "join"), (Seqs{1, 1}));
        office.ask<JobCount>(ReviveJobs{"parts", {}});
        QCOMPARE(seqs(office.take("join")), Seqs());
        finish(office, "parts");
        QCOMPARE(seqs(office.take("join")), Seqs{2});
    }

    void anOperatorRunsAHeldJobWithoutTheFailedButNotBeforeTheOpenOnes()
    {
        Office office;
        QCOMPARE(store(office, {job("parts", "a"), job("parts", "b"), job("join", "c", {"a", "b"})}), "");
        change(office, "join", "c", ChangeJob::Action::Reschedule); // it is not held yet
        finish(office, "parts", SettleAction::Dead);
        QCOMPARE(awaitingAndHeld(office, "join"), (Seqs{1, 1}));
        change(office, "join", "c", ChangeJob::Action::Reschedule);
        QCOMPARE(awaitingAndHeld(office, "join"), (Seqs{1, 0}));
        finish(office, "parts");
        QCOMPARE(office.take("join").at(0).predecessors.jobs.at(0).outcome, "why");
    }

    void aFlawedGraphIsRefusedWhole()
    {
        Office office;
        office.send("gone");
        office.send("all");
        office.commit({}, {messaging::Removal{{{Seq(1), 1}}}});
        Draft first = job("q", "a", {"b"});
        Draft second = job("q", "b");
        first.key = second.key = "k";
        Draft elsewhere = job("q", "b", {"a"});
        elsewhere.idSpace = "other";
        Draft unique = job("q", "b", {"a"});
        unique.job->unique = "u";
        const std::vector<std::pair<std::vector<Draft>, const char*>> cases{
            {{job("q", "a", {"a"})}, "waits for itself"},
            {{job("q", "ok"), job("q", "a", {"c"}), job("r", "b", {"a", "ok"}), job("q", "c", {"b"})},
             "cycle"},
            {{first, second}, "earlier ones of its key"},
            {{job("q", "a"), job("q", "b", {"a", "typo"})},
             R"(waits for "typo", and no message has that id)"},
            {{job("q", "a"), elsewhere}, "no message has that id"},
            {{job("q", "a"), unique, job("q", "c", {"b"})}, "is unique and has predecessors"},
            {{job("q", "a", {"m1"})}, "no longer kept"},
            {{job("q", "a", {"m2"})}, "is in no queue"}};
        for (const auto& [drafts, words] : cases) {
            const std::string why = store(office, drafts);
            QVERIFY2(says(why, words), why.c_str());
        }
        QCOMPARE(office.state().machine().applied().lastSeq, Seq(2));
        QVERIFY(office.ledger().all().empty());
        QCOMPARE(store(office, {second, first, job("q", "c", {"a", "b"}), job("q", "d", {"a", "c"})}), "");
    }

    void aTokenWaitsOnlyForJobsWhoseResultsItMaySee()
    {
        using messaging::Act;
        Office office;
        office.send("secret");
        const auto tokenWith = [](std::vector<messaging::Grant> grants) {
            return std::make_shared<const messaging::Token>(
                messaging::Token{"t", {}, {}, std::move(grants), {}, {}});
        };
        const auto sender = tokenWith({{Act::Send, "q"}});
        const std::string why = store(office, {job("q", "a", {"m1"})}, sender);
        QVERIFY(says(why, "may not see the result") && !says(why, "secret"));
        QVERIFY(says(store(office, {job("q", "a"), job("q", "b", {"a"})}, sender), R"(for the queue "q")"));
        const auto worker = tokenWith({{Act::Send, "q"}, {Act::Consume, "secret"}});
        QCOMPARE(store(office, {job("q", "a", {"m1"})}, worker), "");
        QCOMPARE(office.job("secret", 1).successors.jobs.size(), 1U);
        QVERIFY(
            std::get<JobReport>(office.show(ShowJob{"secret", {Seq(1)}, worker})).successors.jobs.empty());
        finish(office, "secret", SettleAction::Done, "7");
        const auto resultFor = [&](std::vector<messaging::Grant> grants) {
            const ShowJob show{"q", {Seq(2)}, tokenWith(std::move(grants))};
            return std::get<JobReport>(office.show(show)).predecessors.jobs.at(0).outcome;
        };
        QCOMPARE(resultFor({{Act::Send, "q"}, {Act::Read, "q"}}), "");
        QCOMPARE(resultFor({{Act::Send, "q"}, {Act::Read, "q"}, {Act::Consume, "secret"}}), "7");
        QCOMPARE(resultFor({{Act::Consume, "q"}}), "7");
    }

    void aDuplicateStandsForItsFirstCopyAndAUniqueJobForItsHolder()
    {
        Office office;
        office.send("old");
        office.sendJob({.unique = "u"}, "parts");
        Draft unique = job("parts", "yields");
        unique.job = messaging::JobOptions{.unique = "u"};
        Draft repeat = job("old", "m1");
        repeat.keepFirst = true;
        const std::vector drafts{repeat, unique, job("join", "sum", {"m1", "yields"})};
        QCOMPARE(store(office, drafts), "");
        finish(office, "parts");
        QCOMPARE(seqs(office.take("join")), Seqs());
        finish(office, "old");
        QCOMPARE(seqs(office.take("join")), Seqs{3});
    }

    void aRepeatIsNoFlawAfterItsPredecessorsHaveGone()
    {
        Office office;
        const std::vector drafts{job("parts", "a"), job("join", "b", {"a"})};
        QCOMPARE(store(office, drafts), "");
        office.commit({}, {messaging::Removal{{{Seq(1), 2}}}});
        QCOMPARE(store(office, drafts), "");
        QCOMPARE(office.state().machine().applied().lastSeq, Seq(2));
    }

    void aWorkerSendsAGraphWithItsResultAndMayBeAPredecessorItself()
    {
        Office office;
        office.send("plan");
        SettleJobs request = graph({job("parts", "a"), job("join", "b", {"a", "m1", "typo"})});
        request.queue = "plan";
        request.results = {{office.take("plan").at(0).lease, SettleAction::Done, {}, {}, "5"}};
        QVERIFY(office.ask<Error>(request));
        QCOMPARE(office.job("plan", 1).status, JobStatus::Leased);
        request.send[1] = job("join", "b", {"a", "m1"});
        request.linking = std::make_shared<Linking>();
        QVERIFY(office.ask<SettledJobs>(request));
        finish(office, "parts");
        QCOMPARE(office.take("join").at(0).predecessors.jobs.at(1).outcome, "5");
    }

    void resultsOutlastKeepDoneUntilTheSuccessorEndsAndThenNothingStays()
    {
        Office office;
        for (const char* queue : {"parts", "join"})
            office.set(queue, {.keepDone = 0s});
        QCOMPARE(store(office, {job("parts", "a"), job("parts", "b"), job("join", "c", {"a"})}), "");
        finish(office, "parts", SettleAction::Done, "1");
        finish(office, "parts");
        QCOMPARE(removeWhatMayGo(office), Seqs{2});
        const LeasedMessage join = office.take("join").at(0);
        QCOMPARE(join.predecessors.jobs.at(0).outcome, "1");
        office.done("join", {join});
        QCOMPARE(removeWhatMayGo(office).size(), 2U);
        office.restart();
        QVERIFY(!office.state().machine().queues().graph().wasUsed());
        for (const char list : {'J', 'K', 'L', 'M', 'N', 'P', 'Q'}) {
            const QueueRows& rows = office.state().machine().queues().rows();
            QVERIFY(!rows.first(rows.key(0, list)));
        }
    }

    /// A member of release 1.1 could not read these, or would ignore what they ask for.
    void graphsAndGroupsAwaitTheUpgradeOfAllMembers()
    {
        JobResult putOff{{}, SettleAction::Return, 1s, {}};
        putOff.putsOffGroup = true;
        ChangeQueue exception{"q"};
        exception.group.emplace().set(&Group::name, "a");
        ChangeQueue limit{"q"};
        limit.rule.set(&QueueRule::groupConcurrency, 1);
        for (const LeaderRequest& request : std::vector<LeaderRequest>{
                 SendGraph{{job("q", "a")}}, SettleJobs{"q", {}, {job("q", "b", {"a"})}},
                 SettleJobs{"q", {putOff}, {}}, exception, limit})
            QCOMPARE(replica::needOf(request).release, Release::V1_2);
    }

    void aResultThatIsGoneIsNotTakenForNone()
    {
        Office office;
        QCOMPARE(store(office, {job("parts", "a"), job("parts", "b"), job("join", "c", {"a", "b"})}), "");
        finish(office, "parts", SettleAction::Done, "1");
        finish(office, "parts");
        office.commit({}, {messaging::Removal{{{Seq(1), 1}}}});
        office.restart();
        const std::vector<Relative> jobs = office.take("join").at(0).predecessors.jobs;
        QVERIFY(jobs.at(0).state == LinkState::Done && jobs.at(0).isRemoved);
        QVERIFY(!jobs.at(1).isRemoved);
    }

    void retentionSparesAPredecessorWhileItsSuccessorIsOnItsWay()
    {
        Office office;
        office.set("parts", {.keepDone = 0s});
        office.send("parts");
        finish(office, "parts");
        std::vector<QueueRequest> requests{graph({job("join", "b", {"m1"})})};
        QVERIFY(office.state().dispatcher().serve(requests, office.time()).ok());
        QVERIFY(office.state().dispatcher().isBeingLinked(Seq(1)));
        QCOMPARE(removeWhatMayGo(office), Seqs());
        requests.clear();
        QCOMPARE(removeWhatMayGo(office), Seqs{1});
    }

    void anAwaitingJobKeepsItsPlaceInItsKeyAndItsOwnTime()
    {
        Office office;
        Draft first = job("q", "b", {"a"});
        Draft second = job("q", "c");
        first.key = second.key = "k";
        first.delay = 1min;
        QCOMPARE(store(office, {job("parts", "a"), first, second}), "");
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, 2, 0, 0}));
        finish(office, "parts");
        QCOMPARE(office.numbers("q"), (Seqs{0, 1, 1, 0, 0}));
        QCOMPARE(seqs(office.take("q", 9)), Seqs());
        office.pass(1min);
        QCOMPARE(seqs(office.take("q", 9)), Seqs{2});
    }

    void aQueueWithAFilterCountsIfItIsTheOnlyOne()
    {
        Office office;
        office.set("images", {.filter = messaging::TopicFilter::parse("img/#").value()});
        QCOMPARE(store(office, {job("img/a", "a"), job("img/sum", "b", {"a"})}), "");
        QCOMPARE(office.ledger().all().size(), 1U);
        QCOMPARE(awaitingAndHeld(office, "images"), (Seqs{1, 0}));
        finish(office, "images");
        QCOMPARE(seqs(office.take("images")), Seqs{2});
        office.set("audit", {.filter = messaging::TopicFilter::parse("img/+").value()});
        QVERIFY(says(store(office, {job("q", "c", {"a"})}), "several queues"));
    }

    /// A wide join, a wide fan and a long chain, each of many more links than one entry or batch handles.
    void largeGraphsGoInStepsAlsoThroughAnElection()
    {
        constexpr std::uint64_t count = 1200;
        QueueLimits limits = tiny();
        limits.linkSteps = 50;
        Office office(limits);
        office.sendMany("parts", count);
        Ids parts;
        std::vector<Draft> drafts{job("root", "r")};
        for (std::uint64_t i = 1; i <= count; ++i) {
            parts.push_back("m" + std::to_string(i));
            drafts.push_back(job("fan", "f" + std::to_string(i), {"r"}));
            drafts.push_back(job("chain", "c" + std::to_string(i),
                                 {i == 1 ? "m1" : "c" + std::to_string(i - 1)}, "cancel"));
        }
        drafts.push_back(job("join", "sum", parts, "run"));
        QCOMPARE(store(office, drafts), "");
        finish(office, "root");
        office.ask<JobCount>(PurgeQueue{"parts", PurgeQueue::What::All});
        QVERIFY(office.summary("fan").ready < count);
        office.restore();
        for (int batches = 0; office.state().report().hasQueueUpkeep; ++batches) {
            QVERIFY(batches < 200);
            office.wait(1ms);
        }
        QCOMPARE(office.summary("fan").ready, count);
        QCOMPARE(office.summary("chain").totals.dropped, count);
        const LeasedMessage join = office.take("join").at(0);
        QCOMPARE(join.predecessors.next, 1000U);
        const ShowJob rest{
            .queue = "join", .job = {join.lease.seq}, .list = ShowJob::List::Predecessors, .after = 1000};
        const Relatives page = std::get<JobReport>(office.show(rest)).predecessors;
        QVERIFY(!page.next && page.jobs.size() == 200 && page.jobs.back().id == "m1200");
        QVERIFY(std::holds_alternative<Error>(
            office.show(ShowJob{.queue = "fan", .job = rest.job, .list = rest.list})));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestJobGraphs)
#include "tst_job_graphs.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flows: who belongs to one, how it is counted, cancelled and retried, and outputs that come in parts.
#include "core/queues/OutputParts.h"
#include "tests/replica/Office.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;
using messaging::JobOptions;
using messaging::JobStatus;

class TestFlows : public QObject
{
    Q_OBJECT

    using Drafts = std::vector<Draft>;

    static Draft job(const std::string& queue, const std::string& id, const JobOptions& options = {})
    {
        Draft draft{{}, id, "s", queue, "1", {}};
        if (options != JobOptions())
            draft.job = options;
        return draft;
    }
    /// The children "row-0" and so on, and the job "sum" that waits for them.
    static Drafts fanOut(int children, const std::string& prefix = "row-")
    {
        Drafts drafts;
        JobOptions join;
        for (int row = 0; row < children; ++row)
            drafts.push_back(job("rows", join.after.emplace_back(prefix + std::to_string(row))));
        drafts.push_back(job("sums", prefix + "sum", join));
        return drafts;
    }
    static SettledJobs send(Office& office, Drafts drafts)
    {
        return office.ask<SettledJobs>(SettleJobs{{}, {}, std::move(drafts)}).value_or(SettledJobs());
    }
    /// Sends the job "plan", and leases it.
    static Lease plan(Office& office, const JobOptions& options = {})
    {
        Draft first = job("plans", "plan", options);
        first.group = "acme";
        send(office, {first});
        return office.take("plans").at(0).lease;
    }
    static SettleJobs returning(const Lease& lease, Drafts output, const std::string& queue = "plans")
    {
        return {queue, {{lease, SettleAction::Done, {}, {}}}, std::move(output)};
    }
    static FlowReport flow(Office& office, const std::string& id = "plan")
    {
        return std::get<FlowReport>(office.show(ShowFlow{{{}, id}}));
    }
    /// Such as "running: 2 waiting, 1 done".
    static std::string summary(Office& office, const std::string& id = "plan")
    {
        const FlowReport report = flow(office, id);
        std::string text = std::string(flowStateNames.at(std::to_underlying(report.state))) + ':';
        for (std::size_t state = 0; state < memberStateNames.size(); ++state) {
            if (const std::uint64_t jobs = report.flow.count(static_cast<MemberState>(state)))
                text += (text.ends_with(':') ? " " : ", ") + std::to_string(jobs) + ' ' +
                        std::string(memberStateNames.at(state));
        }
        return text;
    }
    static std::string refusal(Office& office, const QueueRequest& request)
    {
        return office.ask<Error>(request).value_or(Error()).text;
    }
    static ChangeFlow cancel(const std::string& id = "plan") { return {{{}, id}, true}; }
    static ChangeFlow retry(const std::string& id = "plan") { return {{{}, id}, false}; }
    static void end(Office& office, const std::string& queue, SettleAction action = SettleAction::Done)
    {
        office.settle(queue, office.take(queue).at(0).lease, action);
    }
    /// Has the leader begin batches without a request.
    static void idle(Office& office, int batches)
    {
        for (; batches > 0; --batches)
            (void)office.ask<JobCount>(ReviveJobs{"none", {}});
    }
    /// Commits an output, and stops before any of it is stored.
    static void commit(Office& office, const Lease& lease, Drafts output)
    {
        OutputParts parts = cutOutput(returning(lease, std::move(output)), 2).value();
        for (; parts.size() > 1; parts.pop_front())
            QVERIFY(office.ask<SettledJobs>(parts.front()));
        office.commit({},
                      office.state().dispatcher().serve({parts.front()}, office.time()).value().operations);
    }
    static Seq lastSeq(Office& office) { return office.state().machine().applied().lastSeq; }

private Q_SLOTS:
    void whatAJobReturnsJoinsItsFlowAndInheritsFromIt()
    {
        Office office(tiny());
        const Lease lease = plan(office, {.ref = "import-12"});
        QCOMPARE(summary(office), "running: 1 leased");
        Drafts output = fanOut(2);
        output[1].group = "own";
        output.push_back(job("events", "event"));
        QVERIFY(office.ask<SettledJobs>(returning(lease, output)));
        for (const char* id : {"plan", "row-1", "row-sum"}) {
            QCOMPARE(summary(office, id), "running: 2 waiting, 1 awaiting, 1 done");
            office.restore();
        }
        auto rows = office.take("rows", 2);
        if (rows.at(0).lease.seq > rows.at(1).lease.seq) // their groups take turns
            std::swap(rows[0], rows[1]);
        QCOMPARE(rows.at(0).message->message.group, "acme");
        QCOMPARE(rows.at(0).message->message.job->ref, "import-12");
        QCOMPARE(rows.at(1).message->message.group, "own");
        QCOMPARE(office.job("events", 5).message->message.group, "");
        QCOMPARE(office.ask<SettledJobs>(returning(lease, output))->sent.size(), output.size()); // a repeat

        QVERIFY(office.ask<SettledJobs>(returning(rows.at(0).lease, {job("sums", "more")}, "rows")));
        office.done("rows", {rows.at(1)});
        office.done("sums", office.take("sums", 2));
        QCOMPARE(summary(office, "more"), "done: 5 done");
        office.commit({}, {messaging::Removal{{{Seq(1), 5}}}});
        QCOMPARE(summary(office), "done: 5 done");
        office.commit({}, {messaging::Removal{{{Seq(6), 1}}}});
        QVERIFY(std::get<FlowPage>(office.show(ShowFlows())).flows.empty());
    }

    void aStoppedJobFreesItsNameAlsoBeforeItsQueueHasAWorker()
    {
        Office office;
        send(office, {job("plans", "plan", {.unique = "u", .uniqueFor = "flow"})});
        QVERIFY(office.ask<FlowReport>(cancel()));
        QCOMPARE(office.job("plans", 1).status, JobStatus::Cancelled);
        send(office, {job("plans", "next", {.unique = "u", .failFast = true, .uniqueFor = "flow"})});
        QVERIFY(office.ask<SettledJobs>(returning(office.take("plans").at(0).lease,
                                                  {job("plans", "a"), job("new", "b"), job("new", "c")})));
        end(office, "plans", SettleAction::Dead);
        QCOMPARE(office.job("new", 4).status, JobStatus::Cancelled);
        QCOMPARE(office.ask<FlowReport>(retry("next")).value().retried, 3U);
    }

    void aFailureThatFailsFastTakesNoJobOfItsFlowAlong()
    {
        Office office;
        QVERIFY(office.ask<SettledJobs>(returning(plan(office, {.failFast = true}), fanOut(2))));
        SettleJobs request{"rows", {{office.take("rows").at(0).lease, SettleAction::Dead, {}, {}}}, {}};
        request.take.emplace().queue = "rows";
        QVERIFY(office.ask<SettledJobs>(request).value().taken.messages.empty());
        QCOMPARE(summary(office), "failed: 1 dead, 2 cancelled, 1 done");
    }

    void anEndedFlowStaysSoWhileAnotherHasItsName()
    {
        Office office;
        const JobOptions unique{.unique = "u", .attempts = 1, .uniqueFor = "flow"};
        const Lease late = plan(office, unique);
        office.wait(11s);
        send(office, {job("plans", "second", unique)});
        QVERIFY(!office.ask<SettledJobs>(returning(late, fanOut(1))).value().results.at(0).lost.empty());
        QVERIFY(office.ask<SettledJobs>(returning(office.take("plans").at(0).lease, fanOut(1))));
        end(office, "rows", SettleAction::Dead);
        send(office, {job("plans", "third", unique)});
        for (const QueueRequest& request :
             {QueueRequest(ChangeJob{"sums", {{}, "row-sum"}, ChangeJob::Action::Reschedule}),
              QueueRequest(retry()),
              QueueRequest(SettleJobs{{}, {}, {job("rows", "more", {.flow = "second"})}})})
            QVERIFY(refusal(office, request).contains("unique name now belongs to seq 5"));
    }

    void messagesToAnInboxAreNoJobs()
    {
        Office office;
        office.commit({}, {messaging::SetCursor{"events", Seq()}});
        QVERIFY(office.ask<SettledJobs>(returning(plan(office), {job("events", "a"), job("events", "b")})));
        QCOMPARE(summary(office), "done: 1 done");
    }

    void aJobOutsideAnyFlowLeavesNoRow()
    {
        Office office;
        QVERIFY(office.ask<SettledJobs>(returning(plan(office), {job("answers", "answer")})));
        QCOMPARE(summary(office), "done: 1 done");
        QVERIFY(!office.state().machine().queues().flows().wasUsed());
    }

    void aGraphInheritsOnlyWhatItsJobsAgreeOn()
    {
        Office office;
        Drafts graph = fanOut(2);
        graph[0].job = JobOptions{.ref = "report"};
        graph[0].group = "one";
        graph[1].group = "other";
        send(office, graph);
        QCOMPARE(office.job("sums", 3).message->message.group, "");
        QCOMPARE(office.job("sums", 3).message->message.job->ref, "report");
        QVERIFY(send(office, graph).sent.size() == 3 && lastSeq(office) == Seq(3));

        send(office, {job("rows", "late", {.flow = "row-1"}), job("rows", "apart", {})});
        send(office, {job("sums", "outside", {.after = {"row-0"}})});
        QCOMPARE(summary(office, "late"), "running: 4 waiting, 1 awaiting");
        QVERIFY(refusal(office, SettleJobs{{}, {}, {job("rows", "lost", {.flow = "typo"})}})
                    .contains("no kept job"));
    }

    void aCancelledJobReturnsNothing_data()
    {
        QTest::addColumn<bool>("isOfFlow");
        QTest::newRow("the job") << false;
        QTest::newRow("its flow") << true;
    }
    void aCancelledJobReturnsNothing()
    {
        QFETCH(const bool, isOfFlow);
        Office office;
        const Lease lease = plan(office);
        QVERIFY(isOfFlow ? office.ask<FlowReport>(cancel()).has_value()
                         : office.ask<JobReport>(ChangeJob{"plans", {lease.seq}, ChangeJob::Action::Stop})
                               .has_value());
        QVERIFY(office.settle("plans", lease, SettleAction::Check).results.at(0).isCancelled);
        for (int repeat = 0; repeat < 2; ++repeat)
            QVERIFY(office.ask<SettledJobs>(returning(lease, fanOut(2)))->results.at(0).isCancelled);
        QCOMPARE(lastSeq(office), Seq(1));
        QCOMPARE(summary(office), "cancelled: 1 cancelled");
    }

    void aCancellationIsFinalFromItsFirstEntryOn()
    {
        QueueLimits limits = tiny();
        limits.flowSteps = 1;
        Office office(limits);
        QVERIFY(office.ask<SettledJobs>(returning(plan(office), fanOut(30))));
        end(office, "rows", SettleAction::Dead);
        const auto running = office.take("rows", 2);
        QCOMPARE(office.ask<FlowReport>(cancel("row-7"))->state, FlowState::Stopping);
        office.anotherLeads();
        office.restart();
        QCOMPARE(seqs(office.take("rows", 30)), Seqs());
        office.settle("rows", running.at(0).lease, SettleAction::Retry);
        office.done("rows", {running.at(1)});
        idle(office, 5);
        QCOMPARE(summary(office), "cancelled: 30 cancelled, 2 done");
        QCOMPARE(office.numbers("rows"), (Seqs{0, 0, 0, 0, 0}));
        QCOMPARE(office.job("rows", 9).job.note, "its flow was cancelled");
        QVERIFY(refusal(office, retry()).contains("final"));
        QVERIFY(refusal(office, ChangeJob{"plans", {Seq(1)}, ChangeJob::Action::Rerun}).contains("final"));
        QVERIFY(refusal(office, SettleJobs{{}, {}, {job("rows", "late", {.flow = "plan"})}})
                    .contains("cancelled"));
    }

    void aFlowFailsFastAndIsRetried()
    {
        Office office(tiny());
        QVERIFY(office.ask<SettledJobs>(returning(plan(office, {.failFast = true}), fanOut(20))));
        end(office, "rows");
        const Lease running = office.take("rows").at(0).lease;
        end(office, "rows", SettleAction::Dead);
        QCOMPARE(summary(office), "stopping: 1 leased, 1 dead, 18 cancelled, 2 done");
        QVERIFY(refusal(office, retry()).contains("still stopping"));
        office.settle("rows", running, SettleAction::Retry);
        QCOMPARE(flow(office).state, FlowState::Failed);
        QCOMPARE(flow(office).holdups.at(0).id, "row-2");
        QCOMPARE(flow(office).holdups.at(0).reason, "why");

        QCOMPARE(office.ask<FlowReport>(retry())->retried, 20U);
        QCOMPARE(summary(office), "running: 19 waiting, 1 awaiting, 2 done");
        office.done("rows", office.take("rows", 20));
        end(office, "sums");
        QCOMPARE(summary(office), "done: 22 done");
    }

    void aPurgeFailsTheFlow()
    {
        Office office;
        QVERIFY(office.ask<SettledJobs>(returning(plan(office), fanOut(3))));
        QVERIFY(office.ask<JobCount>(PurgeQueue{"rows"}));
        QCOMPARE(summary(office), "failed: 1 held, 3 cancelled, 1 done");
        QCOMPARE(office.ask<FlowReport>(retry())->retried, 3U);
        QCOMPARE(summary(office), "running: 3 waiting, 1 awaiting, 1 done");
    }

    void aUniqueNameHoldsUntilItsFlowHasEnded()
    {
        Office office;
        const JobOptions unique{.unique = "acme", .uniqueFor = "flow"};
        QVERIFY(office.ask<SettledJobs>(returning(plan(office, unique), fanOut(1))));
        QCOMPARE(office.sendJob({.unique = "acme"}, "plans"), 0U);
        const SettledJobs second = send(office, {job("plans", "again", unique), job("rows", "with it")});
        QVERIFY(second.sent.at(1).yielded && second.sent.at(1).seq == Seq(1) && lastSeq(office) == Seq(3));

        end(office, "rows", SettleAction::Dead);
        QCOMPARE(office.sendJob(unique, "plans"), 4U);
        QVERIFY(refusal(office, retry()).contains("belongs to seq 4"));
        end(office, "plans");
        QCOMPARE(office.ask<FlowReport>(retry())->retried, 1U);
        QCOMPARE(office.sendJob(unique, "plans"), 0U);
    }

    void theNameOfAnyJobKeepsTwoFlowsApart_data()
    {
        QTest::addColumn<bool>("isOnFirst");
        QTest::newRow("the first job") << true;
        QTest::newRow("a later job") << false;
    }

    void theNameOfAnyJobKeepsTwoFlowsApart()
    {
        QFETCH(const bool, isOnFirst);
        Office office;
        const JobOptions unique{.unique = "acme", .uniqueFor = "flow"};
        const auto sendGraph = [&](const std::string& id) {
            Drafts graph{job("plans", id + "-plan", unique), job("rows", id, {.name = "row"})};
            if (!isOnFirst)
                std::ranges::reverse(graph);
            return !send(office, graph).sent.at(0).yielded;
        };
        const auto isRefused = [&](const std::string& id) {
            return refusal(office, retry(id)).contains("unique name now belongs to seq");
        };
        QVERIFY(sendGraph("old"));
        end(office, "plans");
        end(office, "rows", SettleAction::Dead);
        QVERIFY(sendGraph("new"));
        QVERIFY(isRefused("old"));

        end(office, "plans");
        end(office, "rows", SettleAction::Dead);
        QCOMPARE(office.ask<FlowReport>(retry("old")).value().retried, 1U);
        QVERIFY(isRefused("new"));
        QVERIFY(!sendGraph("third"));

        end(office, "rows", SettleAction::Dead);
        QVERIFY(office.ask<JobCount>(ReviveJobs{"rows", {}}));
        QCOMPARE(summary(office, "old"), "running: 1 waiting, 1 done");
        QCOMPARE(summary(office, "new"), "failed: 1 dead, 1 done");
    }

    void aSuccessorWaitsForARerunAlsoBeforeItIsTold()
    {
        QueueLimits limits;
        limits.linkSteps = 1;
        Office office(limits);
        Drafts graph{job("rows", "row")};
        for (const char* id : {"a", "b", "c"})
            graph.push_back(job("sums", id, {.after = {"row"}}));
        send(office, graph);
        end(office, "rows");
        idle(office, 3);
        QCOMPARE(office.numbers("sums").at(0), 3U);
        const ChangeJob rerun{"rows", {Seq(1)}, ChangeJob::Action::Rerun};
        office.commit({}, office.state().dispatcher().serve({rerun}, office.time()).value().operations);
        QCOMPARE(seqs(office.take("sums", 3)), Seqs());
        end(office, "rows");
        idle(office, 3);
        QCOMPARE(seqs(office.take("sums", 3)), (Seqs{2, 3, 4}));
    }

    void aReleaseForgivesOnlyTheFailuresSoFar()
    {
        Office office;
        send(office, fanOut(2));
        const ChangeJob run{"sums", {Seq(3)}, ChangeJob::Action::Reschedule};
        end(office, "rows", SettleAction::Dead);
        QVERIFY(office.ask<JobReport>(run)->awaited.whyHeld.empty());
        office.restore();
        end(office, "rows", SettleAction::Dead);
        QVERIFY(office.job("sums", 3).awaited.whyHeld.contains("row-1"));
        QVERIFY(office.ask<JobReport>(run));
        QVERIFY(office.ask<JobCount>(ReviveJobs{"rows", {Seq(1)}}));
        end(office, "rows", SettleAction::Dead);
        QVERIFY(office.job("sums", 3).awaited.whyHeld.contains("row-0"));
        QVERIFY(office.ask<JobReport>(run));
        QVERIFY(office.ask<JobCount>(PurgeQueue{"rows", PurgeQueue::What::Dead})); // that is no new failure
        QCOMPARE(seqs(office.take("sums")), Seqs{3});
    }

    void aReplacedJobIsNotRevived()
    {
        Office office;
        const JobOptions sync{.unique = "sync", .replace = true};
        office.sendJob(sync);
        end(office, "q", SettleAction::Dead);
        office.sendJob(sync);
        office.sendJob(sync);
        end(office, "q");
        for (const std::uint64_t seq : {1U, 2U})
            QVERIFY(refusal(office, ChangeJob{"q", {Seq(seq)}, ChangeJob::Action::Rerun})
                        .contains("was replaced"));
        QCOMPARE(office.ask<JobCount>(ReviveJobs{"q", {}})->jobs, 0U);
        QCOMPARE(office.numbers("q"), (Seqs{0, 0, 0, 0, 0}));
        QVERIFY(office.ask<JobReport>(ChangeJob{"q", {Seq(3)}, ChangeJob::Action::Rerun}));
    }

    void aCycleThroughAUniqueNameIsRefused()
    {
        Office office;
        Drafts graph{job("q", "first", {.unique = "u", .after = {"middle"}}),
                     job("q", "alias", {.unique = "u"}), job("q", "middle", {.after = {"alias"}})};
        graph[1].key = "another";
        QVERIFY(refusal(office, SettleJobs{{}, {}, graph}).contains("cycle"));
    }

    void aKeyIsKeptWhileItsWorkerSaysThatTheHandlerRuns()
    {
        Office office;
        office.set("q", {.backoff = {0s}, .maxTime = 1s});
        office.send("q", "account");
        office.send("q", "account");
        office.send("q");
        const auto taken = office.take("q", 3);
        office.wait(2s);
        QVERIFY(!office.settle("q", taken.at(1).lease, SettleAction::Stopping).results.at(0).lost.empty());
        office.done("q", office.take("q", 3));
        for (int round = 0; round < 3; ++round) {
            QVERIFY(!office.settle("q", taken.at(0).lease, SettleAction::Extend).results.at(0).lost.empty());
            QCOMPARE(office.settle("q", taken.at(0).lease, SettleAction::Stopping).results.at(0).lost, "");
            office.wait(8s);
            QCOMPARE(seqs(office.take("q", 3)), Seqs());
        }
        office.wait(3s); // the worker has died
        QCOMPARE(seqs(office.take("q", 3)), Seqs{1});
    }

    void aCommittedOutputIsStoredWholeByAnyLeader()
    {
        Office office(tiny());
        const Lease lease = plan(office);
        office.set("rows", {.keepDone = 0s});
        const std::uint64_t holder = office.sendJob({.unique = "taken"}, "rows");
        Drafts output = fanOut(9);
        output[0].job = JobOptions{.unique = "taken"};
        commit(office, lease, output);
        QCOMPARE(lastSeq(office), Seq(2));
        QCOMPARE(summary(office), "running: 1 done");
        idle(office, 1);
        QCOMPARE(office.state().machine().queues().flowJobs().neededBy(Seq(3)), "plans");
        for (int part = 0; part < 20; ++part) {
            part % 2 == 0 ? office.restore() : office.anotherLeads();
            idle(office, 2);
        }
        QCOMPARE(summary(office), "running: 8 waiting, 1 awaiting, 1 done");
        const OutputParts repeat = cutOutput(returning(lease, output), 2).value();
        for (const SettleJobs& part : repeat)
            QCOMPARE(office.ask<SettledJobs>(part)->results.at(0).lost, "");
        const auto rows = office.take("rows", 20);
        QCOMPARE(rows.back().message->message.group, "acme");
        office.done("rows", rows);
        const auto predecessors = office.take("sums").at(0).predecessors.jobs;
        QCOMPARE(predecessors.size(), 9U);
        QCOMPARE(predecessors.front().seq.value, holder);
    }

    void thePartsOfALostAttemptNeverRun()
    {
        Office office(tiny());
        const Lease first = plan(office);
        const OutputParts parts = cutOutput(returning(first, fanOut(5, "old-")), 2).value();
        QVERIFY(office.ask<SettledJobs>(parts.at(0)));
        QVERIFY(refusal(office, parts.at(2)).contains("repeat the request"));
        office.wait(1min);
        QVERIFY(office.state().machine().queues().outputs().all().empty());
        office.wait(2s);
        commit(office, office.take("plans").at(0).lease, fanOut(3));
        QVERIFY(!office.ask<SettledJobs>(parts.at(1))->results.at(0).lost.empty());
        idle(office, 5);
        QCOMPARE(summary(office), "running: 3 waiting, 1 awaiting, 1 done");
        QCOMPARE(lastSeq(office), Seq(5));
    }

    void aCancellationEndsAnOutput()
    {
        Office office;
        commit(office, plan(office), fanOut(20));
        QVERIFY(office.ask<FlowReport>(cancel()));
        const Seq last = lastSeq(office);
        idle(office, 20);
        QCOMPARE(lastSeq(office), last);
        QCOMPARE(flow(office).state, FlowState::Cancelled);
        QVERIFY(office.state().machine().queues().outputs().all().empty());
    }

    void aLargeOutputIsCheckedAsAWhole()
    {
        Drafts reversed = fanOut(4);
        std::ranges::reverse(reversed);
        QVERIFY(cutOutput(returning({}, reversed), 2).error().text.contains("predecessors first"));
        Drafts twice = fanOut(4);
        twice.push_back(job("other", "row-0"));
        QVERIFY(cutOutput(returning({}, twice), 2).error().text.contains("another message has the id"));

        Office office;
        Drafts typo = fanOut(4);
        typo.back().job->after.emplace_back("typo");
        std::string why;
        const OutputParts parts = cutOutput(returning(plan(office), typo), 2).value();
        for (const SettleJobs& part : parts)
            why += refusal(office, part);
        QVERIFY(why.contains("no message has that id"));
        QCOMPARE(summary(office), "running: 1 leased");
    }

    void theCountsOfAFlowAreBounded()
    {
        Office office;
        Drafts output;
        for (int number = 0; number < 500; ++number)
            output.push_back(job("q" + std::to_string(number / 2), std::to_string(number),
                                 {.name = std::to_string(number)}));
        QVERIFY(office.ask<SettledJobs>(returning(plan(office), output)));
        QCOMPARE(flow(office).flow.counts.size(), 201U);
        QCOMPARE(summary(office), "running: 500 waiting, 1 done");
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestFlows)
#include "tst_flows.moc"

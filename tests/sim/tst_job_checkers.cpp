// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checkers of queues are shown to fail. One leader with a log drawn by hand, first healthy, then broken
// in one way.
#include <QtTest>

#include "app/sim/checkers/JobCounts.h"
#include "app/sim/checkers/JobGraphs.h"
#include "app/sim/checkers/JobGroups.h"
#include "app/sim/checkers/JobLimits.h"
#include "app/sim/checkers/JobOrder.h"
#include "app/sim/checkers/Jobs.h"
#include "app/sim/checkers/Removals.h"
#include "app/sim/checkers/Ticks.h"
#include "tests/sim/Drawing.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::sim;
using namespace std::chrono_literals;
using messaging::JobState;

namespace {

/// The queue "q" of a drawing, and the checkers that watch it. Its first job has seq 2.
struct Workshop : Drawing
{
    CommittedLog committed;
    Removals removals{committed};
    Jobs jobs{committed};
    JobLimits limits{committed};
    JobGraphs graphs{committed};
    JobGroups groups{committed};
    JobOrder order{committed};
    JobCounts counts{committed};
    Ticks ticks{committed};
    UnixTime now{100s};
    std::uint64_t leases = 0;

    explicit Workshop(const messaging::QueueRule& rule = {}) { commit({}, {messaging::SetQueue{"q", rule}}); }

    void commit(const std::vector<messaging::Message>& messages, const std::vector<messaging::Order>& orders)
    {
        const LogIndex index = ++node(0).commit;
        raft::Write write;
        write.entries = {
            entry(index.value, 1, raft::EntryKind::Command,
                  messaging::encodeBatch(messages, {}, orders, formatsOf(Release::V1_2).command, now))};
        append(0, write.entries[0]);
        node(0).state.applied.index = index;
        for (Checker* checker : std::initializer_list<Checker*>{&committed, &removals, &jobs, &limits,
                                                                &graphs, &groups, &order, &counts, &ticks}) {
            checker->onBatch(cluster, {index, Term(1), index.previous(), now, {"q"}});
            checker->onWrite(cluster, node(0), write);
            checker->onStep(cluster, node(0));
        }
    }
    void send(const std::vector<messaging::Properties>& all)
    {
        for (const messaging::Properties& properties : all)
            commit({{properties, text("m", node(0).commit), "a", "q", "1", now, now, {}}}, {});
    }
    void record(const std::vector<messaging::Job>& records)
    {
        commit({}, {messaging::JobChange{"q", {}, false, {}, records, {}}});
    }
    messaging::Job leaseOf(std::uint64_t seq, Duration time = 1s)
    {
        return {Seq(seq), JobState::Leased, 1, ++leases, 0, 7, time, now, "worker"};
    }
    void lease(std::uint64_t seq) { record({leaseOf(seq)}); }
    /// Sends these ticks of a schedule that fires every other second.
    void tick(const std::vector<Duration>& sent, Duration next)
    {
        const messaging::Message form{{}, "id", "schedule", "q", "1", now, now, {}};
        std::vector<messaging::Message> messages(sent.size(), form);
        for (std::size_t i = 0; i < sent.size(); ++i) {
            messages[i].msgId = text(node(0).commit, '/', i);
            messages[i].at = UnixTime(sent[i]);
        }
        const messaging::Schedule schedule{Ticks::cronOf(2), "UTC", false, form, {}, UnixTime(next)};
        commit(messages, {messaging::SetSchedule{"q", "schedule", schedule}});
    }
};

} // namespace

class JobCheckers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aJobThatIsNotReadyIsSeen()
    {
        // Leased, behind its key, not due, cancelled.
        for (const std::uint64_t seq : {2U, 3U, 4U, 5U}) {
            Workshop shop;
            shop.send({{.key = "k"}, {.key = "k"}, {.at = shop.now + 1s}, {}});
            shop.lease(2);
            shop.record({{.seq = Seq(5), .state = JobState::Cancelled, .note = {}}});
            HOLDS(shop.jobs);
            shop.lease(seq);
            FAILS(shop.jobs);
        }
    }

    void aLeaseInAPauseIsSeen()
    {
        Workshop shop({.paused = true});
        shop.send({{}, {}});
        HOLDS(shop.limits);
        shop.lease(2);
        FAILS(shop.limits);
    }

    void aLeaseBeyondTheConcurrencyIsSeen()
    {
        Workshop shop({.concurrency = 1});
        shop.send({{}, {}});
        shop.lease(2);
        HOLDS(shop.limits);
        shop.lease(3);
        FAILS(shop.limits);
    }

    void aLeaseBeyondTheRateIsSeen()
    {
        Workshop shop({.rate = 1});
        shop.send({{}, {}, {}});
        shop.lease(2);
        shop.now += 1s;
        shop.lease(3);
        HOLDS(shop.limits);
        shop.now += 999ms;
        shop.lease(4);
        FAILS(shop.limits);
    }

    void aLeaseBeyondALimitOfItsGroupIsSeen()
    {
        for (const messaging::QueueRule& rule :
             {messaging::QueueRule{.groupConcurrency = 1}, {.groupRate = 1}}) {
            Workshop shop(rule);
            shop.send({{.group = "a"}, {.group = "b"}, {.group = "a"}});
            shop.lease(2);
            shop.lease(3);
            HOLDS(shop.groups);
            shop.lease(4);
            FAILS(shop.groups);
        }
    }

    void aLeaseBeforeTheEndOfAPredecessorIsSeen()
    {
        Workshop shop;
        shop.send({{}, {}});
        const auto id = [&](std::uint64_t seq) { return shop.committed.queues().message(Seq(seq)).msgId; };
        shop.send({{.job = {{.after = {id(2)}}}}, {.job = {{.after = {id(2), id(3)}}}}});
        shop.lease(2);
        shop.commit({}, {messaging::JobChange{"q", {}, false, {Seq(2)}, {}, {}}});
        shop.lease(4);
        HOLDS(shop.graphs);
        shop.lease(5);
        FAILS(shop.graphs);
    }

    void anExtensionBeyondMaxTimeIsSeen()
    {
        Workshop shop({.maxTime = 3s});
        shop.send({{}, {}});
        messaging::Job job = shop.leaseOf(2);
        shop.record({job});
        shop.now += 1s;
        job.time = 2s;
        shop.record({job});
        HOLDS(shop.limits);
        job.time += 1ms;
        shop.record({job});
        FAILS(shop.limits);
    }

    void aPassedOverPriorityIsSeen()
    {
        Workshop shop;
        shop.send({{}, {.priority = 1}, {.priority = 2}});
        shop.lease(4);
        HOLDS(shop.order);
        shop.lease(2);
        FAILS(shop.order);
    }

    void aPassedOverGroupIsSeen()
    {
        Workshop shop;
        shop.send({{.group = "a"}, {.group = "a"}, {.group = "a"}, {.group = "b"}, {.group = "c"}});
        shop.lease(2);
        shop.lease(5);
        shop.lease(3);
        HOLDS(shop.order);
        shop.lease(4);
        FAILS(shop.order);
    }

    void aSuspectInCompanyIsSeen()
    {
        Workshop shop;
        shop.send({{}, {}});
        shop.record({{.seq = Seq(2), .note = {}, .suspicion = messaging::Suspicion::Alone}});
        HOLDS(shop.order);
        shop.record({shop.leaseOf(2), shop.leaseOf(3)});
        FAILS(shop.order);
    }

    void aWrongNumberIsSeen()
    {
        using Summary = queues::QueueSummary;
        const std::vector<std::function<void(Summary&)>> errors{
            [](Summary& s) { ++s.ready; },       [](Summary& s) { ++s.delayed; },
            [](Summary& s) { ++s.blocked; },     [](Summary& s) { ++s.leased; },
            [](Summary& s) { ++s.dead; },        [](Summary& s) { ++s.totals.done; },
            [](Summary& s) { s.oldestAge = 1s; }};
        for (const auto& spoil : errors) {
            Workshop shop;
            shop.send({{.key = "k"}, {.key = "k"}, {.at = shop.now + 1h}, {}});
            shop.lease(2);
            Summary summary;
            summary.queue = "q";
            summary.ready = summary.delayed = summary.blocked = summary.leased = 1;
            summary.oldestAge = 2s;
            queues::QueueReport report{
                .queues = {summary}, .at = shop.now + 2s, .applied = shop.committed.last()};
            shop.lease(5); // the report is of an earlier entry
            shop.counts.onQueueReport(shop.cluster, shop.node(0), report);
            HOLDS(shop.counts);
            spoil(report.queues[0]);
            shop.counts.onQueueReport(shop.cluster, shop.node(0), report);
            FAILS(shop.counts);
        }
    }

    void aLedgerThatHasLostAJobIsSeen()
    {
        Workshop shop;
        shop.send({{}, {}});
        LedgerView ledger;
        ledger.queues["q"].jobs[Seq(2)].open = true;
        shop.counts.onLedger(shop.cluster, shop.node(0), ledger);
        HOLDS(shop.counts);
        ledger.queues["q"].jobs[Seq(3)].open = false;
        shop.counts.onLedger(shop.cluster, shop.node(0), ledger);
        FAILS(shop.counts);
    }

    void aRepeatedLostOrEarlyTickIsSeen()
    {
        using Sent = std::pair<std::vector<Duration>, Duration>;
        for (const auto& [sent, next] :
             {Sent{{104s, 106s}, 108s}, Sent{{108s}, 110s}, Sent{{106s, 108s, 110s}, 112s}}) {
            Workshop shop;
            shop.tick({}, 102s);
            shop.now += 5s;
            shop.tick({102s, 104s}, 106s);
            HOLDS(shop.ticks);
            shop.now += 4s;
            shop.tick(sent, next);
            FAILS(shop.ticks);
        }
    }
};

DSMSG_SUITE(JobCheckers)
#include "tst_job_checkers.moc"

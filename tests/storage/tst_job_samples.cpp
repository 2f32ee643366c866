// SPDX-License-Identifier: GPL-3.0-or-later
//
// The stored samples of what releases 1.1 to 2.0 add to queues: the options of a job, its history, its
// flags, endpoints, graphs, the limits of groups, and flows.
#include "core/state/snapshots/Snapshot.h"
#include "core/state/snapshots/SnapshotSource.h"
#include "tests/storage/Samples.h"
#include "tests/storage/StateFixture.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestJobSamples : public QObject
{
    Q_OBJECT

    using StateFixture = storage::testing::StateFixture;

    /// Job 1 was done with a result and is run again, and job 2 is cancelled while it runs.
    static void verifySample(StateFixture& fixture)
    {
        fixture.reopen();
        StateMachine machine(fixture.store());
        QVERIFY(machine.load().ok());
        const queues::JobLedger& ledger = machine.queues().ledger();
        const queues::QueueHead& queue = *ledger.find("q");
        const JobHistory history = ledger.histories().find("q", Seq(1));
        QCOMPARE(history.result, "[7]");
        QCOMPARE(history.attempts.at(0).worker, "w");
        QVERIFY(ledger.isOpen(queue, Seq(1), ""));
        QVERIFY(ledger.job(queue, Seq(2)).value().stopping);
        QCOMPARE(ledger.histories().find("q", Seq(2)).progress, "40");
        const queues::JobOptionTable& options = machine.queues().options();
        QCOMPARE(options.find(Seq(1)).value().attempts, 3U);
        QCOMPARE(options.next(options.nameOf("anna", "q", "")).value().seq, Seq(1));
        QCOMPARE(machine.queues().schedules().find("q", "tick").value().every, std::chrono::hours(1));
    }

    /// The endpoint has answered its first event with 410.
    static void verifyEndpoint(StateFixture& fixture)
    {
        fixture.reopen();
        StateMachine machine(fixture.store());
        QVERIFY(machine.load().ok());
        const queues::JobLedger& ledger = machine.queues().ledger();
        const queues::QueueHead& queue = *ledger.find("$endpoint/shop");
        QCOMPARE(Endpoint::decoded(queue.rule.endpoint).url, "https://shop.example/events");
        QVERIFY(!queue.rule.disabled.empty());
        QVERIFY(ledger.isOpen(queue, Seq(1), ""));
        QCOMPARE(queue.health.lastStatus, 410U);
        QCOMPARE(ledger.listedAttempt(queue, 1).value().first, Seq(1));
        QCOMPARE(ledger.histories().find(queue.name, Seq(1)).attempts.at(0).answer.body, "gone");
        QCOMPARE(toText(machine.access()->named("root")->grants.back()), "deliver");
    }

    /// Job 2 is leased by its own entry. Message 5 is in a batch of MQTT that follows another.
    static void verifyRounds(StateFixture& fixture)
    {
        fixture.reopen();
        StateMachine machine(fixture.store());
        QVERIFY(machine.load().ok());
        const queues::JobLedger& ledger = machine.queues().ledger();
        QVERIFY(ledger.job(*ledger.find("q"), Seq(2)).value().state == JobState::Leased);
        QCOMPARE(machine.applied().lastSeq, Seq(5));
    }

    /// Job 4 awaits the jobs 1 to 3, of which one is done and one is dead. Job 5 runs regardless of that one.
    static void verifyGraph(StateFixture& fixture)
    {
        fixture.reopen();
        StateMachine machine(fixture.store());
        QVERIFY(machine.load().ok());
        const queues::JobGraph& graph = machine.queues().graph();
        const queues::Successor join = graph.successor(Seq(4)).value();
        QCOMPARE(std::tuple(join.total, join.open, join.isHeld()), std::tuple(3UL, 1UL, true));
        QVERIFY(graph.predecessor(Seq(1)).value().state == LinkState::Done);
        QCOMPARE(graph.predecessor(graph.predecessorAt(Seq(4), 1)).value().id, "b");
        QVERIFY(!graph.successor(Seq(5)).value().awaits());
        QCOMPARE(machine.queues().ledger().find("q")->rule.groupConcurrency, 2U);
        const Group big = machine.queues().groups().find("q", "big");
        QVERIFY(big.paused && big.concurrency == 9U);
        const Group acme = machine.queues().groups().find("q", "acme");
        QVERIFY(acme.putOffFor == std::chrono::minutes(1) && !acme.starts.empty());
    }

    /// Job 1 has returned five jobs in three parts, of which one is stored. The flow of job 2 is cancelled.
    static void verifyFlows(StateFixture& fixture)
    {
        fixture.reopen();
        StateMachine machine(fixture.store());
        QVERIFY(machine.load().ok());
        const queues::FlowTable& flows = machine.queues().flows();
        const queues::Flow growing = flows.find(Seq(1)).value();
        QCOMPARE(growing.group, "acme");
        QCOMPARE(growing.count(queues::MemberState::Done), 1U);
        QCOMPARE(growing.count(queues::MemberState::Waiting), 2U);
        QCOMPARE(flows.flowOf(Seq(6)), Seq(1));
        QCOMPARE(flows.find(Seq(2)).value().count(queues::MemberState::Cancelled), 3U);
        QVERIFY(flows.stopOf("rows", Seq(3)) == queues::Flow::Stop::Cancellation);
        const queues::StagedOutput output = machine.queues().outputs().all().at(0);
        QCOMPARE(std::tuple(output.flow, output.parts, output.stored), std::tuple(Seq(1), 3UL, 1UL));
        QCOMPARE(machine.queues().outputs().nextPart(output).at(1).msgId, "row-3");
    }

    static void applyCommands(const char* file, void (*verify)(StateFixture&))
    {
        StateFixture fixture;
        std::vector<raft::EntryPtr> entries;
        for (const QByteArray& line : test::sample(file).trimmed().split('\n'))
            entries.push_back(
                storage::testing::makeEntry(entries.size() + 1, 3, QByteArray::fromHex(line).toStdString()));
        QVERIFY(StateMachine(fixture.store()).apply(entries).ok());
        fixture.settle();
        verify(fixture);
    }

    /// It holds the rows of the queues as `state.db` has them.
    static void installSnapshot(const char* file, void (*verify)(StateFixture&))
    {
        StateFixture fixture;
        const auto chunk = decodeChunk(QByteArray::fromHex(test::sample(file).trimmed()).toStdString());
        QVERIFY(SnapshotBuilder(fixture.store()).add(chunk.value()).ok());
        verify(fixture);
    }

private Q_SLOTS:
    void storedCommandsAreApplied()
    {
        applyCommands("jobs-commands.hex", verifySample);
        applyCommands("endpoints-commands.hex", verifyEndpoint);
        applyCommands("rounds-commands.hex", verifyRounds);
        applyCommands("graphs-commands.hex", verifyGraph);
        applyCommands("flows-commands.hex", verifyFlows);
    }

    void aStoredSnapshotIsInstalled()
    {
        installSnapshot("jobs-snapshot.hex", verifySample);
        installSnapshot("endpoints-snapshot.hex", verifyEndpoint);
        installSnapshot("graphs-snapshot.hex", verifyGraph);
        installSnapshot("flows-snapshot.hex", verifyFlows);
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestJobSamples)
#include "tst_job_samples.moc"

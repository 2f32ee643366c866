// SPDX-License-Identifier: GPL-3.0-or-later
//
// The stored samples of what release 1.1 adds to queues: the options of a job, its story, and its flags.
#include "core/messaging/Snapshot.h"
#include "core/messaging/SnapshotSource.h"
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
        const JobLedger& ledger = machine.queues().ledger();
        const QueueHead& queue = *ledger.find("q");
        const JobStory story = ledger.stories().find("q", Seq(1));
        QCOMPARE(story.result, "[7]");
        QCOMPARE(story.history.at(0).worker, "w");
        QVERIFY(ledger.isOpen(queue, Seq(1), ""));
        QVERIFY(ledger.job(queue, Seq(2)).value().stopping);
        QCOMPARE(ledger.stories().find("q", Seq(2)).progress, "40");
        const JobOptionTable& options = machine.queues().options();
        QCOMPARE(options.find(Seq(1)).value().attempts, 3U);
        QCOMPARE(options.next(options.nameOf("anna", "q", "")).value().seq, Seq(1));
        QCOMPARE(machine.queues().schedules().find("q", "tick").value().every, std::chrono::hours(1));
    }

private Q_SLOTS:
    void storedCommandsAreApplied()
    {
        StateFixture fixture;
        std::vector<raft::EntryPtr> entries;
        for (const QByteArray& line : test::sample("jobs-commands.hex").trimmed().split('\n'))
            entries.push_back(
                storage::testing::makeEntry(entries.size() + 1, 3, QByteArray::fromHex(line).toStdString()));
        QVERIFY(StateMachine(fixture.store()).apply(entries).ok());
        fixture.settle();
        verifySample(fixture);
    }

    /// It holds the rows of the queues as `state.db` has them.
    void aStoredSnapshotIsInstalled()
    {
        StateFixture fixture;
        const auto chunk =
            decodeChunk(QByteArray::fromHex(test::sample("jobs-snapshot.hex").trimmed()).toStdString());
        QVERIFY(SnapshotBuilder(fixture.store()).add(chunk.value()).ok());
        verifySample(fixture);
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestJobSamples)
#include "tst_job_samples.moc"

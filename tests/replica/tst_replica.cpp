// SPDX-License-Identifier: GPL-3.0-or-later
//
// Rules of the replica that random simulation almost never reaches. The fixture is a voter, the only one
// unless its log says otherwise, whose disks answer when the test says so.
#include <QTest>

#include "core/messaging/Command.h"
#include "tests/replica/QuietPorts.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace queues;

using namespace std::chrono_literals;

namespace {

class Voter final : private testing::QuietPorts
{
public:
    explicit Voter(const raft::Restored& log = {}, const Settings& settings = {})
        : replica_(settings, {ServerId(1), "n1", "http://n1", {"http://n1"}}, {log, {}, 0, {}}, clock_, 7,
                   ports())
    {
    }
    void wait(Duration time) { runFor(replica_, time); }
    /// Reports that the state has applied the log up to `index`.
    void report(std::uint64_t index, bool replaced = false)
    {
        StateReport report;
        report.state.index = LogIndex(index);
        report.state.term = Term(1);
        report.replaced = replaced;
        replica_.applied(report);
        replica_.endTurn();
    }
    void answerRead()
    {
        const auto from = log.begin() + static_cast<std::ptrdiff_t>(reads.front().first.value) - 1;
        replica_.logRead(reads.front(), {from, log.end()});
        replica_.endTurn();
    }
    void hear(raft::Message message)
    {
        replica_.received(ServerId(2), std::move(message));
        replica_.endTurn();
    }
    /// A snapshot of one piece comes and is staged.
    void stage(const raft::LogBase& end)
    {
        hear(raft::InstallSnapshot{end.term, 0, "state", end});
        replica_.pieceStored({{1, end.index}});
        replica_.endTurn();
    }
    const Replica& replica() const { return replica_; }
    raft::Status status() const { return replica_.status(clock_.now()); }
    void remove(std::uint64_t seq, AnswerTo<RemoveMessage> answer)
    {
        replica_.handle(RemoveMessage{Seq(seq)}, std::move(answer));
    }
    void stop(const std::string& why) { replica_.stop(why); }
    void freeSpaceIs(std::uint64_t bytes) { replica_.spaceIs({bytes}); }
    /// The sizes of the rooms in `log`.
    std::vector<std::uint64_t> rooms() const
    {
        std::vector<std::uint64_t> sizes;
        for (const raft::EntryPtr& entry : log) {
            const auto batch = messaging::readBatch(entry->data);
            if (batch && !batch->orders.empty())
                sizes.push_back(std::get<messaging::Room>(batch->orders.front()).bytes);
        }
        return sizes;
    }
    void publish()
    {
        replica_.submit({{1, {{}, "id", "a", "b", "{}", {}}}});
        replica_.endTurn();
    }
    void settle(SettleJobs results, AnswerTo<SettleJobs> answer)
    {
        replica_.handle(std::move(results), std::move(answer));
        replica_.endTurn();
    }

    std::vector<raft::EntryPtr> log;
    std::vector<raft::LogReadRequest> reads;
    std::vector<std::uint64_t> toBeApplied;
    int questions = 0; ///< to the state

private:
    void write(std::vector<raft::Write> writes) override
    {
        for (const raft::Write& write : writes)
            log.insert(log.end(), write.entries.begin(), write.entries.end());
        replica_.persisted(writes.back().id);
    }
    void read(const raft::LogReadRequest& request) override { reads.push_back(request); }
    void apply(std::vector<raft::EntryPtr> entries) override
    {
        for (const raft::EntryPtr& entry : entries)
            toBeApplied.push_back(entry->index.value);
    }
    void ask(std::function<Result<Then>(State&)>) override { ++questions; }

    Replica replica_;
};

} // namespace

class TestReplica : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The node has crashed right after it formed the cluster, as this release or as the one before.
    void theRoomOptionActsOnceAndNotAfterAnUpgrade()
    {
        Settings settings;
        settings.firstRoom.nodesOnDisk = 2;
        for (const Release former : {Release::V1_1, Release::V1_2}) {
            raft::Restored log = testing::threeMembers();
            raft::Entry form = *log.tail.front();
            raft::Configuration members = raft::decodeConfiguration(form.data).value();
            members.members.resize(1);
            members.level = levelOf(former);
            form.data = raft::encodeConfiguration(members);
            log.configurationEntries = log.tail = {std::make_shared<const raft::Entry>(form)};
            log.applied = {};
            Voter node(log, settings);
            node.freeSpaceIs(8'000'000'000);
            node.wait(10s);
            node.report(node.toBeApplied.back());
            node.wait(10s);
            QCOMPARE(node.replica().core().configuration().level, raft::nodeLevel);
            QCOMPARE(node.rooms(),
                     std::vector<std::uint64_t>(former == Release::V1_2 ? 1 : 0, 1'000'000'000));
        }
    }

    /// Among the entries that a new leader has not applied may be one that keeps what is to be removed.
    void nothingIsRemovedByRulesOfTheDayBefore()
    {
        Voter node;
        node.wait(10s);
        QCOMPARE(node.replica().core().role(), raft::Role::Leader);
        QVERIFY(!node.toBeApplied.empty());
        QCOMPARE(node.questions, 0);
        node.report(node.toBeApplied.back());
        node.wait(10s);
        QCOMPARE(node.questions, 1);
    }

    /// Its disk fails while the state looks for the message.
    void whoWantsAMessageRemovedIsToldWhyItIsNot()
    {
        Voter node;
        node.wait(10s);
        node.report(node.toBeApplied.back());
        std::vector<RemoveMessage::Answer> answers;
        node.remove(7, [&](const RemoveMessage::Answer& answer) { answers.push_back(answer); });
        QVERIFY(answers.empty());
        node.stop("the disk failed");
        QCOMPARE(answers.size(), std::size_t(1));
        QCOMPARE(std::get<Error>(answers.front()).text, std::string("the disk failed"));
    }

    /// People compare the states of nodes by their hashes at equal indexes.
    void aStoppedNodeTellsTheIndexOfTheStateThatItHas()
    {
        Voter node;
        node.wait(10s);
        node.stop("the disk failed");
        node.report(node.toBeApplied.back());
        QCOMPARE(node.replica().applied().index.value, node.toBeApplied.back());
        QCOMPARE(node.status().applied.value, node.toBeApplied.back());
    }

    /// Nodes and the monitor trust a leader's list of members.
    void aStoppedLeaderDoesNotSayThatItLeads()
    {
        Voter node;
        node.wait(10s);
        node.report(node.toBeApplied.back());
        QVERIFY(node.status().serving);
        node.stop("the disk failed");
        QCOMPARE(node.status().role, raft::Role::Follower);
        QVERIFY(!node.status().serving);
        QVERIFY(!node.status().leader);
    }

    /// An asynchronous leader predicts no seqs while a settle request waits to send messages.
    void whoGaveUpHoldsUpNobody()
    {
        Settings settings;
        settings.mode = ReplicationMode::Async;
        Voter node({}, settings);
        node.wait(10s);
        node.report(node.toBeApplied.back());
        node.publish(); // the state is slow to predict its seq
        const int foreseen = node.questions;
        std::vector<SettleJobs::Answer> answers;
        node.settle({"jobs", {}, {{{}, "next", "a", "b", "{}", {}}}},
                    [&](const SettleJobs::Answer& answer) { answers.push_back(answer); });
        node.publish();
        QCOMPARE(node.questions, foreseen);
        QVERIFY(answers.empty());

        node.wait(6s);
        QCOMPARE(answers.size(), std::size_t(1));
        QVERIFY(std::holds_alternative<Error>(answers.front()));
        const int before = node.questions;
        node.publish();
        QCOMPARE(node.questions, before + 1);
    }

    /// A snapshot has replaced the state while the log was read.
    void entriesThatAreReadLateAreNotAppliedAgain()
    {
        Voter first;
        first.wait(10s);
        first.log.push_back(std::make_shared<const raft::Entry>(raft::Entry{
            Term(1), first.log.back()->index.next(), raft::EntryKind::Command, messaging::encodeBatch({})}));
        raft::Restored found;
        found.hardState = {Term(1), ServerId(1)};
        found.lastIndex = LogIndex(first.log.size());
        found.termRuns = {{LogIndex(1), Term(1)}};
        found.configurationEntries = {first.log.front()};

        Voter node(found);
        node.log = first.log;
        node.wait(10s);
        QCOMPARE(node.reads.size(), std::size_t(1));
        QCOMPARE(node.reads.front().first, LogIndex(1));
        node.report(1, true);
        node.answerRead();
        QVERIFY(node.toBeApplied.empty());
        QCOMPARE(node.reads.size(), std::size_t(2)); // and it goes on from there
        QCOMPARE(node.reads.back().first, LogIndex(2));
    }

    /// The log has begun anew, and the state that goes with it may be in place at any moment.
    void nothingOfTheOldLogIsAppliedWhileASnapshotIsInstalled()
    {
        raft::Restored found = testing::threeMembers();
        const std::vector<raft::EntryPtr> oldLog = std::exchange(found.tail, {});
        found.applied = {};
        Voter node(found);
        node.log = oldLog;
        node.hear(raft::AppendEntries{Term(1), LogIndex(1), Term(1), LogIndex(1), {}});
        QCOMPARE(node.reads.size(), std::size_t(1));

        node.stage({LogIndex(9), Term(1), node.replica().core().configuration()});
        node.answerRead();
        QCOMPARE(node.reads.size(), std::size_t(1));
        QVERIFY(node.toBeApplied.empty());

        node.report(9, true);
        const auto next = std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), LogIndex(10), raft::EntryKind::Command, "x"});
        node.hear(raft::AppendEntries{Term(1), LogIndex(9), Term(1), LogIndex(10), {next}});
        QCOMPARE(node.toBeApplied, std::vector<std::uint64_t>{10});
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestReplica)
#include "tst_replica.moc"

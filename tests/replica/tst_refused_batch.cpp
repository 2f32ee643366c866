// SPDX-License-Identifier: GPL-3.0-or-later
//
// The log refuses a batch of the queues after the dispatcher has decided it, or the term ends. The fixture is
// a single voter with a real state, which works when the test says so.
#include <deque>

#include "tests/replica/Office.h"
#include "tests/replica/QuietPorts.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;

namespace {

class QueueLeader final : private QuietPorts
{
public:
    QueueLeader()
        : replica_({}, {ServerId(1), "n1", "http://n1", {"http://n1"}}, {{}, {}, 0, {}}, clock_, 7, ports())
    {
        wait(10s);
    }
    void wait(Duration time)
    {
        for (const Instant end = clock_.now() + time; clock_.now() < end; clock_.advance(10ms)) {
            replica_.timePassed();
            work();
        }
    }
    /// The state does all that it was given, and all that follows from it.
    void work()
    {
        for (replica_.endTurn(); !jobs_.empty(); replica_.endTurn()) {
            const auto job = std::move(jobs_.front());
            jobs_.pop_front();
            job();
        }
    }
    Seqs take(std::uint32_t max)
    {
        TakeJobs request;
        request.queue = "q";
        request.max = max;
        const auto taken = std::make_shared<Seqs>();
        replica_.handle(request, [taken](const TakeJobs::Answer& answer) {
            if (const auto* error = std::get_if<Error>(&answer))
                QFAIL(error->text.c_str());
            *taken = seqs(std::get<TakenJobs>(answer).messages);
        });
        work();
        return *taken;
    }
    Replica& replica() { return replica_; }
    State& state() { return office_.state(); }

private:
    void write(std::vector<raft::Write> writes) override { replica_.persisted(writes.back().id); }
    void apply(std::vector<raft::EntryPtr> entries) override
    {
        for (raft::EntryPtr& entry : entries)
            jobs_.emplace_back([this, entry = std::move(entry)] {
                replica_.applied(state().apply({&entry, 1}).value());
            });
    }
    void ask(std::function<Result<Then>(State&)> question) override
    {
        jobs_.emplace_back([this, question = std::move(question)] { question(state()).value()(); });
    }

    Office office_;
    std::deque<std::function<void()>> jobs_;
    Replica replica_;
};

} // namespace

class TestRefusedBatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aJobThatIsBeingRemovedIsNotHandedOutAfterwards()
    {
        QueueLeader node;
        for (const char* id : {"1", "2", "3"})
            node.replica().submit({{1, {{}, id, "s", "q", "{}", {}}}});
        node.work();
        QCOMPARE(node.take(1), Seqs{1});
        QVERIFY(node.state().dispatcher().announceRemoval({messaging::SeqRange{Seq(2), 1}}));

        std::optional<SettleJobs::Answer> settled;
        const JobResult done{{Seq(1), 1}, SettleAction::Done, {}, {}};
        node.replica().handle(SettleJobs{"q", {done}, {{{}, "next", "s", "other", "{}", {}}}},
                              [&](const SettleJobs::Answer& answer) { settled = answer; });
        node.replica().endTurn();
        // The disk fills while the dispatcher decides.
        node.replica().spaceIs({.disk = Settings().diskReserveBytes / 3});
        node.work();
        QVERIFY(settled && std::holds_alternative<Error>(*settled));
        QCOMPARE(std::get<Error>(*settled).kind, Error::Kind::Busy);

        QCOMPARE(node.take(2), Seqs{3});
    }

    /// The worker may have extended its lease at another leader in between.
    void aLeaderOfALaterTermRestartsTheLeases()
    {
        QueueLeader node;
        node.replica().submit({{1, {{}, "1", "s", "q", "{}", {}}}});
        node.work();
        QCOMPARE(node.take(1), Seqs{1});
        node.wait(20s);
        node.replica().received(ServerId(2), raft::Heartbeat{Term(5), {}, 0});
        node.wait(20s);
        QVERIFY(node.replica().core().term() > Term(5));
        QCOMPARE(node.take(1), Seqs{});
        node.wait(20s);
        QCOMPARE(node.take(1), Seqs{1});
    }

    void aStopWhileTheDispatcherDecidesAnswersOnce()
    {
        QueueLeader node;
        node.replica().submit({{1, {{}, "1", "s", "q", "{}", {}}}});
        node.work();
        TakeJobs request;
        request.queue = "q";
        std::vector<TakeJobs::Answer> answers;
        node.replica().handle(request, [&](const TakeJobs::Answer& answer) { answers.push_back(answer); });
        node.replica().endTurn();
        node.replica().stop("the disk failed");
        node.work();
        QCOMPARE(answers.size(), std::size_t(1));
        QCOMPARE(std::get<Error>(answers.front()).text, std::string("the disk failed"));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestRefusedBatch)
#include "tst_refused_batch.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The log refuses a batch of the queues after the dispatcher has decided it.
#include "tests/replica/LoneLeader.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace testing;

class TestRefusedBatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aJobThatIsBeingRemovedIsNotHandedOutAfterwards()
    {
        LoneLeader node;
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

    void aStopWhileTheDispatcherDecidesAnswersOnce()
    {
        LoneLeader node;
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

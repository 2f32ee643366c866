// SPDX-License-Identifier: GPL-3.0-or-later
//
// A follower refuses what it has acknowledged: either the refusal is late, or its disk was set back
// (RegressionProbe.cpp).
#include <QTest>

#include "tests/raft/Subject.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::raft;
using namespace dsmsg::raft::testing;

namespace {

/// A follower that holds nothing after entry `hint` refuses `rejected`.
AppendEntriesReply refusal(const Subject& leader, LogIndex rejected, std::uint64_t hint,
                           std::uint64_t hintTerm)
{
    return {leader.raft.term(), false, {}, rejected, LogIndex(hint), Term(hintTerm), false};
}

std::vector<AppendEntries> questions(const Subject& leader, ServerId to)
{
    std::vector<AppendEntries> sent = leader.sent<AppendEntries>(to);
    std::erase_if(sent, [](const AppendEntries& request) { return !isRegressionProbe(request); });
    return sent;
}

/// It leads term 2, all have acknowledged entries 1 and 2, and now `peer` holds no more than the first.
void findOut(Subject& leader, ServerId peer)
{
    leader.receive(peer, refusal(leader, LogIndex(2), 1, 1));
    leader.receive(peer, refusal(leader, questions(leader, peer).back().prevLogIndex, 1, 1));
}

} // namespace

class TestRegressionProbe : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRefusalOfWhatWasAcknowledgedLeadsToAQuestion()
    {
        Subject leader;
        leader.lead();
        leader.receive(third, refusal(leader, LogIndex(2), 1, 1));
        const auto asked = questions(leader, third);
        QCOMPARE(asked.size(), std::size_t(1));
        QCOMPARE(asked.front().leaderCommit, LogIndex(2));
        QCOMPARE(asked.front().prevLogTerm, Term(2));
        QVERIFY(!leader.reported(Event::Kind::SetBack));
    }

    void whoCannotRecallItDoesNotCountUntilItIsFilledAgain()
    {
        Subject leader;
        leader.lead();
        leader.propose();
        leader.persist();
        findOut(leader, third);
        QVERIFY(leader.reported(Event::Kind::SetBack));
        QVERIFY(!leader.status().explain.empty());
        leader.acknowledge(third, 3); // this may be a late answer from before the set-back
        QCOMPARE(leader.commit(), std::uint64_t(2));
        QCOMPARE(leader.raft.matchIndex(third), LogIndex());
        leader.propose();
        leader.persist();
        leader.acknowledge(third, 4); // this cannot be a late answer
        QCOMPARE(leader.commit(), std::uint64_t(4));
        QVERIFY(leader.status().explain.empty());
    }

    void whoIsNeededIsNotToldAndCounts()
    {
        // With two voters, one alone could neither commit anything nor add the other again.
        Subject leader({.voters = 2});
        leader.lead({second});
        findOut(leader, second);
        QCOMPARE(questions(leader, second).front().leaderCommit, LogIndex());
        QVERIFY(leader.reported(Event::Kind::SetBack));
        leader.propose();
        leader.persist();
        leader.acknowledge(second, leader.last());
        QCOMPARE(leader.commit(), std::uint64_t(3));
    }

    void whoIsAwayCannotStandInForIt()
    {
        Subject leader;
        leader.lead();
        for (int i = 0; i < 13; ++i) {
            leader.pass(ms(200));
            leader.receive(third, HeartbeatReply{leader.raft.term(), 1, false});
        }
        findOut(leader, third);
        QCOMPARE(questions(leader, third).front().leaderCommit, LogIndex());
    }

    void itIsFilledAgainFromWhereItIs()
    {
        // An earlier version does not understand the question and stays.
        Subject leader;
        leader.lead();
        findOut(leader, third);
        const auto sent = leader.sent<AppendEntries>(third);
        QCOMPARE(sent.back().prevLogIndex, LogIndex(1));
        QCOMPARE(sent.back().entries.size(), std::size_t(1));
    }

    void whoHoldsItIsTrusted()
    {
        Subject leader;
        leader.lead();
        leader.receive(third, refusal(leader, LogIndex(2), 1, 1));
        leader.receive(third, refusal(leader, questions(leader, third).back().prevLogIndex, 2, 2));
        QVERIFY(!leader.reported(Event::Kind::SetBack));
        leader.propose();
        leader.persist();
        leader.acknowledge(third, leader.last());
        QCOMPARE(leader.commit(), std::uint64_t(3));
    }

    void anAnswerToAnotherQuestionSaysNothing()
    {
        Subject leader;
        leader.lead();
        leader.receive(third, refusal(leader, LogIndex(2), 1, 1));
        const LogIndex asked = questions(leader, third).back().prevLogIndex;
        leader.receive(third, refusal(leader, asked.next(), 1, 1));
        leader.receive(second, refusal(leader, asked, 1, 1));
        QVERIFY(!leader.reported(Event::Kind::SetBack));
    }

    void refusalsWithoutEndCauseNoMessagesWithoutEnd()
    {
        Subject leader;
        leader.lead();
        for (int i = 0; i < 1000; ++i)
            leader.receive(third, refusal(leader, LogIndex(2), 1, 1));
        QCOMPARE(leader.messages.size(), std::size_t(1));
        // A question that was lost is repeated.
        leader.receive(third, HeartbeatReply{leader.raft.term(), 1, false});
        const auto asked = questions(leader, third);
        QCOMPARE(asked.size(), std::size_t(2));
        QCOMPARE(asked.front().prevLogIndex, asked.back().prevLogIndex);
    }

    void aFollowerThatLacksItPromisesNothingMore()
    {
        Subject follower;
        follower.follow(second, 1);
        const Ready& ready =
            follower.receive(second, AppendEntries{Term(1), firstProbeIndex, Term(1), LogIndex(2), {}});
        QVERIFY(!ready.damage.empty());
        QCOMPARE(follower.sent<AppendEntriesReply>(second).back().hint, LogIndex(1));
        follower.clear();
        follower.pause(ms(1000));
        follower.receive(third, RequestVote{Ballot::Vote, Term(5), LogIndex(9), Term(4)});
        follower.receive(second, append(1, 1, 1, {command(2, 1)}));
        follower.persist();
        follower.pass(ms(5000));
        QVERIFY(follower.messages.empty());
    }

    void aFollowerThatIsNotToldStays()
    {
        Subject follower;
        follower.follow(second, 2);
        const Ready& ready =
            follower.receive(second, AppendEntries{Term(2), firstProbeIndex, Term(2), LogIndex(), {}});
        QVERIFY(ready.damage.empty());
        QCOMPARE(follower.sent<AppendEntriesReply>(second).back().hint, LogIndex(1));
    }

    void aFollowerThatHoldsItSaysSo()
    {
        Subject follower({.terms = {1, 1, 2}});
        follower.follow(second, 2);
        // Its last entry is of a later term, but the answer must be about the entry in question.
        const Ready& ready =
            follower.receive(second, AppendEntries{Term(2), firstProbeIndex, Term(1), LogIndex(2), {}});
        QVERIFY(ready.damage.empty());
        const AppendEntriesReply answer = follower.sent<AppendEntriesReply>(second).back();
        QCOMPARE(answer.rejected, firstProbeIndex);
        QCOMPARE(answer.hint, LogIndex(2));
        QCOMPARE(answer.hintTerm, Term(1));
    }
};

DSMSG_SUITE(TestRegressionProbe)
#include "tst_regression_probe.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a follower forwards messages to the leader. The simulator tests forwarding in a whole cluster.
#include <QTest>

#include "tests/replica/QuietPorts.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace std::chrono_literals;

namespace {

using testing::threeMembers;
using testing::urlOf;

/// A follower of which only the links matter.
class Follower final : private testing::QuietPorts
{
public:
    explicit Follower(std::uint64_t seed = 7)
        : replica_(testing::withoutElections(), {ServerId(1), "n1", urlOf(1), {urlOf(1), urlOf(2), urlOf(3)}},
                   {threeMembers(), {}, 0, {}}, clock_, seed, ports([this](std::vector<Outcome> told) {
                       std::ranges::move(told, std::back_inserter(outcomes));
                   }))
    {
    }
    void hear(std::uint64_t leader, std::uint64_t term)
    {
        replica_.received(ServerId(leader),
                          raft::AppendEntries{Term(term), LogIndex(1), Term(1), LogIndex(1), {}});
        replica_.endTurn();
    }
    void submit(CorrelationId token)
    {
        Submission submission;
        submission.token = token;
        submission.draft.msgId = "m-" + std::to_string(token);
        submission.forward = true;
        replica_.submit({submission});
        replica_.endTurn();
    }
    /// The leader answers each of the last forwarded messages with `result`.
    void answer(std::uint64_t leader, const SendResult& result)
    {
        Returned returned;
        for (const Submission& submission : std::get<Forwarded>(sent.back().second).submissions)
            returned.outcomes.push_back({submission.token, result});
        replica_.passed(ServerId(leader), encode(returned));
        replica_.endTurn();
    }
    void wait(Duration time) { runFor(replica_, time); }
    Replica& replica() { return replica_; }

    std::vector<Outcome> outcomes;
    std::vector<std::pair<ServerId, PeerMessage>> sent;
    bool linked = true;

private:
    bool pass(ServerId to, std::string parcel) override
    {
        if (PeerMessage message = decode(parcel).value();
            linked && !std::holds_alternative<TokensAsked>(message))
            sent.emplace_back(to, std::move(message));
        return linked;
    }
    Replica replica_;
};

Accepted accepted()
{
    Accepted accepted;
    accepted.seq = Seq(5);
    return accepted;
}

Unavailable unavailable(Unavailable::Fate fate, bool passing)
{
    Unavailable result;
    result.fate = fate;
    result.passing = passing;
    return result;
}

} // namespace

class TestForwardingPart : public QObject
{
    Q_OBJECT

    using Fate = Unavailable::Fate;
    static Fate fateOf(const Outcome& outcome) { return std::get<Unavailable>(outcome.result).fate; }

private Q_SLOTS:
    void theLeadersAnswerComesBack()
    {
        Follower node;
        node.submit(41);
        QVERIFY(node.sent.empty()); // there is no leader yet
        node.hear(2, 1);
        QCOMPARE(node.sent.size(), std::size_t(1));
        QCOMPARE(node.sent.back().first, ServerId(2));
        QVERIFY(node.outcomes.empty());
        node.answer(2, accepted());
        QCOMPARE(node.outcomes.size(), std::size_t(1));
        QCOMPARE(node.outcomes[0].token, CorrelationId(41));
        QCOMPARE(std::get<Accepted>(node.outcomes[0].result).seq, Seq(5));
        node.answer(2, accepted()); // and only once
        QCOMPARE(node.outcomes.size(), std::size_t(1));
    }

    void anAnswerToAnEarlierRunIsNotTakenForAnotherMessage()
    {
        Follower earlier(1);
        earlier.hear(2, 1);
        earlier.submit(1);
        Follower node(2);
        node.hear(2, 1);
        node.submit(2);
        node.sent.push_back(earlier.sent.back());
        node.answer(2, accepted());
        QVERIFY(node.outcomes.empty());
        node.sent.pop_back();
        node.answer(2, accepted());
        QCOMPARE(node.outcomes.size(), std::size_t(1));
    }

    void theNextLeaderGetsWhatTheLastOneLeft()
    {
        Follower node;
        node.hear(2, 1);
        node.submit(1);
        node.answer(2, unavailable(Fate::Unknown, true)); // it stepped down
        node.hear(3, 2);
        node.wait(100ms);
        QCOMPARE(node.sent.back().first, ServerId(3));
        QVERIFY(std::get<Forwarded>(node.sent.back().second).again);
        QCOMPARE(std::get<Forwarded>(node.sent.back().second).submissions[0].draft.msgId, std::string("m-1"));
        node.answer(3, accepted());
        QCOMPARE(node.outcomes.size(), std::size_t(1));
    }

    /// "rejected" promises that nothing is stored.
    void whatMayBeStoredIsNotCalledRejected()
    {
        Follower node;
        node.submit(1);
        node.wait(6s);
        QCOMPARE(fateOf(node.outcomes.at(0)), Fate::Rejected); // it was never forwarded
        node.hear(2, 1);
        node.submit(2);
        node.wait(6s);
        QCOMPARE(fateOf(node.outcomes.at(1)), Fate::Unknown); // the leader did not answer
        node.submit(3);
        node.replica().lost(ServerId(2));
        node.wait(30ms);
        node.answer(2, unavailable(Fate::Rejected, false));
        QCOMPARE(fateOf(node.outcomes.at(2)), Fate::Unknown); // an earlier attempt may be stored
        node.submit(4);
        node.answer(2, unavailable(Fate::Rejected, false));
        QCOMPARE(fateOf(node.outcomes.at(3)), Fate::Rejected);
        node.submit(5);
        node.replica().stop("the end");
        QCOMPARE(fateOf(node.outcomes.at(4)), Fate::Unknown);
    }

    void aLinkThatStaysBrokenGivesNoRedirect()
    {
        Follower node;
        node.hear(2, 1);
        node.submit(1);
        node.linked = false;
        node.submit(2);
        node.wait(6s);
        QCOMPARE(node.outcomes.size(), std::size_t(2));
        for (const Outcome& outcome : node.outcomes) {
            QVERIFY(std::holds_alternative<Unavailable>(outcome.result));
            QCOMPARE(fateOf(outcome), outcome.token == 1 ? Fate::Unknown : Fate::Rejected);
        }
    }

    void aBrokenLinkIsWaitedFor()
    {
        Follower node;
        node.hear(2, 1);
        node.linked = false;
        node.submit(1);
        node.wait(200ms);
        QVERIFY(node.sent.empty() && node.outcomes.empty());
        node.linked = true;
        node.wait(50ms);
        QCOMPARE(node.sent.size(), std::size_t(1));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestForwardingPart)
#include "tst_forwarding.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// When a node trusts the tokens in its state.
#include <QTest>

#include "tests/replica/QuietPorts.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace std::chrono_literals;

namespace {

const messaging::Access closed({{"root", "h", "k", {{messaging::Act::Administer}}, {}, {}}});

StateReport stateAt(LogIndex index)
{
    StateReport report;
    report.state.index = index;
    report.state.term = Term(index ? 1 : 0);
    return report;
}

/// Node 1 of three, with an open state, just started.
class Starter final : private testing::QuietPorts
{
public:
    explicit Starter(const raft::Restored& log)
        : replica_(testing::withoutElections(),
                   {ServerId(1),
                    "n1",
                    testing::urlOf(1),
                    {testing::urlOf(1), testing::urlOf(2), testing::urlOf(3)}},
                   {log, stateAt(log.applied), 0, {}}, clock_, 7, ports())
    {
    }
    void hearLeader()
    {
        replica_.received(ServerId(2), raft::Heartbeat{Term(1), {}, 0});
        wait(10ms);
    }
    /// The leader sends the entry that has formed the cluster.
    void receiveFormation()
    {
        replica_.received(ServerId(2),
                          raft::AppendEntries{Term(1), {}, {}, LogIndex(1), testing::threeMembers().tail});
    }
    void tell(std::uint64_t from, const messaging::Access& access)
    {
        replica_.passed(ServerId(from), encode(TokensTold{LogIndex(9), access.fingerprint()}));
    }
    void learn(const messaging::Access& access)
    {
        StateReport report = stateAt(LogIndex(1));
        report.access = std::make_shared<const messaging::Access>(access);
        replica_.applied(report);
    }
    void wait(Duration time)
    {
        for (const Instant end = clock_.now() + time; clock_.now() <= end; clock_.advance(10ms)) {
            replica_.timePassed();
            replica_.endTurn();
        }
    }
    TokenKnowledge knowledge() const { return replica_.tokenKnowledge(); }

    int questions = 0;

private:
    void write(std::vector<raft::Write> writes) override { replica_.persisted(writes.back().id); }
    bool pass(ServerId, std::string parcel) override
    {
        questions += std::holds_alternative<TokensAsked>(decode(parcel).value()) ? 1 : 0;
        return true;
    }
    Replica replica_;
};

} // namespace

class TestTokenWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aMemberThatWasAwayIsBehindUntilItHasTheTokens()
    {
        Starter node(testing::threeMembers());
        node.hearLeader();
        QCOMPARE(node.questions, 1);
        node.tell(3, {}); // node 3 is not the leader
        QCOMPARE(node.knowledge(), TokenKnowledge::Awaited);
        node.tell(2, closed);
        node.wait(10s);
        QCOMPARE(node.knowledge(), TokenKnowledge::Behind);
        node.learn(closed);
        QCOMPARE(node.knowledge(), TokenKnowledge::Current);
    }

    void anEmptiedNodeOfAnOpenClusterServesAtOnceAndAsksAgain()
    {
        Starter node({});
        node.hearLeader();
        node.tell(2, {});
        QCOMPARE(node.knowledge(), TokenKnowledge::Current);
        node.wait(1s);
        QVERIFY(node.questions > 1);
        node.tell(2, closed);
        QCOMPARE(node.knowledge(), TokenKnowledge::Behind);
    }

    void withoutALeaderOnlyAMemberGoesByItsState()
    {
        Starter member(testing::threeMembers());
        Starter emptied({});
        member.wait(1s);
        emptied.wait(1s);
        QCOMPARE(member.knowledge(), TokenKnowledge::Current);
        QCOMPARE(emptied.knowledge(), TokenKnowledge::Blank);
        emptied.hearLeader();
        QCOMPARE(emptied.knowledge(), TokenKnowledge::Behind);
    }

    void aNodeBecomesAMemberWithoutARestart()
    {
        Starter node({});
        node.receiveFormation();
        node.wait(10s);
        QCOMPARE(node.knowledge(), TokenKnowledge::Behind);
        node.learn(closed);
        QCOMPARE(node.knowledge(), TokenKnowledge::Current);
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestTokenWatch)
#include "tst_token_watch.moc"

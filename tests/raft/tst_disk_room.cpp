// SPDX-License-Identifier: GPL-3.0-or-later
//
// Disks below their reserve take what frees space, and no messages (DiskRoom.cpp).
#include <QTest>

#include <algorithm>

#include "tests/raft/Subject.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::raft;
using namespace dsmsg::raft::testing;

namespace {

constexpr DiskSpace scarce{false, true};

bool takes(Subject& leader, Cost cost)
{
    const Ready& ready = leader.step(Propose{"x", cost});
    return std::holds_alternative<Proposed>(*ready.proposed);
}

void heartbeatAnswered(Subject& leader, ServerId peer, bool noSpace)
{
    leader.receive(peer, HeartbeatReply{leader.raft.term(), 1, noSpace});
}

} // namespace

class TestDiskRoom : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aLeaderBelowItsReserveTakesWhatFreesSpace()
    {
        Subject leader;
        leader.lead();
        leader.propose(); // nobody has it yet, so nobody takes over
        leader.step(scarce);
        QVERIFY(!takes(leader, Cost::Grows));
        QVERIFY(takes(leader, Cost::Nothing));
        QVERIFY(takes(leader, Cost::Frees));
        leader.step(DiskSpace{false, false});
        QVERIFY(!takes(leader, Cost::Frees));
    }

    void messagesAreRefusedWhenMostDisksAreFull()
    {
        Subject leader;
        leader.lead();
        heartbeatAnswered(leader, second, true);
        QVERIFY(takes(leader, Cost::Grows));
        heartbeatAnswered(leader, third, true);
        QVERIFY(!takes(leader, Cost::Grows));
        QVERIFY(takes(leader, Cost::Nothing));
        heartbeatAnswered(leader, third, false);
        QVERIFY(takes(leader, Cost::Grows));
    }

    void workersWriteWhileAMajorityIsInTheirPartOfTheReserve()
    {
        Subject leader;
        leader.lead();
        heartbeatAnswered(leader, second, true);
        heartbeatAnswered(leader, third, true);
        leader.step(DiskSpace{false, true, true});
        QVERIFY(!takes(leader, Cost::Drains));
        leader.receive(third, HeartbeatReply{leader.raft.term(), 1, true, true});
        QVERIFY(takes(leader, Cost::Drains));
        QVERIFY(!takes(leader, Cost::Grows));
        leader.step(scarce);
        QVERIFY(!takes(leader, Cost::Drains));
        QVERIFY(takes(leader, Cost::Frees));
    }

    void whoIsAwayDoesNotStandInForWhoIsFull()
    {
        Subject leader;
        leader.lead();
        heartbeatAnswered(leader, second, true);
        leader.propose();
        leader.persist();
        QVERIFY(leader.sent<AppendEntries>(second).empty()); // the third will do
        for (int i = 0; i < 4; ++i) {
            leader.pass(ms(200));
            heartbeatAnswered(leader, second, true);
        }
        QCOMPARE(leader.role(), Role::Leader);
        const auto sent = leader.sent<AppendEntries>(second);
        QVERIFY(
            std::ranges::any_of(sent, [](const AppendEntries& request) { return !request.entries.empty(); }));
        QVERIFY(!takes(leader, Cost::Grows));
        QVERIFY(takes(leader, Cost::Nothing));
    }

    void aClusterWithoutAMajorityIsNotAFullOne()
    {
        Subject leader;
        leader.lead();
        leader.pause(ms(600)); // nobody answers any more, and the step has not noticed yet
        QVERIFY(takes(leader, Cost::Grows));
    }

    void aFollowerBelowItsReserveTakesWhatItIsSent()
    {
        Subject follower;
        follower.follow(second, 1);
        follower.step(scarce);
        follower.receive(second, append(1, 1, 1, {command(2, 1)}));
        follower.persist();
        const AppendEntriesReply answer = follower.sent<AppendEntriesReply>(second).back();
        QVERIFY(answer.success);
        QCOMPARE(answer.match, LogIndex(2));
        follower.receive(second, Heartbeat{Term(1), LogIndex(1), 3});
        QVERIFY(follower.sent<HeartbeatReply>(second).back().noSpace);
    }

    void aFullFollowerIsSentWhatFreesSpaceAndWhatIsBeforeIt()
    {
        Subject leader;
        leader.lead();
        heartbeatAnswered(leader, third, true);
        leader.clear();
        QVERIFY(takes(leader, Cost::Grows));
        QVERIFY(takes(leader, Cost::Nothing));
        QVERIFY(leader.sent<AppendEntries>(third).empty());
        QVERIFY(takes(leader, Cost::Frees));
        QCOMPARE(leader.sent<AppendEntries>(third).size(), std::size_t(3));
        QVERIFY(takes(leader, Cost::Grows));
        QCOMPARE(leader.sent<AppendEntries>(third).size(), std::size_t(3));
    }

    void whenMostAreFullAllAreSentEverything()
    {
        // What is in the log has to commit before anything that frees space can.
        Subject leader;
        leader.lead();
        leader.propose();
        heartbeatAnswered(leader, second, true);
        heartbeatAnswered(leader, third, true);
        leader.clear();
        QVERIFY(takes(leader, Cost::Nothing));
        QVERIFY(!leader.sent<AppendEntries>(second).empty());
        QVERIFY(!leader.sent<AppendEntries>(third).empty());
    }

    void whoRefusesForSpaceIsAskedAgainAtEachHeartbeat()
    {
        Subject leader;
        leader.lead();
        heartbeatAnswered(leader, second, true);
        heartbeatAnswered(leader, third, true);
        QVERIFY(takes(leader, Cost::Nothing));
        leader.receive(third, AppendEntriesReply{leader.raft.term(), false, {}, LogIndex(2), {}, {}, true});
        leader.clear();
        QVERIFY(takes(leader, Cost::Nothing));
        heartbeatAnswered(leader, third, true); // a round for a read
        QVERIFY(leader.sent<AppendEntries>(third).empty());
        leader.pause(Settings().heartbeatInterval);
        heartbeatAnswered(leader, third, true);
        QCOMPARE(leader.sent<AppendEntries>(third).size(), std::size_t(1));
        QCOMPARE(leader.sent<AppendEntries>(third).front().entries.size(), std::size_t(1));
    }
};

DSMSG_SUITE(TestDiskRoom)
#include "tst_disk_room.moc"

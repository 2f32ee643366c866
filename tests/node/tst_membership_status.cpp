// SPDX-License-Identifier: GPL-3.0-or-later
#include <QTest>

#include "core/node/MembershipStatus.h"
#include "tests/support/Suite.h"

namespace dsmsg::node {

class TestMembershipStatus : public QObject
{
    Q_OBJECT

    static constexpr ServerId self{1};
    static constexpr ClusterId cluster{{{0xc1}}};

    /// Of a cluster of this node and another one.
    static raft::Status statusOf(std::optional<raft::Member> own)
    {
        raft::Status status;
        status.configuration.cluster = cluster;
        status.configuration.members.push_back({ServerId(2), "n2", "http://n2", raft::MemberRole::Voter, {}});
        if (own)
            status.configuration.members.push_back(*own);
        return status;
    }
    static MembershipStatus::Kind kindOf(const raft::Status& status)
    {
        return membershipOf(status, self, cluster).kind;
    }

private Q_SLOTS:
    void aMemberIsRead()
    {
        for (const auto role : {raft::MemberRole::Voter, raft::MemberRole::Learner})
            QVERIFY(membershipOf(statusOf(raft::Member{self, "n1", "http://n1", role, {}}), self, cluster)
                        .mayBeRead());
    }

    void whoIsTakenInIsNotReadYet()
    {
        const auto joining = statusOf(raft::Member{self, "n1", "http://n1", raft::MemberRole::Joining, {}});
        QVERIFY(kindOf(joining) == MembershipStatus::Kind::Joining);
        QVERIFY2(kindOf(statusOf({})) == MembershipStatus::Kind::Joining,
                 "a snapshot from before it was added");
        QVERIFY(!readRefusal(MembershipStatus::Kind::Joining).empty());
    }

    /// A program that asks at once after the start has always been answered.
    void aClusterThatIsFormedIsReadFromItsFirstMoment()
    {
        QVERIFY(membershipOf(raft::Status{}, self, {}).mayBeRead());
        QVERIFY(membershipOf({}, self, cluster).mayBeRead());
        const auto notMet = statusOf(raft::Member{{}, "n1", "http://n1", raft::MemberRole::Voter, {}});
        QVERIFY(kindOf(notMet) == MembershipStatus::Kind::Member);
    }

    void whoWasRemovedIsNotRead()
    {
        raft::Status status = statusOf({});
        status.removed = true;
        QVERIFY(!membershipOf(status, self, cluster).mayBeRead());
        QVERIFY(!readRefusal(MembershipStatus::Kind::Removed).empty());
    }
};

} // namespace dsmsg::node

DSMSG_SUITE(dsmsg::node::TestMembershipStatus)
#include "tst_membership_status.moc"

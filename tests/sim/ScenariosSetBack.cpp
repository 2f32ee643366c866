// SPDX-License-Identifier: GPL-3.0-or-later
//
// A follower comes back with an older copy of its disk and has forgotten what it acknowledged
// (core/raft/RegressionProbe.cpp).
#include <QtTest>

#include "tests/sim/Trio.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::sim;
using raft::Event;
using raft::Role;

class ScenariosSetBack : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aForgottenAcknowledgementIsFoundOut();
    void theNodeBeginsAnewAndIsAVoterAgain();
    void whatWasCommittedWithItReachesTheOthersFirst();
    void aLateRefusalProvesNothing();
    void whoHasForgottenNothingIsTrusted();
    void aLearnerThatWasAwayIsNotPromotedForWhatItHadBefore();
    void aMajorityWithoutDataNamesTheWayOut();

private:
    /// Node 3 has acknowledged an entry that its disk does not hold any more, and is back.
    static void forget(Trio& trio)
    {
        trio.form();
        const Trio::Copy old = trio.copyOf(3);
        trio.propose(1, "forgotten");
        trio.settle();
        trio.setBack(3, old);
        trio.restart(3);
        trio.introduceAll();
    }
};

void ScenariosSetBack::aForgottenAcknowledgementIsFoundOut()
{
    Trio trio;
    forget(trio);
    trio.settle();
    QVERIFY(trio.saw(1, Event::Kind::SetBack));
    QVERIFY(
        QString::fromStdString(trio.status(1).explain).contains(QStringLiteral("The data of n3 is older")));
    QVERIFY(!trio.damage(3).empty());
    // It promises nothing more: no acknowledgement, no vote.
    trio.propose(1);
    trio.persist(1);
    trio.deliver(1, 3);
    trio.persist(3);
    QVERIFY(trio.underWay(3, 1).empty());
    trio.settle({1, 2});
    QCOMPARE(trio.log(2), trio.log(1));
    QCOMPARE(trio.commit(1), trio.status(1).last.value);
    CLEAN(trio);
}

void ScenariosSetBack::theNodeBeginsAnewAndIsAVoterAgain()
{
    Trio trio;
    forget(trio);
    trio.settle();
    trio.wipe(3);
    trio.restart(3);
    trio.introduceAll();
    trio.settle();
    QVERIFY(trio.isVoter(3, 1));
    QCOMPARE(trio.log(3), trio.log(1));
    QVERIFY(trio.status(1).explain.empty());
    CLEAN(trio);
}

void ScenariosSetBack::whatWasCommittedWithItReachesTheOthersFirst()
{
    // Committed by 1 and 3, while 2 was away. Now only 1 has it.
    Trio trio;
    trio.form();
    const Trio::Copy old = trio.copyOf(3);
    trio.propose(1, "forgotten");
    trio.settle({1, 3});
    const std::uint64_t committed = trio.commit(1);
    trio.setBack(3, old);
    trio.restart(3);
    trio.introduce(1, 3);
    trio.settle({1, 3});
    QVERIFY(trio.saw(1, Event::Kind::SetBack));
    trio.propose(1, "new");
    trio.settle({1, 3});
    QCOMPARE(trio.commit(1), committed);
    trio.introduce(1, 2);
    trio.settle({1, 2});
    QCOMPARE(trio.commit(1), committed + 1);
    QCOMPARE(trio.log(2), trio.log(1));
    CLEAN(trio);
}

void ScenariosSetBack::aLateRefusalProvesNothing()
{
    Trio trio;
    trio.form();
    trio.propose(1, "lost on the way");
    trio.drop(1, 3);
    trio.propose(1, "refused, for the one before is missing");
    trio.deliver(1, 3);
    const auto refusals = trio.intercept(3, 1);
    QVERIFY(!refusals.empty());
    trio.disconnect(1, 3);
    trio.introduce(1, 3);
    trio.settle();
    QCOMPARE(trio.log(3), trio.log(1));
    for (const raft::Message& late : refusals)
        trio.inject(3, 1, late);
    QVERIFY(!trio.underWay(1, 3).empty()); // the leader probes
    trio.settle();
    QVERIFY(!trio.saw(1, Event::Kind::SetBack));
    QVERIFY(trio.damage(3).empty());
    trio.propose(1);
    trio.settle({1, 3});
    QCOMPARE(trio.commit(1), trio.status(1).last.value); // node 3 counts for the quorum
    CLEAN(trio);
}

void ScenariosSetBack::whoHasForgottenNothingIsTrusted()
{
    // Its log begins after the entry in question: what is compacted was committed.
    Trio trio;
    trio.form();
    trio.propose(1);
    trio.settle();
    trio.compact(3);
    const std::uint64_t match = trio.status(1).last.value;
    trio.inject(1, 3, raft::AppendEntries{Term(1), raft::firstProbeIndex, Term(1), LogIndex(match), {}});
    QVERIFY(trio.damage(3).empty());
    trio.inject(1, 3, raft::AppendEntries{Term(1), raft::firstProbeIndex, Term(1), LogIndex(match - 1), {}});
    QVERIFY(trio.damage(3).empty());
    trio.settle();
    QVERIFY(!trio.saw(1, Event::Kind::SetBack));
    CLEAN(trio);
}

/// Promoted at its first heartbeat, it would be needed for every majority when it turns out to be set back.
void ScenariosSetBack::aLearnerThatWasAwayIsNotPromotedForWhatItHadBefore()
{
    using Change = raft::MemberChange;
    Trio trio;
    trio.form();
    const Trio::Copy old = trio.copyOf(3);
    trio.propose(1, "forgotten");
    trio.settle();
    trio.setBack(3, old);
    for (const Change::Kind kind : {Change::Kind::Demote, Change::Kind::Promote}) {
        for (int heartbeat = 0; heartbeat < 20; ++heartbeat) {
            trio.timeout(1);
            trio.settle({1, 2});
        }
        QVERIFY(trio.change(1, {{kind, trio.removing(3).member}}).ok());
        trio.settle({1, 2});
    }
    trio.restart(3);
    trio.timeout(1);
    trio.deliver(1, 3);
    trio.deliver(3, 1);
    QVERIFY(!trio.isVoter(3, 1));
    trio.introduceAll();
    trio.timeout(1);
    trio.settle();
    QVERIFY(!trio.damage(3).empty());
    QVERIFY(!trio.isVoter(3, 1));

    trio.wipe(3);
    trio.restart(3);
    trio.introduceAll();
    trio.settle();
    QVERIFY(trio.isVoter(3, 1));
    CLEAN(trio);
}

void ScenariosSetBack::aMajorityWithoutDataNamesTheWayOut()
{
    Trio trio;
    trio.form();
    const auto explanationAfterWiping = [&](int node) {
        trio.wipe(node);
        trio.restart(node);
        trio.introduce(3, node);
        trio.timeout(3);
        return QString::fromStdString(trio.status(3).explain);
    };
    const QString one = explanationAfterWiping(1);
    QVERIFY2(one.contains(u"The data of n1 is gone") && !one.contains(u"dsmsg recover"), qPrintable(one));
    const QString two = explanationAfterWiping(2);
    QVERIFY2(two.contains(u"The data of n1, n2 is gone") && two.contains(u"dsmsg recover"), qPrintable(two));
}

DSMSG_SUITE(ScenariosSetBack)
#include "ScenariosSetBack.moc"

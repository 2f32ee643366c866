// SPDX-License-Identifier: GPL-3.0-or-later
#include <QTest>

#include "core/replica/ReseedPolicy.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

class TestReseedPolicy : public QObject
{
    Q_OBJECT

    static std::string url(std::uint64_t n) { return "http://n" + std::to_string(n); }
    static raft::Configuration members(std::uint64_t voters)
    {
        raft::Configuration configuration;
        for (std::uint64_t n = 1; n <= voters; ++n)
            configuration.members.push_back(
                {ServerId(n), "n" + std::to_string(n), url(n), raft::MemberRole::Voter, {}});
        return configuration;
    }
    /// All nodes but n1 follow n2 in term 5 and have applied 100 entries.
    static std::vector<PeerReport> healthy(std::uint64_t voters = 3)
    {
        std::vector<PeerReport> reports;
        for (std::uint64_t n = 2; n <= voters; ++n)
            reports.push_back({url(n), ServerId(n), Term(5), n == 2, url(2), LogIndex(100), LogIndex(100),
                               false, members(voters)});
        return reports;
    }
    static Promised own(std::uint64_t term = 5, std::uint64_t last = 100, std::uint64_t lastTerm = 5)
    {
        return {url(1), ServerId(1), Promised::Log{Term(term), LogIndex(last), Term(lastTerm)}};
    }
    static bool waits(const Promised& promised, const std::vector<PeerReport>& reports)
    {
        return !waitsFor(promised, reports).empty();
    }

private Q_SLOTS:
    void othersThatHoldEverythingLetItGo()
    {
        QVERIFY(!waits(own(), healthy()));
        QVERIFY(!waits(own(), healthy(5)));
    }

    void nobodyThereIsNoAnswer() { QVERIFY(waits(own(), {})); }

    void aLeaderMayBeAskedUnderAnotherName()
    {
        auto reports = healthy();
        reports.insert(reports.begin(), reports[0]);
        reports[0].url = "http://10.0.0.2";
        QVERIFY(!waits(own(), reports));
    }

    void whoWasRemovedAndIsAddedAgainBeginsAnew()
    {
        auto reports = healthy();
        for (PeerReport& report : reports)
            report.members.members[0].server = {}; // the slot waits for any server at that address
        QVERIFY(!waits(own(), reports));
        for (PeerReport& report : reports)
            report.members.members[0].server = ServerId(9);
        QVERIFY(waits(own(), reports));
    }

    void aMinorityIsNotEnough()
    {
        auto reports = healthy(5);
        reports.pop_back();
        QVERIFY2(!waits(own(), reports), "three of five");
        reports.pop_back();
        QVERIFY(waits(own(), reports));
        reports = healthy(3);
        reports.pop_back();
        QVERIFY2(waits(own(), reports), "the leader alone is one copy");
    }

    void whoIsBehindDoesNotCount()
    {
        auto reports = healthy();
        reports[1].applied = LogIndex(99);
        const std::string why = waitsFor(own(), reports);
        QVERIFY2(why.find(url(3)) != std::string::npos, why.c_str());
    }

    void whoFollowsNobodyOrCannotWriteDoesNotCount()
    {
        for (const auto& change : std::vector<std::function<void(PeerReport&)>>{
                 [](PeerReport& report) { report.leaderUrl.clear(); },
                 [](PeerReport& report) { report.term = Term(4); },
                 [](PeerReport& report) { report.failed = true; },
                 [](PeerReport& report) { report.server = ServerId(33); }}) {
            auto reports = healthy();
            change(reports[1]);
            QVERIFY(waits(own(), reports));
        }
    }

    /// An entry that only this node had was never acknowledged, and a later leader has a different log.
    void whatNoMajorityHadIsNotWaitedFor()
    {
        QVERIFY(!waits(own(4, 103, 4), healthy()));
        QVERIFY2(waits(own(5, 103, 5), healthy()), "of this leader's own term: it is still on its way");
    }

    void othersThatHaveForgottenAreNotBelieved()
    {
        QVERIFY2(waits(own(9, 100, 5), healthy()), "their term is long over");
        QVERIFY2(waits(own(6, 100, 6), healthy()), "this node has entries of a later term");
        QVERIFY2(waits(own(4, 5000, 4), healthy()), "this node has far more");
        QVERIFY2(!waits(own(6, 100, 5), healthy()), "a candidate that nobody heard");
    }

    void withoutAMarkALeaderWithAMajorityIsTheLeast()
    {
        Promised unknown = own();
        unknown.log.reset();
        QVERIFY(!waits(unknown, healthy()));
        auto reports = healthy();
        reports[0].leads = false;
        QVERIFY(waits(unknown, reports));
    }

    void anotherClusterHasNoSay()
    {
        Promised stranger = own();
        stranger.server = ServerId(77);
        QVERIFY2(waits(stranger, healthy()), "it knows another directory at this URL");
        stranger.url = "http://elsewhere";
        QVERIFY2(waits(stranger, healthy()), "it does not know this URL");
        stranger.log = Promised::Log{};
        QVERIFY2(!waits(stranger, healthy()), "with nothing stored there is nothing to lose");
        Promised nameless = own();
        nameless.server.reset();
        QVERIFY2(!waits(nameless, healthy()), "whose identity is lost is known by its URL");
    }

    void aChangeOfMembersEndsFirst()
    {
        auto reports = healthy();
        reports[0].members.oldVoters.push_back(ServerId(1));
        QVERIFY(waits(own(), reports));
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestReseedPolicy)
#include "tst_reseed_policy.moc"

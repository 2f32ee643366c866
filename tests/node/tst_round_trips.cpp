// SPDX-License-Identifier: GPL-3.0-or-later
//
// The warning about links that are too slow for the election timeout.
#include <QTest>

#include "core/node/RoundTrips.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::node;
using std::chrono::milliseconds;

namespace {

raft::Configuration votersUpTo(std::uint64_t last)
{
    raft::Configuration configuration;
    for (std::uint64_t n = 1; n <= last; ++n) {
        raft::Member member;
        member.server = ServerId(n);
        member.role = raft::MemberRole::Voter;
        configuration.members.push_back(member);
    }
    return configuration;
}

} // namespace

class TestRoundTrips : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theNearestMajorityCounts()
    {
        RoundTrips trips;
        const auto toMajority = [&](std::uint64_t voters) {
            return trips.toMajority(votersUpTo(voters), ServerId(1));
        };
        QVERIFY(!toMajority(1) && !toMajority(3));
        trips.measured(ServerId(2), milliseconds(900));
        QCOMPARE(toMajority(3), std::optional<Duration>(milliseconds(900)));
        QVERIFY(!toMajority(5));
        trips.measured(ServerId(3), milliseconds(10));
        QCOMPARE(toMajority(3), std::optional<Duration>(milliseconds(10)));
        QCOMPARE(toMajority(5), std::optional<Duration>(milliseconds(900)));
    }

    void oneSlowAnswerSaysNothing()
    {
        RoundTrips trips;
        trips.measured(ServerId(2), milliseconds(1));
        trips.measured(ServerId(2), milliseconds(2000));
        QCOMPARE(trips.toMajority(votersUpTo(3), ServerId(1)), std::optional<Duration>(milliseconds(1)));
    }

    void theAdviceNamesOptionsAndValues()
    {
        const raft::Settings defaults;
        QCOMPARE(RoundTrips::advice(milliseconds(100), defaults), std::string());
        const std::string advice = RoundTrips::advice(milliseconds(512), defaults);
        QVERIFY(advice.find("512 ms") != std::string::npos);
        QVERIFY(advice.find("--election-timeout-min 5200 --election-timeout-max 10400") != std::string::npos);
        raft::Settings patient;
        patient.electionTimeoutMin = milliseconds(5200);
        QCOMPARE(RoundTrips::advice(milliseconds(512), patient), std::string());
    }
};

DSMSG_SUITE(TestRoundTrips)
#include "tst_round_trips.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A configuration survives its encoding, damaged bytes are refused, and membership questions have one answer.
#include <QTest>

#include "core/base/Cbor.h"
#include "core/base/Random.h"
#include "core/raft/Configuration.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::raft;

namespace {

Configuration sample()
{
    Configuration configuration;
    configuration.cluster.bytes[15] = 9;
    configuration.members = {{ServerId(11), "n1", "http://10.0.0.1:8000", MemberRole::Voter},
                             {ServerId(12), "n2", "http://10.0.0.2:8000", MemberRole::Voter},
                             {ServerId(), "", "http://10.0.0.3:8000", MemberRole::Voter},
                             {ServerId(14), "n4", "http://10.0.0.4:8000", MemberRole::Learner}};
    configuration.oldVoters = {ServerId(11), ServerId(15)};
    return configuration;
}

} // namespace

class TestConfiguration : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void encodingRoundTrips()
    {
        for (const Configuration& configuration : {sample(), Configuration{}}) {
            const auto decoded = decodeConfiguration(encodeConfiguration(configuration));
            QVERIFY(decoded.ok());
            QCOMPARE(*decoded, configuration);
        }
    }

    void everyTruncationIsRefused()
    {
        const std::string whole = encodeConfiguration(sample());
        for (std::size_t length = 0; length < whole.size(); ++length)
            QVERIFY(!decodeConfiguration(whole.substr(0, length)).ok());
        QVERIFY(!decodeConfiguration(whole + '\0').ok());
    }

    /// The bytes as logs hold them.
    void storedConfigurationsAreRead()
    {
        const QByteArray cluster(32, '1');
        const QByteArray member = "818501626e3175" + QByteArray("http://127.0.0.1:8000").toHex() + "000080";
        const auto read = [](const QByteArray& hex) {
            return decodeConfiguration(QByteArray::fromHex(hex).toStdString());
        };
        const auto plain = read("840250" + cluster + member);
        const auto leveled = read("850350" + cluster + member + "02");
        QVERIFY(plain.ok() && leveled.ok());
        QCOMPARE(plain->members.at(0).id, std::string("n1"));
        QCOMPARE(plain->level, std::uint8_t(0));
        QCOMPARE(leveled->members, plain->members);
        QCOMPARE(leveled->level, std::uint8_t(2));
        const auto withModes = read("850450" + cluster + "818601626e316161" + "0000f580" + "12");
        QVERIFY(withModes.ok() && withModes->members.at(0).syncs == true && !leveled->members.at(0).syncs);
    }

    /// So that earlier versions read it until all members know more.
    void aLevelIsWrittenOnlyOnceItIsReached()
    {
        Configuration now = sample();
        QCOMPARE(encodeConfiguration(now)[1], '\x02');
        now.level = levelOf(Release::V1_1);
        const std::string leveled = encodeConfiguration(now);
        QCOMPARE(leveled[1], '\x03');
        QCOMPARE(decodeConfiguration(leveled).value(), now);
        now.level = levelOf(Release::V1_2);
        now.members.front().syncs = false;
        QCOMPARE(encodeConfiguration(now)[1], '\x04');
        QCOMPARE(decodeConfiguration(encodeConfiguration(now)).value(), now);
    }

    void whatOnlyALaterVersionReadsIsRefusedInWords()
    {
        Configuration now = sample();
        now.level = nodeLevel + 1;
        const auto decoded = decodeConfiguration(encodeConfiguration(now));
        QVERIFY(!decoded.ok());
        QVERIFY(decoded.error().text.find("Upgrade this node") != std::string::npos);
    }

    void aLaterVersionIsRefusedInWords()
    {
        std::string bytes = encodeConfiguration(sample());
        QCOMPARE(bytes[1], '\x02');
        bytes[1] = '\x05';
        const auto decoded = decodeConfiguration(bytes);
        QVERIFY(!decoded.ok());
        QVERIFY(decoded.error().text.find("newer version") != std::string::npos);
    }

    void damageNeverCrashes()
    {
        Random random(7);
        const std::string whole = encodeConfiguration(sample());
        for (int round = 0; round < 20000; ++round) {
            std::string bytes = whole;
            for (std::uint64_t n = 1 + random.below(3); n > 0; --n)
                bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
            const auto decoded = decodeConfiguration(bytes);
            if (decoded.ok())
                QCOMPARE(*decodeConfiguration(encodeConfiguration(*decoded)), *decoded);
        }
    }

    void anUnboundSlotIsNobody()
    {
        const Configuration configuration = sample();
        QCOMPARE(configuration.find(ServerId()), nullptr);
        QVERIFY(!configuration.isVoter(ServerId()));
        QVERIFY(configuration.findUrl("http://10.0.0.3:8000") != nullptr);
        QVERIFY(!configuration.findUrl("http://10.0.0.3:8000")->bound());
        QCOMPARE(configuration.findUrl("http://10.0.0.9:8000"), nullptr);
        QCOMPARE(configuration.voterSlots(), std::size_t(3));
    }

    void outgoingVotersStillVote()
    {
        const Configuration configuration = sample();
        QVERIFY(configuration.isVoter(ServerId(15)));
        QVERIFY(configuration.isVoter(ServerId(12)));
        QVERIFY(!configuration.isVoter(ServerId(14)));
        QVERIFY(!configuration.isVoter(ServerId(99)));
    }

    void othersAreEveryBoundMemberOnce()
    {
        const std::vector<ServerId> others = sample().others(ServerId(11));
        QCOMPARE(others, (std::vector{ServerId(12), ServerId(14), ServerId(15)}));
    }

    void effectiveQuorums_data()
    {
        QTest::addColumn<int>("voters");
        QTest::addColumn<int>("asked");
        QTest::addColumn<int>("effective");
        QTest::newRow("a single node with the default") << 1 << 2 << 1;
        QTest::newRow("two") << 2 << 2 << 2;
        QTest::newRow("three, one asked") << 3 << 1 << 2;
        QTest::newRow("three, all asked") << 3 << 3 << 3;
        QTest::newRow("three, more than all asked") << 3 << 9 << 3;
        QTest::newRow("five with the default") << 5 << 2 << 3;
        QTest::newRow("five, four asked") << 5 << 4 << 4;
        QTest::newRow("even") << 4 << 2 << 3;
    }
    void effectiveQuorums()
    {
        QFETCH(int, voters);
        QFETCH(int, asked);
        QFETCH(int, effective);
        QCOMPARE(effectiveQuorum(static_cast<std::size_t>(voters), static_cast<std::size_t>(asked)),
                 static_cast<std::size_t>(effective));
    }
};

DSMSG_SUITE(TestConfiguration)
#include "tst_configuration.moc"

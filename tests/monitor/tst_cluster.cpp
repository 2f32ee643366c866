// SPDX-License-Identifier: GPL-3.0-or-later
//
// The monitor's picture of real nodes: found from one address, followed through the death of a leader, and
// steered by calls of the API.
#include <QSet>
#include <QSignalSpy>

#include "app/monitor/cluster/ApiCall.h"
#include "app/monitor/cluster/ClusterMonitor.h"
#include "app/monitor/cluster/EachNode.h"
#include "app/monitor/cluster/NodeAddress.h"
#include "app/monitor/cluster/Requests.h"
#include "tests/monitor/Aim.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"
#include "tests/support/process/ClusterTest.h"

namespace dsmsg::monitor {

using test::ProcessCluster;
using Link = NodeState::Link;

class TestCluster : public test::ClusterTest
{
    Q_OBJECT

private:
    /// A monitor that knows one node's address.
    struct Watched
    {
        explicit Watched(const QString& url) { monitor.connectTo(readAddresses(url).urls); }
        Requests requests;
        ClusterMonitor monitor{requests};
    };

    static bool live(const ClusterMonitor& monitor)
    {
        return monitor.state() == ClusterMonitor::Live && monitor.leader();
    }

private Q_SLOTS:
    /// A monitor that remembered only one address would find no node.
    void whoseAddressIsDeadIsFoundByThoseOfTheOthers()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        const int dead = cluster().othersThan(leader).front();
        cluster().kill(dead);
        Watched watched(cluster().url(dead));
        watched.monitor.tryAlso({QUrl(cluster().url(leader))});
        QTRY_VERIFY(watched.monitor.leader());
        QTRY_COMPARE(watched.monitor.nodes()->count(), 3);
    }

    void oneAddressIsEnough()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        Watched watched(cluster().url(cluster().othersThan(leader).front()));
        ClusterMonitor& monitor = watched.monitor;
        QTRY_COMPARE(monitor.nodes()->count(), 3);
        QTRY_VERIFY(live(monitor));
        QCOMPARE(monitor.leader()->id(), ProcessCluster::id(leader));
        QTRY_COMPARE(monitor.severity(), ClusterMonitor::Good);
        QVERIFY2(monitor.verdict().startsWith(QStringLiteral("Healthy. 3 of 3 nodes, ")),
                 qPrintable(monitor.verdict()));
        QCOMPARE(monitor.mayFail(), 1);
        QCOMPARE(monitor.target(), monitor.leader());
        QTRY_VERIFY(monitor.events()->count() > 0);
        NodeState* node = monitor.nodes()->at(0);
        QTRY_COMPARE(node->peers().size(), 2);
        QTRY_VERIFY(node->peers().front()->figures().alive);
        QCOMPARE(node->mode(), QStringLiteral("sync_quorum"));
    }

    void anotherAddressIsTheSameNode()
    {
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        Watched watched(cluster().url(0).replace(QStringLiteral("127.0.0.1"), QStringLiteral("localhost")) +
                        QLatin1Char(',') + cluster().url(1));
        QTRY_VERIFY(live(watched.monitor));
        QTRY_COMPARE(watched.monitor.nodes()->count(), 3);
        QTest::qWait(300); // another status of each would bring the twin
        QCOMPARE(watched.monitor.nodes()->count(), 3);
    }

    void aRemovedMemberThatNeverRanIsForgotten()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        const auto change = [&](const QByteArray& body) {
            return cluster().client(leader).http().post("/cluster/members", body, test::sendPatience).status;
        };
        Watched watched(cluster().url(0));
        const QByteArray url = cluster().url(cluster().reserve()).toUtf8();
        QCOMPARE(change(QByteArray(R"({"id":"new","role":"learner","url":"URL"})").replace("URL", url)), 200);
        QTRY_COMPARE(watched.monitor.nodes()->count(), 4);
        QTRY_COMPARE(watched.monitor.state(), ClusterMonitor::Partly);
        QCOMPARE(change(R"({"id":"new","action":"remove"})"), 200);
        QTRY_COMPARE(watched.monitor.nodes()->count(), 3);
        QTRY_VERIFY(live(watched.monitor));
        QTRY_COMPARE(watched.monitor.severity(), ClusterMonitor::Good);
    }

    /// A profile may still name a removed node. Its address stays while it could be a missing member's.
    void aGivenAddressOfNoMemberIsForgottenWhenAllAnswer()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        const int missing = cluster().othersThan(leader).front();
        cluster().kill(missing);
        Watched watched(cluster().url(leader) + u',' + cluster().url(cluster().reserve()));
        QTRY_VERIFY(watched.monitor.leader() && watched.monitor.nodes()->count() == 4);
        QVERIFY(cluster().restart(missing));
        QTRY_COMPARE(watched.monitor.nodes()->count(), 3);
        QTRY_VERIFY(live(watched.monitor));
    }

    void aKilledLeaderIsMissedAndReplaced()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        Watched watched(cluster().url(0));
        ClusterMonitor& monitor = watched.monitor;
        QTRY_VERIFY(live(monitor));
        QSignalSpy found(&monitor, &ClusterMonitor::leaderFound);
        constexpr int sent = 50;
        for (int i = 0; i < sent; ++i)
            QVERIFY(
                cluster().client(leader).send({{QStringLiteral("recipient"), QStringLiteral("all")}}).seq >
                0);
        NodeState* dead = monitor.nodes()->byId(ProcessCluster::id(leader));
        QTRY_VERIFY(dead->figures().durableIndex > sent);
        cluster().kill(leader);
        QTRY_COMPARE(dead->link(), Link::Down);
        QVERIFY(!dead->problem().isEmpty());
        QTRY_VERIFY(monitor.leader() && monitor.leader() != dead);
        QTRY_VERIFY(found.count() > 0);
        QTRY_VERIFY2(monitor.verdict().contains(QStringLiteral("No further node may fail.")),
                     qPrintable(monitor.verdict()));
        QCOMPARE(monitor.state(), ClusterMonitor::Partly);
        // The new leader has never heard of the dead one, which lacks a few entries and not the whole log.
        QTRY_VERIFY2(dead->lag() >= 0 && dead->lag() < sent / 2, qPrintable(QString::number(dead->lag())));
        QTRY_COMPARE(dead->freshness(), NodeState::Freshness::Stale);
        QVERIFY(cluster().restart(leader));
        QTRY_VERIFY(live(monitor));
        QCOMPARE(dead->link(), Link::Live);
    }

    void noMajorityIsAnnouncedOnce()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        Watched watched(cluster().url(0));
        ClusterMonitor& monitor = watched.monitor;
        QTRY_VERIFY(live(monitor));
        QSignalSpy lost(&monitor, &ClusterMonitor::leaderLost);
        QSignalSpy quorumLost(&monitor, &ClusterMonitor::quorumLost);
        const std::vector<int> others = cluster().othersThan(leader);
        cluster().kill(others[0]);
        cluster().kill(others[1]);
        QTRY_COMPARE(quorumLost.count(), 1);
        QTRY_COMPARE(lost.count(), 1);
        QTRY_COMPARE(monitor.severity(), ClusterMonitor::Critical);
        QVERIFY2(monitor.verdict().contains(QStringLiteral("1 of 3 nodes can be reached and 2 are needed")),
                 qPrintable(monitor.verdict()));
    }

    void aPausedNodeIsSilentNotDown()
    {
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        Watched watched(cluster().url(0));
        QTRY_VERIFY(live(watched.monitor));
        NodeState* node = watched.monitor.nodes()->byId(ProcessCluster::id(1));
        cluster().process(1).pause();
        QTRY_COMPARE(node->link(), Link::Silent);
        cluster().process(1).resume();
        QTRY_COMPARE(node->link(), Link::Live);
    }

    /// Every event once, though the stream was broken in between, and those that came meanwhile too.
    void eventsResumeWithoutRepeats()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        Watched watched(cluster().url(0));
        ClusterMonitor& monitor = watched.monitor;
        QTRY_VERIFY(live(monitor));
        QTRY_VERIFY(monitor.events()->count() > 0);
        QSet<QPair<QString, quint64>> seen;
        bool repeated = false;
        bool foundAgain = false;
        connect(&monitor, &ClusterMonitor::happened, this, [&](NodeState*, const RaftEvent& event) {
            repeated = repeated || seen.contains({event.nodeId, event.id});
            seen.insert({event.nodeId, event.id});
            foundAgain = foundAgain || event.kind == QLatin1String("peer_found");
        });
        monitor.setAutoRefresh(false);
        const int other = cluster().othersThan(leader).front();
        QVERIFY(cluster().stop(other));
        QVERIFY(cluster().restart(other));
        QCOMPARE(seen.size(), 0);
        monitor.setAutoRefresh(true);
        QTRY_VERIFY(foundAgain);
        QVERIFY(!repeated);
    }

    void aCallIsSentOnToTheLeader()
    {
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        Watched watched(cluster().url(0));
        ClusterMonitor& monitor = watched.monitor;
        QTRY_VERIFY(live(monitor));
        ApiCall call;
        call.setCluster(&monitor);
        call.setNode(monitor.nodes()->byId(ProcessCluster::id(cluster().othersThan(leader).front())));
        test::aim(call, QStringLiteral("POST"), QStringLiteral("/send"));
        call.setBody(QVariantMap{{QStringLiteral("recipient"), QStringLiteral("it's")}});
        QSignalSpy redirected(&monitor, &ClusterMonitor::redirected);
        QVERIFY2(call.curl().endsWith(QStringLiteral("'{\"recipient\":\"it'\\''s\"}' ") +
                                      call.node()->url().toString() + QStringLiteral("/send")),
                 qPrintable(call.curl()));
        call.run();
        QVERIFY(call.busy());
        QTRY_VERIFY(!call.busy());
        QVERIFY2(call.ok(), qPrintable(call.error()));
        QVERIFY(call.answer().value(QStringLiteral("seq")).toInt() > 0);
        QCOMPARE(redirected.count(), 1);
        QVERIFY(monitor.redirectText().startsWith(call.node()->name()));
        QVERIFY(monitor.redirectText().contains(ProcessCluster::id(leader)));

        EachNode each;
        each.setRoute(QStringLiteral("syncTime"));
        each.setCluster(&monitor);
        QCOMPARE(each.count(), 3);
        QVERIFY2(each.curl().startsWith(QStringLiteral("for node in ")) &&
                     each.curl().endsWith(QStringLiteral("-X POST $node/time/sync; done")),
                 qPrintable(each.curl()));
        QSignalSpy answered(&each, &EachNode::answered);
        each.run();
        QTRY_COMPARE(answered.count(), 1);
        for (int row = 0; row < each.count(); ++row)
            QCOMPARE(each.at(row)->answer().value(QStringLiteral("asked")).toInt(), 2);
        each.setOnly(monitor.leader());
        QCOMPARE(each.count(), 1);
        QVERIFY(each.curl().endsWith(monitor.leader()->url().toString() + QStringLiteral("/time/sync")));

        call.setTarget({client::HttpRequest::Method::Post, QStringLiteral("/nowhere"), {}, {}});
        call.run();
        QTRY_VERIFY(!call.busy());
        QCOMPARE(call.status(), 404);
        QVERIFY2(call.error().contains(QStringLiteral("there is nothing at /nowhere")),
                 qPrintable(call.error()));
    }
};

} // namespace dsmsg::monitor

DSMSG_SUITE(dsmsg::monitor::TestCluster)
#include "tst_cluster.moc"

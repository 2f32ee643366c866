// SPDX-License-Identifier: GPL-3.0-or-later
//
// GET /metrics and the health routes: the text is what Prometheus can read, and says what is so.
#include <QFile>
#include <QProcess>
#include <QTest>

#include "tests/http/TestServer.h"
#include "tests/support/MetricsCheck.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::test;
using namespace std::chrono_literals;

namespace {

node::NodeStatus busyNode()
{
    node::NodeStatus status;
    status.version = "1.2.3";
    status.nodeId = "n\"1\\\n"; // whatever an operator may call it
    status.raft.role = raft::Role::Leader;
    status.leaderId = "n1";
    status.raft.term = Term(7);
    status.bound = 1500us;
    status.counters.submissions = {10, 1, 2, 3, 4};
    node::PeerSample peer;
    peer.id = "n2";
    peer.alive = true;
    peer.lag = 12;
    peer.progress.emplace();
    peer.progress->sinceContact = 20ms;
    peer.offset = -3ms;
    peer.traffic.append = 5;
    status.peers.push_back(peer);
    const auto latencies = std::make_shared<node::Latencies>();
    for (int i = 1; i <= 1000; ++i)
        latencies->send.record(i * 100us);
    status.latencies = latencies;
    return status;
}

} // namespace

class TestMetrics : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        server_ = std::make_unique<TestServer>();
        server_->inHttp([](FakeGateway& gateway, api::Api&) { gateway.status = busyNode(); });
    }
    void cleanup() { server_.reset(); }

    void theTextIsWellFormed()
    {
        const Answer answer = ask(*server_, request("GET", "/metrics"));
        QCOMPARE(answer.status, 200);
        QCOMPARE(answer.header("content-type"), std::string("text/plain; version=0.0.4; charset=utf-8"));
        const MetricsText text(answer.body);
        QVERIFY2(text.problems().empty(), text.problems().c_str());
        QVERIFY(text.size() > 100);
    }

    void aRealParserReadsIt()
    {
        if (qEnvironmentVariableIsSet("DSMSG_TEST_EMULATED"))
            QSKIP("QEMU refuses the clone() of QProcess.");
        const Answer answer = ask(*server_, request("GET", "/metrics"));
        QProcess python;
        python.start(
            QStringLiteral("python3"),
            {QStringLiteral("-c"),
             QStringLiteral(
                 "import sys\n"
                 "try:\n from prometheus_client.parser import text_string_to_metric_families as parse\n"
                 "except ImportError:\n sys.exit(77)\n"
                 "families = list(parse(sys.stdin.read()))\n"
                 "assert families and all(f.documentation and f.type != 'unknown' for f in families)\n"
                 "print(len(families))")});
        if (!python.waitForStarted())
            QSKIP("python3 is not installed, so that Prometheus' own parser could not be asked.");
        python.write(QByteArray::fromStdString(answer.body));
        python.closeWriteChannel();
        QVERIFY(python.waitForFinished());
        if (python.exitCode() == 77)
            QSKIP(
                "python3-prometheus-client is not installed, so that Prometheus' own parser could not be asked.");
        QVERIFY2(python.exitCode() == 0, python.readAllStandardError().constData());
        QVERIFY(python.readAllStandardOutput().toInt() > 50);
    }

    void valuesAreThoseOfTheNode()
    {
        const MetricsText text(ask(*server_, request("GET", "/metrics")).body);
        QCOMPARE(text.value("dsmsg_raft_term"), std::optional(7.0));
        QCOMPARE(text.value("dsmsg_raft_role{role=\"Leader\"}"), std::optional(1.0));
        QCOMPARE(text.value("dsmsg_raft_role{role=\"Follower\"}"), std::optional(0.0));
        QCOMPARE(text.value("dsmsg_submissions_total{outcome=\"unknown\"}"), std::optional(3.0));
        QCOMPARE(text.value("dsmsg_peer_lag_entries{peer=\"n2\"}"), std::optional(12.0));
        QCOMPARE(text.value("dsmsg_peer_clock_offset_seconds{peer=\"n2\"}"), std::optional(-0.003));
        QCOMPARE(text.value("dsmsg_peer_sent_total{peer=\"n2\",kind=\"append\"}"), std::optional(5.0));
        QCOMPARE(text.value("dsmsg_clock_bound_seconds"), std::optional(0.0015));
        // What is not known is not there: this peer was never pinged.
        QVERIFY(!text.value("dsmsg_peer_round_trip_seconds{peer=\"n2\"}"));
        QVERIFY(*text.value("process_open_fds") > 3);
        if (qEnvironmentVariableIsSet("DSMSG_TEST_EMULATED"))
            QSKIP("QEMU shows no figures of the process in /proc/self/stat.");
        QVERIFY(*text.value("process_resident_memory_bytes") > 1e6);
        QVERIFY(*text.value("process_start_time_seconds") > 1.6e9);
    }

    void everyQueueOfTheReportIsNamed()
    {
        server_->inHttp([](FakeGateway& gateway, api::Api&) {
            for (std::uint64_t n = 0; n < 12; ++n) {
                gateway.queueReport.queues.emplace_back();
                gateway.queueReport.queues.back().queue = "q" + std::to_string(n);
                gateway.queueReport.queues.back().dead = n;
                gateway.queueReport.queues.back().names.push_back({"a"});
                queues::Tally tally;
                tally.running.add(std::chrono::seconds(n));
                gateway.workCounts.value().queues["q" + std::to_string(n)] = {
                    .sent = 100 + n, .times = tally, .names = {{"a", tally}}};
            }
            gateway.queueReport.matching = 1200;
            gateway.queueReport.dead = 66;
        });
        const MetricsText text(ask(*server_, request("GET", "/metrics")).body);
        QVERIFY(text.problems().empty());
        QCOMPARE(text.value(R"(dsmsg_queue_run_seconds_bucket{queue="q2",le="1"})"), std::optional(0.0));
        QCOMPARE(text.value(R"(dsmsg_queue_run_seconds_bucket{queue="q2",le="2.5"})"), std::optional(1.0));
        QCOMPARE(text.value("dsmsg_queues"), std::optional(1200.0));
        QCOMPARE(text.value("dsmsg_queue_dead_messages"), std::optional(66.0));
        QCOMPARE(text.value("dsmsg_queue_messages{queue=\"q11\",state=\"dead\"}"), std::optional(11.0));
        QCOMPARE(text.value("dsmsg_queue_jobs_total{queue=\"q1\",event=\"sent\"}"), std::optional(101.0));
    }

    void aHangingApplyThreadCostsOnlyItsCounters()
    {
        server_->inHttp([](FakeGateway& gateway, api::Api&) { gateway.workCounts.reset(); });
        const MetricsText text(ask(*server_, request("GET", "/metrics")).body);
        QCOMPARE(text.value("dsmsg_raft_term"), std::optional(7.0));
        QVERIFY(!text.value("dsmsg_messages_late_total"));
    }

    void theConsumersFurthestBehindAreNamed()
    {
        server_->inHttp([](FakeGateway& gateway, api::Api&) {
            for (std::uint64_t n = 0; n < 12; ++n)
                gateway.cursors["r" + std::to_string(n)] = Seq(n);
        });
        const MetricsText text(ask(*server_, request("GET", "/metrics")).body);
        QCOMPARE(text.value("dsmsg_inboxes"), std::optional(12.0));
        const double last = *text.value("dsmsg_inbox_lag_seqs{recipient=\"r0\"}");
        QCOMPARE(text.value("dsmsg_inbox_lag_seqs{recipient=\"r9\"}"),
                 std::optional(std::max(0.0, last - 9)));
        QVERIFY(!text.value("dsmsg_inbox_lag_seqs{recipient=\"r10\"}"));
        QVERIFY(text.value("dsmsg_kept_messages"));
    }

    void theHistogramIsExactAtItsLimits()
    {
        const MetricsText text(ask(*server_, request("GET", "/metrics")).body);
        QCOMPARE(text.value("dsmsg_send_latency_seconds_count"), std::optional(1000.0));
        QCOMPARE(text.value("dsmsg_send_latency_seconds_bucket{le=\"+Inf\"}"), std::optional(1000.0));
        QCOMPARE(text.value("dsmsg_send_latency_seconds_bucket{le=\"0.001024\"}"), std::optional(10.0));
        QCOMPARE(text.value("dsmsg_send_latency_seconds_sum"), std::optional(50.05));
    }

    void aLimitShowsItsUseAndItsRejections()
    {
        ServerOptions options;
        options.limits.pendingQueriesMax = 1;
        TestServer server(std::move(options));
        server.inHttp([](FakeGateway& gateway, api::Api&) { gateway.holdStatus = true; });
        RawClient first(server);
        first.send(request("GET", "/status"));
        QVERIFY(server.waitFor([](FakeGateway& gateway, api::Api&) { return !gateway.heldStatus.empty(); }));
        QCOMPARE(ask(server, request("GET", "/status")).status, 503);
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.holdStatus = false;
            gateway.heldStatus.front()(gateway.status);
        });
        QVERIFY(first.answer());
        const MetricsText text(ask(server, request("GET", "/metrics")).body);
        QCOMPARE(text.value("dsmsg_rejections_total{limit=\"queries\"}"), std::optional(1.0));
        QCOMPARE(text.value("dsmsg_limit{limit=\"queries\"}"), std::optional(1.0));
    }

    void refusedRequestsAreCounted()
    {
        {
            RawClient client(*server_);
            client.send("nonsense\r\n\r\n");
            QCOMPARE(client.answer()->status, 400);
        }
        QVERIFY(server_->waitFor(
            [](FakeGateway&, api::Api& front) { return front.server().counters().refused == 1; }));
    }

    void theCheckerNoticesWhatIsWrong()
    {
        const auto complains = [](const char* text) { return !MetricsText(text).problems().empty(); };
        const std::string head = "# HELP a b\n# TYPE a gauge\n";
        QVERIFY(!complains((head + "a 1\n").c_str()));
        QVERIFY(complains("a 1\n"));                               // neither help nor type
        QVERIFY(complains((head + "a x\n").c_str()));              // no number
        QVERIFY(complains((head + "a 1\na 2\n").c_str()));         // twice
        QVERIFY(complains((head + head + "a 1\n").c_str()));       // two families of one name
        QVERIFY(complains("# HELP a b\n# TYPE a counter\na 1\n")); // not _total
        const std::string histogram = "# HELP h x\n# TYPE h histogram\n";
        QVERIFY(complains((histogram + "h_bucket{le=\"1\"} 2\nh_sum 1\nh_count 2\n").c_str())); // no +Inf
        QVERIFY(complains(
            (histogram + "h_bucket{le=\"1\"} 3\nh_bucket{le=\"+Inf\"} 2\nh_sum 1\nh_count 2\n").c_str()));
    }

    void readiness_data()
    {
        QTest::addColumn<int>("role");
        QTest::addColumn<bool>("serving");
        QTest::addColumn<bool>("leaderKnown");
        QTest::addColumn<bool>("removed");
        QTest::addColumn<int>("expected");
        const int leader = static_cast<int>(raft::Role::Leader);
        const int follower = static_cast<int>(raft::Role::Follower);
        QTest::newRow("follower of a leader") << follower << false << true << false << 200;
        QTest::newRow("no leader") << follower << false << false << false << 503;
        QTest::newRow("leader that serves") << leader << true << true << false << 200;
        QTest::newRow("leader that does not serve yet") << leader << false << true << false << 503;
        QTest::newRow("removed from the cluster") << follower << false << true << true << 503;
    }
    /// What an orchestrator does with it: 503 takes the node out of the rotation, and the reason is for
    /// people.
    void readiness()
    {
        QFETCH(int, role);
        QFETCH(bool, serving);
        QFETCH(bool, leaderKnown);
        QFETCH(bool, removed);
        server_->inHttp([&](FakeGateway& gateway, api::Api&) {
            gateway.status.raft.role = static_cast<raft::Role>(role);
            gateway.status.raft.serving = serving;
            gateway.status.raft.removed = removed;
            gateway.status.leaderUrl = leaderKnown ? "http://127.0.0.1:1" : "";
        });
        const Answer answer = ask(*server_, request("GET", "/readyz"));
        QTEST(answer.status, "expected");
        if (answer.status == 503)
            QVERIFY(answer.body.find("\"reason\":\"") != std::string::npos);
        QCOMPARE(ask(*server_, request("GET", "/livez")).status, 200);
    }

private:
    std::unique_ptr<TestServer> server_;
};

DSMSG_SUITE(TestMetrics)
#include "tst_metrics.moc"

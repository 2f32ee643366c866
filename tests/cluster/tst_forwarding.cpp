// SPDX-License-Identifier: GPL-3.0-or-later
//
// Nodes with --on-follower forward: a client that knows nothing of leaders and follows no redirect writes
// through any of them.
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/Verifier.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

QByteArray order(const char* method, const QByteArray& target, const QByteArray& body)
{
    return QByteArray(method) + " " + target +
           " HTTP/1.1\r\nHost: any\r\nContent-Type: application/json\r\nContent-Length: " +
           QByteArray::number(body.size()) + "\r\n\r\n" + body;
}

} // namespace

class TestForwarding : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void anyNodeTakesAnyWrite_data();
    void anyNodeTakesAnyWrite();
    void theLeaderIsNamedToThoseWhoReachIt();
    void anElectionIsWaitedFor();
    void leadersDieUnderLoad();
    void aWorkerThatCannotGetItsJobIsPassedOver_data();
    void aWorkerThatCannotGetItsJobIsPassedOver();
    void aTakeWaitsThroughAnElection();
};

void TestForwarding::anyNodeTakesAnyWrite_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("target");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QString>("member"); // that the answer must have
    const auto row = [](const char* name, const char* method, const char* target, const char* body,
                        const char* member) {
        QTest::newRow(name) << QByteArray(method) << QByteArray(target) << QByteArray(body)
                            << QString::fromLatin1(member);
    };
    row("send", "POST", "/send", R"({"recipient":"bob"})", "receipt");
    row("batch", "POST", "/send/batch", R"({"messages":[{"recipient":"bob"},{"recipient":"bob"}]})",
        "results");
    row("replicate", "POST", "/replicate", R"({"msg":{"recipient":"all","payload":3}})", "seq");
    row("acknowledgement", "POST", "/inbox/bob/ack", R"({"seq":1})", "cursor");
    row("cursor", "POST", "/inbox/a%2Fb/cursor", R"({"seq":"last"})", "cursor");
    row("cursor removed", "DELETE", "/inbox/a%2Fb", "", "cursor");
    row("delivery", "POST", "/ordering/force_delivery", "", "delivered_count");
    row("rule", "POST", "/cluster/retention", R"({"recipient":"log","max_age":60})", "max_age");
    row("preview", "POST", "/cluster/retention/preview", R"({"max_age":60})", "removes");
    row("rule removed", "DELETE", "/cluster/retention?recipient=log", "", "max_age");
    row("leadership", "POST", "/cluster/transfer", "", "members");
}

void TestForwarding::anyNodeTakesAnyWrite()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, target);
    QFETCH(const QByteArray, body);
    QFETCH(const QString, member);
    QVERIFY(startCluster(forwarding()));
    QVERIFY(cluster().awaitLeader() >= 0);
    QVERIFY(cluster().client(0).send(messageOf(QStringLiteral("first"))).ok());
    for (const int node : cluster().members()) {
        QVERIFY(cluster().awaitLeader() >= 0); // a transfer is not repeated through an election
        HttpClient& client = cluster().client(node).http();
        const QDeadlineTimer deadline(patienceMs);
        QVERIFY(client.write(order(method.constData(), target, body), deadline));
        const HttpReply reply = client.receive(deadline);
        QVERIFY2(reply.status == 200, reply.body);
        QVERIFY2(reply.json().contains(member), reply.body);
        QVERIFY(reply.header("location").isEmpty());
    }
}

void TestForwarding::theLeaderIsNamedToThoseWhoReachIt()
{
    QVERIFY(startCluster(forwarding()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int follower = cluster().othersThan(leader).front();
    const SendReply reply = cluster().client(follower).send(messageOf(QStringLiteral("near")));
    QCOMPARE(reply.json[QLatin1String("leader_url")].toString(), cluster().url(leader));
    // A client behind a proxy, a mapped port or a tunnel is not told the leader's URL.
    HttpClient& client = cluster().client(follower).http();
    const QDeadlineTimer deadline(patienceMs);
    QVERIFY(client.write(order("POST", "/send", R"({"recipient":"all"})"), deadline));
    const QJsonObject far = client.receive(deadline).json();
    QVERIFY(far.contains(QLatin1String("seq")) && !far.contains(QLatin1String("leader_url")));
}

/// A message that is sent to a live node during an election is answered by the next leader.
void TestForwarding::anElectionIsWaitedFor()
{
    QVERIFY(startCluster(forwarding()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    cluster().kill(leader);
    std::vector<Sent> sent;
    for (const int node : cluster().othersThan(leader)) {
        const QString id = ProcessCluster::id(node);
        const SendReply reply = cluster().client(node).send(messageOf(id));
        QVERIFY2(reply.ok(), qPrintable(reply.text()));
        sent.push_back({.id = id, .seq = reply.seq});
    }
    QVERIFY(cluster().restart(leader));
    QCOMPARE(verify(cluster(), sent), QStringList());
}

void TestForwarding::leadersDieUnderLoad()
{
    QVERIFY(startCluster(forwarding()));
    LoadClients load(cluster().urls(), {.clients = 12, .repeatOneIn = 50});
    for (int round = 0; round < 4; ++round) {
        const int leader = cluster().awaitLeader();
        QVERIFY(leader >= 0);
        QVERIFY(load.awaitMore(200));
        cluster().kill(leader);
        QVERIFY(load.awaitMore(50));
        QVERIFY(cluster().restart(leader));
    }
    const std::vector<Sent> sent = load.stop();
    QVERIFY(LoadClients::allAcknowledged(sent));
    QCOMPARE(verify(cluster(), sent), QStringList());
}

void TestForwarding::aWorkerThatCannotGetItsJobIsPassedOver_data()
{
    QTest::addColumn<QString>("fate");
    for (const char* fate : {"it leaves", "its node is killed", "its token is revoked"})
        QTest::newRow(fate) << QString::fromLatin1(fate);
}

/// The worker waits at a follower. The job has one attempt, so it would die with that worker.
void TestForwarding::aWorkerThatCannotGetItsJobIsPassedOver()
{
    QFETCH(const QString, fate);
    QVERIFY(startCluster(withSlowElections(forwarding())));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int follower = cluster().othersThan(leader).front();
    const Milliseconds patience(patienceMs);
    HttpClient admin(cluster().url(leader));
    const auto newToken = [&](const QByteArray& body) {
        return admin.post("/tokens", body, patience).json()[QLatin1String("token")].toString().toUtf8();
    };
    QByteArray root;
    QVERIFY(await([&] { return !(root = newToken(R"({"name":"root","allow":["administer"]})")).isEmpty(); }));
    admin.setToken(root);
    cluster().setToken(root);
    QCOMPARE(admin.request("PUT", "/queue/q", R"({"attempts":1})", patience).status, 200);

    HttpClient worker(cluster().url(follower));
    worker.setToken(newToken(R"({"name":"worker","allow":["consume:q"]})"));
    // Both go over one link in this order, so the take is at the leader when the second one is answered.
    const QDeadlineTimer deadline(patienceMs);
    QVERIFY(await([&] { return worker.get("/queue/q", patience).status == 200; }));
    QVERIFY(worker.write(worker.format("POST", "/queue/q/take", R"({"wait":60})"), deadline));
    HttpClient& throughFollower = cluster().client(follower).http();
    QCOMPARE(throughFollower.post("/queue/q/take", "{}", patience).status, 200);

    if (fate == QLatin1String("it leaves")) {
        worker.abort();
    } else if (fate == QLatin1String("its node is killed")) {
        cluster().kill(follower);
    } else {
        QCOMPARE(admin.request("DELETE", "/tokens/worker", {}, patience).status, 200);
        QCOMPARE(worker.receive(deadline).status, 401);
    }
    QCOMPARE(admin.post("/queue/q/take", "{}", patience).status, 200);
    QCOMPARE(admin.post("/send", R"({"recipient":"q","headers":{"trace":"1"}})", patience).status, 200);
    const QByteArray taken = admin.post("/queue/q/take", R"({"wait":10})", patience).body;
    QVERIFY2(taken.contains(R"("headers":{"trace":"1"})") && taken.contains(R"("attempt":1)"), taken);
}

void TestForwarding::aTakeWaitsThroughAnElection()
{
    QVERIFY(startCluster(forwarding()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const std::vector<int> others = cluster().othersThan(leader);
    HttpClient worker(cluster().url(others[0]));
    const QDeadlineTimer deadline(patienceMs);
    QVERIFY(worker.write(order("POST", "/queue/q/take", R"({"wait":60})"), deadline));
    cluster().kill(leader);
    const auto send = [&] {
        return cluster()
                   .client(others[1])
                   .http()
                   .post("/send", R"({"msg_id":"job","recipient":"q"})", Milliseconds(patienceMs))
                   .status == 200;
    };
    QVERIFY(await(send));
    const HttpReply taken = worker.receive(deadline);
    QVERIFY2(taken.body.contains(R"("msg_id":"job")"), taken.body);
}

DSMSG_SUITE(TestForwarding)
#include "tst_forwarding.moc"

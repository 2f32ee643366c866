// SPDX-License-Identifier: GPL-3.0-or-later
//
// What senders deliver that know nothing of dsmsg: webhooks and CloudEvents, at any node of a cluster that
// redirects other clients.
#include <QJsonArray>

#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestIntake : public ClusterTest
{
    Q_OBJECT

private:
    HttpReply deliver(int node, const QByteArray& target, const QByteArray& headers, const QByteArray& body)
    {
        HttpClient& client = cluster().client(node).http();
        const QDeadlineTimer deadline(patienceMs);
        client.write("POST " + target + " HTTP/1.1\r\nHost: any\r\n" + headers +
                         "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body,
                     deadline);
        return client.receive(deadline);
    }
    QJsonObject newest(int node, const QString& recipient)
    {
        const HttpReply page =
            cluster().client(node).http().get("/inbox/" + recipient.toUtf8(), Milliseconds(patienceMs));
        return page.json()[QLatin1String("messages")].toArray().last().toObject();
    }

private Q_SLOTS:
    void aMebibyteComesBackFromEveryNode();
    void idsAreThoseOfTheSender();
    void eventsOfTwoSourcesMayHaveOneId();
    void whatIsNotStoredIsNotAcknowledged();
};

void TestIntake::aMebibyteComesBackFromEveryNode()
{
    QVERIFY(startCluster());
    QVERIFY(cluster().awaitLeader() >= 0);
    QByteArray body(1 << 20, '\0');
    for (qsizetype i = 0; i < body.size(); ++i)
        body[i] = static_cast<char>(i * i >> 7);
    for (const int node : cluster().members()) {
        const HttpReply taken = deliver(node, "/in/pictures", "Content-Type: image/png\r\n", body);
        QVERIFY2(taken.status == 200, taken.body);
        const int seq = taken.json()[QLatin1String("seq")].toInt();
        for (const int reader : cluster().members()) {
            HttpReply back;
            QVERIFY(await([&] {
                back = cluster().client(reader).http().get("/messages/" + QByteArray::number(seq) + "/body",
                                                           Milliseconds(patienceMs));
                return back.status == 200;
            }));
            QVERIFY(back.body == body);
            QCOMPARE(back.header("content-type"), QByteArray("image/png"));
            QCOMPARE(back.header("content-security-policy"), QByteArray("sandbox"));
        }
    }
    QCOMPARE(
        deliver(0, "/in/pictures", "Content-Type: image/png\r\n", QByteArray((32 << 20) + 1, '!')).status,
        413);
}

void TestIntake::idsAreThoseOfTheSender()
{
    QVERIFY(startCluster());
    QVERIFY(cluster().awaitLeader() >= 0);
    const QByteArray json = "Content-Type: application/json\r\n";
    const QList<std::pair<QByteArray, QString>> senders{
        {"webhook-id: msg_1\r\n", QStringLiteral("msg_1")},
        {"Idempotency-Key: \"8e03978e\"\r\n", QStringLiteral("8e03978e")},
        {"ce-id: A-1\r\nce-source: /sensors/b%C3%B6\r\nce-specversion: 1.0\r\n", QStringLiteral("A-1")}};
    for (const auto& [headers, id] : senders) {
        for (const int node : cluster().members()) { // a redelivery to another node, as after a lost answer
            const HttpReply taken = deliver(node, "/in/orders", json + headers, R"({"order":12})");
            QVERIFY2(taken.status == 200, taken.body);
            QCOMPARE(taken.json()[QLatin1String("msg_id")].toString(), id);
        }
    }
    const QJsonObject event = newest(0, QStringLiteral("orders"));
    QCOMPARE(event[QLatin1String("sender")].toString(), QStringLiteral("/sensors/b\u00f6"));
    QCOMPARE(event[QLatin1String("payload")].toObject()[QLatin1String("order")].toInt(), 12);
    QCOMPARE(event[QLatin1String("seq")].toInt(), 3);
}

void TestIntake::eventsOfTwoSourcesMayHaveOneId()
{
    QVERIFY(startCluster());
    QVERIFY(cluster().awaitLeader() >= 0);
    const auto event = [](const char* source) {
        return QByteArray(R"({"specversion":"1.0","type":"t","id":"1","source":")") + source + R"("})";
    };
    const QByteArray type = "Content-Type: application/cloudevents+json; charset=utf-8\r\n";
    for (int round = 0; round < 2; ++round) {
        for (const char* source : {"/a", "/b"})
            QCOMPARE(deliver(0, "/in/events", type, event(source)).status, 200);
    }
    const QJsonObject last = newest(0, QStringLiteral("events"));
    QCOMPARE(last[QLatin1String("seq")].toInt(), 2);
    QCOMPARE(last[QLatin1String("msg_id")].toString(), QStringLiteral("/b 1"));
}

void TestIntake::whatIsNotStoredIsNotAcknowledged()
{
    QVERIFY(startCluster());
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    QCOMPARE(deliver(leader, "/in/a", "webhook-id: 1\r\n", "one").status, 200);
    QCOMPARE(deliver(leader, "/in/a", "webhook-id: 1\r\n", "another").status, 409);
    const std::vector<int> others = cluster().othersThan(leader);
    for (const int other : others)
        cluster().kill(other);
    QCOMPARE(deliver(leader, "/in/a", "webhook-id: 2\r\n", "two").status, 503);
    for (const int other : others)
        QVERIFY(cluster().restart(other));
    QVERIFY(
        await([&] { return deliver(others.front(), "/in/a", "webhook-id: 2\r\n", "two").status == 200; }));
}

DSMSG_SUITE(TestIntake)
#include "tst_intake.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The status reports of bridges, and who may read them (BRIDGE.md).
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

namespace {

Answer put(const TestServer& server, std::string_view name, std::string_view body)
{
    return ask(server,
               request("PUT", "/bridges/" + std::string(name), body, "Content-Type: application/json\r\n"));
}

} // namespace

class TestBridgeRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatABridgeSaysIsShown()
    {
        TestServer server;
        QCOMPARE(put(server, "to%20the%20archive",
                     R"({"engine":"postgresql","direction":"out","needed":true,"seq":3,"per_minute":120,)"
                     R"("moved":9,"failures":2,"set_aside":5,"trouble":""})")
                     .status,
                 200);
        QCOMPARE(put(server, "shop", R"({"engine":"nats","direction":"in","waiting":7,"trouble":"no route"})")
                     .status,
                 200);
        for (const char* path : {"/bridges", "/status"}) {
            const QJsonArray bridges =
                json(ask(server, request("GET", path)))[QLatin1String("bridges")].toArray();
            QCOMPARE(bridges.size(), 2);
            const QJsonObject shop = bridges[0].toObject();
            QCOMPARE(
                wrongTypes(
                    shop,
                    "name:s engine:s direction:s needed:b works:b trouble:s seq:0 lag:n per_minute:n moved:n failures:n set_aside:n reported:n"),
                QString());
            QCOMPARE(shop[QLatin1String("lag")].toInt(), 7);
            QCOMPARE(shop[QLatin1String("works")].toBool(), false);
            const QJsonObject archive = bridges[1].toObject();
            QCOMPARE(archive[QLatin1String("name")].toString(), QStringLiteral("to the archive"));
            QCOMPARE(archive[QLatin1String("seq")].toInt(), 3);
            QCOMPARE(archive[QLatin1String("set_aside")].toInt(), 5);
            QVERIFY(archive[QLatin1String("needed")].toBool());
        }
        const Answer gone =
            ask(server, request("DELETE", "/bridges/shop", "", "Content-Type: application/json\r\n"));
        QCOMPARE(gone.status, 200);
        QCOMPARE(json(ask(server, request("GET", "/bridges")))[QLatin1String("bridges")].toArray().size(), 1);
    }

    void whatIsWrongIsSaid_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<std::string>("said");
        QTest::newRow("direction") << QByteArray(R"({"engine":"nats"})") << std::string("direction must be");
        QTest::newRow("number") << QByteArray(R"({"direction":"in","moved":-1})")
                                << std::string("moved must be");
        QTest::newRow("needed") << QByteArray(R"({"direction":"in","needed":1})")
                                << std::string("needed must be");
        QTest::newRow("unknown") << QByteArray(R"({"direction":"in","wanted":1})") << std::string("wanted");
        QTest::newRow("long")
            << QByteArray(R"({"direction":"in","trouble":"LONG"})").replace("LONG", QByteArray(1001, 'x'))
            << std::string("trouble must be");
    }
    void whatIsWrongIsSaid()
    {
        QFETCH(const QByteArray, body);
        QFETCH(const std::string, said);
        TestServer server;
        const Answer answer = put(server, "b", body.toStdString());
        QCOMPARE(answer.status, 400);
        QVERIFY2(answer.body.find(said) != std::string::npos, answer.body.c_str());
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestBridgeRoutes)
#include "tst_bridges.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A request that removes or changes something and has a member that its route does not know is refused, and
// nothing happens: "recipent" must not turn the rule of one recipient into one for everybody.
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

namespace {

std::string reasonOf(const Answer& answer)
{
    return QJsonDocument::fromJson(QByteArray::fromStdString(answer.body))
        .object()[QLatin1String("reason")]
        .toString()
        .toStdString();
}

} // namespace

class TestOrders : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anUnknownNameIsRefused_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("says");
        const auto row = [](const char* method, const char* target, const char* body, const char* says) {
            QTest::addRow("%s %s %s", method, target, body)
                << QByteArray(method) << QByteArray(target) << QByteArray(body) << QByteArray(says);
        };
        row("POST", "/cluster/retention", R"({"recipent":"bob","max_messages":1})",
            "unknown member \"recipent\"; did you mean recipient? Known here: recipient, max_age, max_messages, "
            "max_bytes, forget_ids_after, last_value, unstored, quota, filter and warning.");
        row("POST", "/cluster/retention?recipient=bob", R"({"max_messages":1})", "parameter \"recipient\"");
        row("DELETE", "/cluster/retention?recipent=bob", "", "did you mean recipient?");
        row("DELETE", "/cluster/retention", R"({"recipient":"bob"})", "into the query");
        row("POST", "/cluster/members", R"({"id":"n4","url":"http:\/\/x:1","rol":"learner"})",
            "did you mean role?");
        row("POST", "/cluster/members", R"({"changes":[{"action":"remove","id":"n1","node":"n2"}]})",
            "unknown member \"node\"");
        row("POST", "/cluster/members", R"({"changes":[{"action":"remove","id":"n1"}],"action":"add"})",
            "unknown member \"action\"");
        row("DELETE", "/cluster/members?id=n2&hard=1", "", "Known here: id and force.");
        row("POST", "/cluster/transfer", R"({"too":"n2"})", "did you mean to?");
        row("POST", "/cluster/transfer?to=n2", "", "parameter \"to\"");
        row("POST", "/cluster/snapshot", R"({"node":"n2"})", "Known here: none.");
        row("POST", "/cluster/snapshot?node=n2", "", "unknown parameter \"node\"");
        row("DELETE", "/messages/7?dry_run=1", "", "unknown parameter \"dry_run\"");
        row("POST", "/inbox/bob/cursor", R"({"seq":1,"recipient":"eve"})", "unknown member \"recipient\"");
        row("POST", "/inbox/bob/cursor?consumer=eve", R"({"seq":1})", "unknown parameter \"consumer\"");
    }
    void anUnknownNameIsRefused()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, target);
        QFETCH(QByteArray, body);
        QFETCH(QByteArray, says);
        const TestServer server;
        const Answer answer =
            ask(server, request(method.toStdString(), target.toStdString(), body.toStdString(), jsonBody));
        QCOMPARE(answer.status, 400);
        QVERIFY2(reasonOf(answer).find(says.toStdString()) != std::string::npos, answer.body.c_str());
    }

    void nothingIsChangedByARefusedRule()
    {
        TestServer server;
        ask(server, request("POST", "/cluster/retention", R"({"max_messages":9})", jsonBody));
        ask(server, request("POST", "/cluster/retention", R"({"max_mesages":1,"max_messages":1})", jsonBody));
        ask(server, request("DELETE", "/cluster/retention?recipent=bob", "", jsonBody));
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            const messaging::RetentionRule first{std::nullopt, {{}, 9, 0}};
            QCOMPARE(gateway.retention.rules, std::vector<messaging::RetentionRule>{first});
        });
    }

    /// Routes that take no arguments have always taken any body.
    void aBodyThatIsNoObjectSaysNothing()
    {
        const TestServer server;
        for (const char* body : {"", "{}", "x=1", "[]"})
            QCOMPARE(ask(server, request("POST", "/cluster/snapshot", body, jsonBody)).status, 200);
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestOrders)
#include "tst_orders.moc"

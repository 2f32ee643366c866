// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who may do what, over HTTP: every route with every right and with none, and what reads and streams hold.
#include <QElapsedTimer>
#include <QJsonArray>
#include <QTest>
#include <map>
#include <set>

#include "core/api/Routes.h"
#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"
#include "tests/support/WsClient.h"

namespace dsmsg::test {

using front::Right;
using namespace std::chrono_literals;

namespace {

messaging::StoredMessage storedFor(std::uint64_t seq, const char* recipient)
{
    messaging::StoredMessage message =
        numberedMessage(seq, "alice", recipient, "\"secret of " + std::string(recipient) + "\"");
    message.term = Term(1);
    message.index = LogIndex(seq);
    return message;
}

std::string bearer(const std::string& token)
{
    return token.empty() ? "" : "Authorization: Bearer " + token + "\r\n";
}

} // namespace

class TestAccess : public QObject
{
    Q_OBJECT

    FakeFaults faults_;
    std::unique_ptr<TestServer> server_;
    std::string root_;

    Answer get(const std::string& target, const std::string& token)
    {
        return ask(*server_, request("GET", target, {}, bearer(token)));
    }
    Answer post(const std::string& target, const std::string& body, const std::string& token)
    {
        return ask(*server_, request("POST", target, body, jsonBody + bearer(token)));
    }
    std::string give(const std::string& name, const std::string& allow)
    {
        const Answer answer = post("/tokens", R"({"name":")" + name + R"(","allow":)" + allow + "}", root_);
        return text(json(answer), "token").toStdString();
    }
    static std::string reason(const Answer& answer) { return text(json(answer), "reason").toStdString(); }

private Q_SLOTS:
    void init()
    {
        ServerOptions options;
        options.faults = &faults_;
        options.messages = {storedFor(1, "orders"), storedFor(2, "invoices"), storedFor(3, "dsmsg.audit"),
                            storedFor(4, "all")};
        server_ = std::make_unique<TestServer>(std::move(options));
        server_->inHttp([](FakeGateway& gateway, auto&) { gateway.status.leaderId = "n1"; });
        root_.clear();
        root_ = give("root", R"(["administer"])");
        QVERIFY(root_.starts_with("dsmsg_") && root_.size() == 49);
    }
    void cleanup() { server_.reset(); }

    void everyRouteAsksForItsRight()
    {
        const std::map<std::string, std::string> tokens = {
            {"observe", give("o", R"(["observe"])")}, {"read", give("r", R"(["read"])")},
            {"consume", give("c", R"(["consume"])")}, {"send", give("s", R"(["send"])")},
            {"as", give("a", R"(["as"])")},           {"endpoint", give("e", R"(["endpoint"])")},
            {"backup", give("b", R"(["backup"])")},   {"administer", root_}};
        const std::map<Right, std::set<std::string>> enough = {
            {Right::Token, {"observe", "read", "consume", "send", "as", "endpoint", "backup"}},
            {Right::Observe, {"observe", "backup"}},
            {Right::Read, {"read", "consume"}},
            {Right::List, {"observe", "consume", "endpoint", "backup"}},
            {Right::Consume, {"consume"}},
            {Right::Follow, {"consume"}},
            {Right::Endpoint, {"endpoint"}},
            {Right::Send, {"send"}},
            {Right::Backup, {"backup"}},
            {Right::Join, {}},
            {Right::Administer, {}}};
        for (const api::Route& route : api::allRoutes()) {
            std::string path(route.path);
            if (const auto open = path.find('{'); open != std::string::npos)
                path.replace(open, path.find('}') - open + 1, "orders");
            const char* method = route.method == http::Method::Get    ? "GET"
                                 : route.method == http::Method::Post ? "POST"
                                                                      : "DELETE";
            const auto statusWith = [&](const std::string& token) {
                RawClient client(*server_);
                client.send(request(method, path, {}, bearer(token)));
                return client.answer()->status;
            };
            const std::string what = std::string(method) + ' ' + path;
            if (route.operation.isPublic()) {
                QVERIFY2(statusWith({}) != 401, what.c_str());
                continue;
            }
            QVERIFY2(statusWith({}) == 401, what.c_str());
            for (const auto& [right, token] : tokens) {
                if (path == "/tokens/orders" && right == "administer")
                    continue;
                const bool may = right == "administer" || enough.at(route.operation.right).contains(right);
                const int status = statusWith(token);
                QVERIFY2((status != 401 && status != 403) == may,
                         (what + " with " + right + ": " + std::to_string(status)).c_str());
            }
        }
    }

    /// An EventSource connects again with the very same request, whose parsed head is cached.
    void aTicketServesTwice()
    {
        const std::string target =
            "/whoami?ticket=" + text(json(post("/ticket", {}, root_)), "ticket").toStdString();
        QCOMPARE(get(target, {}).status, 200);
        QCOMPARE(get(target, {}).status, 200);
    }

    void aRefusalNamesWhatIsMissing()
    {
        const std::string token = give("shop", R"(["send:orders","read:orders","consume:shop.*"])");
        const Answer none = get("/status", {});
        QCOMPARE(none.status, 401);
        QVERIFY(none.header("www-authenticate").starts_with("Bearer"));
        QVERIFY(reason(none).find("Authorization: Bearer") != std::string::npos);
        const auto refusal = [&](const Answer& answer) {
            return answer.status == 403 ? reason(answer) : std::to_string(answer.status);
        };
        QCOMPARE(refusal(get("/status", token)), std::string(R"(the token "shop" lacks the right observe)"));
        QCOMPARE(refusal(get("/messages?recipient=invoices", token)),
                 std::string(R"(the token "shop" lacks the right read:invoices)"));
        QCOMPARE(refusal(get("/inbox/invoices", token)),
                 std::string(R"(the token "shop" lacks the right consume:invoices)"));
        QCOMPARE(get("/inbox/shop.berlin", token).status, 200);
        const auto settle = [&](const std::string& queue, const std::string& to) {
            return post("/queue/" + queue + "/settle",
                        R"({"results":[{"lease":"1.1","do":"done"}],"send":[{"recipient":")" + to + R"("}]})",
                        token);
        };
        QCOMPARE(refusal(settle("invoices", "orders")),
                 std::string(R"(the token "shop" lacks the right consume:invoices)"));
        QCOMPARE(refusal(settle("shop.berlin", "invoices")),
                 std::string(R"(the token "shop" lacks the right send:invoices)"));
        QCOMPARE(settle("shop.berlin", "orders").status, 503); // the request reaches the queues
        QCOMPARE(refusal(post("/send", R"({"recipient":"invoices"})", token)),
                 std::string(R"(the token "shop" lacks the right send:invoices)"));
        QCOMPARE(refusal(post("/send", R"({"recipient":"orders","sender":"bank"})", token)),
                 std::string(R"(the token "shop" lacks the right as:bank)"));
        QCOMPARE(post("/send", R"({"recipient":"orders","sender":"shop"})", token).status, 200);
        QCOMPARE(post("/send", R"({"recipient":"dsmsg.audit"})", root_).status, 403);
        const Answer batch =
            post("/send/batch", R"({"messages":[{"recipient":"orders"},{"recipient":"invoices"}]})", token);
        QCOMPARE(text(json(batch), "status"), QStringLiteral("partial"));
        QCOMPARE(post("/send/batch", R"({"messages":[{"recipient":"invoices"}]})", token).status, 403);
    }

    void readsHoldOnlyWhatMayBeRead()
    {
        const std::string some = give("some", R"(["read:orders"])");
        const std::string all = give("all", R"(["read"])");
        const auto seqs = [&](const Answer& answer) {
            std::string text;
            for (const QJsonValue& message : json(answer).value(QLatin1String("messages")).toArray())
                text += std::to_string(message[QLatin1String("seq")].toInt());
            return text;
        };
        for (const char* target : {"/messages", "/messages?before=9"}) {
            QCOMPARE(seqs(get(target, some)).size(), std::size_t(2));
            QCOMPARE(seqs(get(target, all)).size(), std::size_t(3));
            QCOMPARE(seqs(get(target, root_)).size(), std::size_t(4));
        }
        QCOMPARE(seqs(post("/sync", "{}", some)), std::string("14"));
        QCOMPARE(get("/messages/1/body", some).status, 200);
        QCOMPARE(get("/messages/2/body", some).status, 404);
        QCOMPARE(get("/messages/3/body", all).status, 404);
        QCOMPARE(get("/trace?seq=2", give("eye", R"(["observe"])")).status, 404);
        RawClient client(*server_);
        client.send(request("GET", "/events?after=0", {}, bearer(some)));
        server_->publish(storedFor(5, "invoices"));
        server_->publish(storedFor(6, "orders"));
        QTRY_VERIFY((client.waitBytes(10), client.leftover().find("\"id6\"") != std::string::npos));
        for (const char* hidden : {"invoices", "audit"})
            QVERIFY2(client.leftover().find(hidden) == std::string::npos, hidden);
    }

    void whatIsHiddenWasNotRemoved()
    {
        const std::string token = give("shop", R"(["read:invoices"])");
        const Answer page = get("/messages?after=0", token);
        QCOMPARE(json(page)[QLatin1String("messages")].toArray().size(), 2); // to invoices and to all
        QVERIFY2(!json(page).contains(QLatin1String("gap")), page.body.c_str());
    }

    void samplesOfWhatWaitsShowOnlyWhatMayBeRead()
    {
        server_->inHttp([](FakeGateway& gateway, auto&) {
            gateway.ordering.sample = {storedFor(1, "orders"), storedFor(2, "invoices")};
        });
        const std::string token = give("narrow", R"(["observe","read:orders"])");
        for (const char* target : {"/ordering/status", "/clock"}) {
            const QByteArray shown = QJsonDocument(json(get(target, token))).toJson();
            QVERIFY2(shown.contains("id1") && !shown.contains("id2"), shown.constData());
        }
    }

    void revokingEndsWhatIsOpen()
    {
        const std::string token = give("reader", R"(["read","consume"])");
        RawClient stream(*server_);
        stream.send(request("GET", "/events", {}, bearer(token)));
        RawClient poll(*server_);
        poll.send(request("GET", "/messages?after=4&wait=20", {}, bearer(token)));
        RawClient other(*server_);
        other.send(request("GET", "/events", {}, bearer(root_)));
        QVERIFY(server_->waitFor(
            [](FakeGateway&, api::Api& front) { return front.figures().subscribers.used == 3; }));
        QCOMPARE(ask(*server_, request("DELETE", "/tokens/reader", {}, bearer(root_))).status, 200);
        QVERIFY(stream.closedByServer());
        QVERIFY(poll.closedByServer());
        QCOMPARE(get("/messages", token).status, 401);
        server_->publish(storedFor(5, "orders"));
        QTRY_VERIFY((other.waitBytes(10), other.leftover().find("\"id5\"") != std::string::npos));
    }

    void theFirstTokenClosesWhatWasOpen()
    {
        TestServer open;
        RawClient stream(open);
        stream.send(request("GET", "/events", {}, bearer("anything")));
        QVERIFY(open.waitFor([](auto&, api::Api& front) { return front.figures().subscribers.used == 1; }));
        const std::string create = R"({"name":"root","allow":["administer"]})";
        QCOMPARE(ask(open, request("POST", "/tokens", R"({"name":"x","allow":["send"]})", jsonBody)).status,
                 409);
        QCOMPARE(ask(open, request("POST", "/tokens", create, jsonBody)).status, 200);
        QVERIFY(stream.closedByServer());
        QCOMPARE(ask(open, request("GET", "/status")).status, 401);
    }

    /// The cluster's secret gives no right to read, although a client with it can open a WebSocket.
    void aNodeReadsAndSendsNothing()
    {
        const std::vector<messaging::StoredMessage> messages{storedFor(1, "orders"), storedFor(2, "all")};
        const std::map<std::string, Seq> cursors;
        FakeReader reader(messages, cursors);
        const front::Principal node(front::Principal::Kind::Node, reader);
        QVERIFY(node.reader().page({})->messages.empty());
        front::FeedWish wish;
        QVERIFY(!node.limit(wish) && wish.principal && !wish.principal->mayRead("all"));
        wish.recipient = "orders";
        QCOMPARE(node.limit(wish)->code, front::Code::Forbidden);
        replica::Draft draft;
        draft.recipient = "orders";
        QCOMPARE(node.sendRefusal(draft)->code, front::Code::Forbidden);
    }

    /// The client that creates the first token, which closes the cluster, may lose the answer.
    void aLostAnswerCanBeHadAgain()
    {
        std::string noted; // in the HTTP thread
        TestServer open;
        open.inHttp([&](FakeGateway& gateway, api::Api&) {
            gateway.decide = [&](const replica::Submission& one) -> FakeGateway::Result {
                noted += one.draft.payload;
                return gateway.accept(one);
            };
        });
        const std::string own = "one that its holder has chosen 1";
        const std::string secret = "one-that-its-holder-has-chosen-1";
        const auto create = [&](const std::string& token) {
            const std::string body = "{'name':'root','allow':['administer'],'token':'" + token + "'}";
            return ask(open, request("POST", "/tokens",
                                     QByteArray::fromStdString(body).replace('\'', '"').toStdString(),
                                     jsonBody + bearer(secret)));
        };
        QCOMPARE(create(own).status, 400); // blanks
        for (int again = 0; again < 2; ++again)
            QCOMPARE(text(json(create(secret)), "token").toStdString(), secret);
        QCOMPARE(create(std::string(32, 'x')).status, 409);
        const auto isNoted = [&](auto&, auto&) { return noted.find("POST /tokens") != std::string::npos; };
        QVERIFY(open.waitFor(isNoted));
        open.inHttp([&](auto&, auto&) { QVERIFY2(noted.find(secret) == std::string::npos, noted.c_str()); });
    }

    void aTicketStandsForItsToken()
    {
        const std::string token = give("page", R"(["read:orders"])");
        const std::string ticket = text(json(post("/ticket", {}, token)), "ticket").toStdString();
        QVERIFY(!ticket.empty());
        for (const std::string& query :
             {"?ticket=" + ticket, "?limit=1&ticket=" + ticket, "?ticket=" + ticket + "&limit=1"})
            QCOMPARE(get("/messages" + query, {}).status, 200);
        QCOMPARE(get("/status?ticket=" + ticket, {}).status, 403);
        std::string forged = ticket;
        forged.back() = forged.back() == 'A' ? 'Q' : 'A';
        QCOMPARE(get("/messages?ticket=" + forged, {}).status, 401);
        QCOMPARE(ask(*server_, request("DELETE", "/tokens/page", {}, bearer(root_))).status, 200);
        QCOMPARE(get("/messages?ticket=" + ticket, {}).status, 401);
    }

    void aPasswordMayBeTheToken()
    {
        const QByteArray pair =
            "anybody:" + QByteArray::fromStdString(give("hook", R"(["send:orders","as"])"));
        const std::string basic = "Authorization: Basic " + pair.toBase64().toStdString() + "\r\n";
        QCOMPARE(ask(*server_, request("POST", "/in/orders", "hello", basic)).status, 200);
        QCOMPARE(ask(*server_, request("POST", "/in/invoices", "hello", basic)).status, 403);
    }

    void aWebSocketHasTheSameRights()
    {
        const std::string token = give("socket", R"(["send:orders","read:orders"])");
        const QString ticket = text(json(post("/ticket", {}, token)), "ticket");
        const QString url = QStringLiteral("http://127.0.0.1:%1").arg(server_->port());
        WsClient client(url + QStringLiteral("?ticket=") + ticket);
        QVERIFY(client.open());
        client.sendText(QStringLiteral(
            R"({"type":"pub","ref":1,"messages":[{"recipient":"orders"},{"recipient":"invoices"}]})"));
        const QJsonArray results = client.results(2);
        QVERIFY(QJsonDocument(results).toJson().contains("lacks the right send:invoices"));
        client.sendText(QStringLiteral(R"({"type":"sub","sub":1,"credit":9,"after":"s:0"})"));
        const QJsonArray messages = client.messages(2);
        QCOMPARE(messages[0][QLatin1String("recipient")].toString(), QStringLiteral("orders"));
        QCOMPARE(messages[1][QLatin1String("recipient")].toString(), QStringLiteral("all"));
    }

    void whoTriesTokensWaits()
    {
        QElapsedTimer clock;
        clock.start();
        QCOMPARE(get("/status", "dsmsg_wrong").status, 401);
        QVERIFY(clock.elapsed() >= 900);
        server_->inHttp(
            [](FakeGateway&, api::Api& front) { QCOMPARE(front.figures().http.unauthorized, 1U); });
    }

    void ordersAreNotedWithWhoGaveThem()
    {
        std::vector<replica::Draft> sent;
        server_->inHttp([&](FakeGateway& gateway, api::Api&) {
            gateway.decide = [&](const replica::Submission& one) -> FakeGateway::Result {
                if (one.draft.payload.find("transfer") == std::string::npos)
                    return gateway.accept(one); // the audit entry for the first token
                sent.push_back(one.draft);
                if (sent.size() == 1) // it is written again
                    return replica::Unavailable{};
                return gateway.accept(one);
            };
        });
        QCOMPARE(post("/cluster/transfer", R"({"to":"n2"})", root_).status, 200);
        QVERIFY(server_->waitFor([&](auto&, auto&) { return sent.size() == 2; }));
        server_->inHttp([](FakeGateway& gateway, auto&) {
            gateway.decide = [&gateway](const replica::Submission& one) { return gateway.accept(one); };
        });
        QCOMPARE(sent[1].msgId, sent[0].msgId);
        QCOMPARE(sent[1].recipient, std::string("dsmsg.audit"));
        QCOMPARE(sent[1].sender, std::string("root"));
        const std::string begin = R"({"did":"POST /cluster/transfer","body":{"to":"n2"},"status":200)";
        QVERIFY2(sent[1].payload.starts_with(begin), sent[1].payload.c_str());
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestAccess)
#include "tst_access.moc"

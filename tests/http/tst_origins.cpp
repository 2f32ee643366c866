// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which web pages may use a node, and what their browsers are told.
#include <QTest>

#include "core/api/FeedPosition.h"
#include "tests/http/TestServer.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

namespace {

/// A request that a page can send without a CORS preflight.
std::string postOf(std::string_view origin, std::string_view target = "/send")
{
    std::string headers = "Content-Type: text/plain\r\n";
    if (!origin.empty())
        headers.append("Origin: ").append(origin).append("\r\n");
    return request("POST", target, R"({"recipient":"all"})", headers);
}

std::size_t stored(TestServer& server)
{
    std::size_t count = 0;
    server.inHttp([&](FakeGateway& gateway, api::Api&) { count = gateway.batches.size(); });
    return count;
}

} // namespace

class TestOrigins : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pagesAreJudgedByTheirNames_data()
    {
        QTest::addColumn<QByteArray>("named"); // by --allow-origin
        QTest::addColumn<bool>("allowed");
        const auto row = [](const char* origin, bool allowed, const char* named = "") {
            QTest::newRow((QByteArray(named) + ' ' + origin).constData()) << QByteArray(named) << allowed;
        };
        row("", true);
        for (const char* own :
             {"http://localhost:3000", "https://LOCALHOST", "http://app.localhost:8080",
              "http://127.0.0.1:8000", "http://127.1.2.3", "http://[::1]:3000", "http://node-a.lan:9"})
            row(own, true);
        for (const char* strange :
             {"http://evil.example", "http://localhost.evil.example", "http://notlocalhost",
              "http://127.0.0.1.evil.example", "http://node-a.lan.evil.example", "http://198.51.100.7",
              "null", "localhost", "http://", "http://[", "http://evil.example:80/localhost"})
            row(strange, false);
        row("http://dash.example", true, "http://dash.example");
        row("http://dash.example:81", false, "http://dash.example");
        row("http://localhost:3000", false, "http://dash.example");
        row("null", false, "http://dash.example");
        row("null", true, "null");
        row("", true, "http://dash.example");
        for (const char* any : {"http://evil.example", "null", "http://localhost"})
            row(any, true, "*");
    }
    void pagesAreJudgedByTheirNames()
    {
        QFETCH(const QByteArray, named);
        QFETCH(const bool, allowed);
        const std::string origin = QByteArray(QTest::currentDataTag()).mid(named.size() + 1).toStdString();
        ServerOptions options;
        options.ownHosts = {"0.0.0.0", "Node-A.lan"};
        if (!named.isEmpty())
            options.allowedOrigins = {named.toStdString()};
        TestServer server(options);
        const Answer sent = ask(server, postOf(origin));
        QCOMPARE(sent.status, allowed ? 200 : 403);
        QCOMPARE(stored(server), allowed ? 1U : 0U);
        if (allowed) {
            if (!origin.empty())
                QCOMPARE(sent.header("access-control-allow-origin"), origin);
            return;
        }
        QCOMPARE(sent.count("access-control-allow-origin"), 0U);
        QVERIFY(sent.body.find("--allow-origin " + origin) != std::string::npos);
        const std::string header = "Origin: " + origin + "\r\n";
        for (const char* method : {"GET", "OPTIONS"})
            QCOMPARE(ask(server, request(method, "/messages", {}, header)).status, 403);
        QCOMPARE(ask(server, request("GET", "/events", {},
                                     header + "Accept: text/event-stream\r\nCache-Control: no-cache\r\n"))
                     .status,
                 403);
        QCOMPARE(ask(server, request("GET", "/ws", {},
                                     header + "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                                              "Sec-WebSocket-Version: 13\r\n"
                                              "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"))
                     .status,
                 403);
    }

    /// A page that reads from its own host sends no Origin, and a foreign host name may point here.
    void aBrowserReadsUnderKnownNamesOnly()
    {
        ServerOptions options;
        options.ownHosts = {"node-a.lan"};
        options.allowedOrigins = {"http://dash.example:8000"};
        const TestServer server(options);
        const auto status = [&](const std::string& host, const std::string& agent) {
            return ask(server,
                       "GET /messages HTTP/1.1\r\nHost: " + host + "\r\nUser-Agent: " + agent + "\r\n\r\n")
                .status;
        };
        const std::string browser = "Mozilla/5.0 (X11; Linux x86_64) Firefox/115.0";
        QCOMPARE(status("evil.example:8000", browser), 403);
        QCOMPARE(status("evil.example:8000", "curl/7.88.1"), 200);
        for (const char* known : {"localhost:8000", "127.0.0.1:8000", "198.51.100.7:80", "[::1]:8000",
                                  "NODE-A.lan:8000", "node-a", "dash.example:8000"})
            QCOMPARE(status(known, browser), 200);
    }

    /// The browser says "Origin: null" after a redirect, as any page can make it do.
    void aPageFollowsItsRedirect()
    {
        TestServer server;
        const auto setLeader = [&](bool leads) {
            server.inHttp([&](FakeGateway& gateway, api::Api&) {
                gateway.own = {node::MembershipStatus::Kind::Member, ClusterId{{7, 9}}};
                gateway.decide = [&gateway, leads](const replica::Submission& one) {
                    return leads ? FakeGateway::Result(gateway.accept(one))
                                 : FakeGateway::Result(replica::Redirected{"http://leader:1"});
                };
            });
        };
        setLeader(false);
        const std::string leader = "http://leader:1";
        QCOMPARE(ask(server, postOf("", "/send?ack=all")).header("location"), leader + "/send?ack=all");
        for (const char* query : {"", "?ack=all"}) {
            setLeader(false);
            const std::string location =
                ask(server, postOf("http://localhost:3000", std::string("/send") + query)).header("location");
            QVERIFY(location.starts_with(leader + "/send" + query));
            const std::string target = location.substr(leader.size());
            setLeader(true);
            const Answer asked = ask(server, request("OPTIONS", target, {}, "Origin: null\r\n"));
            QCOMPARE(asked.status, 204);
            QCOMPARE(asked.header("access-control-allow-origin"), std::string("null"));
            for (int i = 0; i < 2; ++i)
                QCOMPARE(ask(server, postOf("null", target)).status, 200);
            QCOMPARE(ask(server, postOf("http://evil.example", target)).status, 403);
            QCOMPARE(ask(server, postOf("null", target + "0")).status, 403);
        }
        server.inHttp([](FakeGateway& gateway, api::Api&) { gateway.own = {}; });
        QCOMPARE(ask(server, postOf("null", "/send?let_through=")).status, 403);
    }

    void aBrowserIsToldWhatARouteTakes()
    {
        const TestServer server;
        const auto methods = [&](const char* path) {
            const Answer answer = ask(server, request("OPTIONS", path, {}, "Origin: http://localhost\r\n"));
            return answer.status == 204 ? answer.header("access-control-allow-methods") : std::string();
        };
        QCOMPARE(methods("/send"), std::string("GET,POST,OPTIONS"));
        QCOMPARE(methods("/inbox/bob"), std::string("GET,POST,DELETE,OPTIONS"));
        QCOMPARE(methods("/cluster/members"), std::string("GET,POST,DELETE,OPTIONS"));
        QCOMPARE(methods("*"), std::string("GET,POST,OPTIONS"));
        const Answer answer = ask(server, request("GET", "/events?after=d:1"));
        QCOMPARE(answer.header("access-control-allow-headers"), std::string("Authorization,*"));
        QCOMPARE(answer.header("access-control-expose-headers"), std::string("*"));
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestOrigins)
#include "tst_origins.moc"

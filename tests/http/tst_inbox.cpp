// SPDX-License-Identifier: GPL-3.0-or-later
//
// Inboxes, their acknowledgements, retention and ttl over HTTP (API.md, Inbox and Retention).
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

using namespace std::chrono_literals;

namespace {

messaging::StoredMessage stored(std::uint64_t seq, std::string recipient)
{
    messaging::StoredMessage message = numberedMessage(seq, "alice", std::move(recipient), "1");
    message.message.receiveTs = UnixTime(1'700'000'001'000'000us);
    message.delivery = DeliverySeq(seq);
    return message;
}

ServerOptions mixed()
{
    ServerOptions options;
    options.messages = {stored(1, "bob"), stored(2, "eve"), stored(3, "all"), stored(4, "bob"),
                        stored(5, "eve")};
    return options;
}

QList<int> seqsOf(const QJsonObject& page)
{
    QList<int> seqs;
    for (const auto& message : page[QLatin1String("messages")].toArray())
        seqs << message.toObject()[QLatin1String("seq")].toInt();
    return seqs;
}

Answer get(const TestServer& server, std::string_view target)
{
    return ask(server, request("GET", target));
}

Answer post(const TestServer& server, std::string_view target, std::string_view body)
{
    return ask(server, request("POST", target, body, "Content-Type: application/json\r\n"));
}

Answer remove(const TestServer& server, std::string_view target)
{
    return ask(server, request("DELETE", target));
}

int cursorOf(const Answer& answer)
{
    return json(answer)[QLatin1String("cursor")].toInt(-1);
}

} // namespace

class TestInbox : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void ownMessagesAndThoseToAllAfterTheCursor()
    {
        TestServer server(mixed());
        QJsonObject page = json(get(server, "/inbox/bob"));
        QCOMPARE(page[QLatin1String("recipient")].toString(), QStringLiteral("bob"));
        QCOMPARE(page[QLatin1String("cursor")].toInt(), 0);
        QCOMPARE(seqsOf(page), (QList<int>{1, 3, 4}));
        QCOMPARE(page[QLatin1String("next")].toInt(), 5); // nothing is left up to there
        QCOMPARE(page[QLatin1String("last_seq")].toInt(), 5);
        QCOMPARE(page[QLatin1String("lag")].toInt(), 3); // eve's do not wait for bob
        QCOMPARE(page[QLatin1String("first_seq")].toInt(), 1);

        page = json(get(server, "/inbox/bob?limit=2"));
        QCOMPARE(seqsOf(page), (QList<int>{1, 3}));
        QCOMPARE(page[QLatin1String("next")].toInt(), 3);

        QCOMPARE(json(post(server, "/inbox/bob/ack", R"({"seq":3})"))[QLatin1String("cursor")].toInt(), 3);
        page = json(get(server, "/inbox/bob"));
        QCOMPARE(seqsOf(page), QList<int>{4});
        QCOMPARE(page[QLatin1String("lag")].toInt(), 1);
        QCOMPARE(seqsOf(json(get(server, "/inbox/all"))), QList<int>{3});
    }

    void readsAreLinearizableUnlessTheyNeedNot()
    {
        TestServer server(mixed());
        get(server, "/inbox/bob");
        get(server, "/inbox/bob?consistency=local");
        get(server, "/inbox/bob?consistency=leader");
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            QCOMPARE(gateway.wishes.size(), std::size_t(2));
            QCOMPARE(gateway.wishes[0].level, std::optional(raft::ReadLevel::Acknowledged));
            QCOMPARE(gateway.wishes[1].level, std::optional(raft::ReadLevel::Leader));
            gateway.readRefusal = Error{Error::Kind::Busy, "no quorum"};
        });
        const Answer refused = get(server, "/inbox/bob");
        QCOMPARE(refused.status, 503);
        QCOMPARE(refused.header("retry-after"), std::string("1"));
        QCOMPARE(get(server, "/inbox/bob?consistency=local").status, 200);
    }

    /// A name is one segment of the path, whatever is in it.
    void namesArePercentDecoded()
    {
        TestServer server(
            {.messages = {stored(1, "a/b ack"), stored(2, "a"), stored(3, "100%+ü"), stored(4, "ack")}});
        QCOMPARE(seqsOf(json(get(server, "/inbox/a%2Fb%20ack"))), QList<int>{1});
        QCOMPARE(seqsOf(json(get(server, "/inbox/100%25+%C3%BC"))), QList<int>{3});
        QCOMPARE(seqsOf(json(get(server, "/inbox/ack"))), QList<int>{4});
        post(server, "/inbox/a%2Fb%20ack/ack", R"({"seq":1})");
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            QCOMPARE(gateway.cursors, (std::map<std::string, Seq>{{"a/b ack", Seq(1)}}));
        });
        QCOMPARE(get(server, "/inbox/a/b").status, 404);
        QCOMPARE(get(server, "/inbox/").status, 404);
        QCOMPARE(get(server, "/inbox").status, 404);
        QCOMPARE(get(server, "/inbox/%FF").status, 400);
        QCOMPARE(get(server, "/inbox/" + std::string(257, 'x')).status, 400);
        QCOMPARE(get(server, "/inbox/" + std::string(256, 'x')).status, 200);
    }

    void methodsAndParametersAreChecked()
    {
        TestServer server(mixed());
        QCOMPARE(get(server, "/inbox/bob/ack").header("allow"), std::string("POST, OPTIONS"));
        QCOMPARE(post(server, "/inbox/bob", "{}").status, 405);
        for (const char* query :
             {"limit=0", "limit=x", "wait=-1", "wait=61", "wait=soon", "consistency=often"})
            QCOMPARE(get(server, std::string("/inbox/bob?") + query).status, 400);
        for (const char* body :
             {"{}", R"({"seq":"3"})", R"({"seq":1.5})", R"({"seq":-1})", R"({"seq":null})", "3", ""})
            QCOMPARE(post(server, "/inbox/bob/ack", body).status, 400);
    }

    void anAcknowledgementIsTheLeaders()
    {
        TestServer server(mixed());
        const auto next = [&](std::variant<Seq, replica::Redirected, Error> answer) {
            server.inHttp([&](FakeGateway& gateway, api::Api&) { gateway.acknowledged = answer; });
            return post(server, "/inbox/a%2Fb/ack", R"({"seq":3})");
        };
        const Answer elsewhere = next(replica::Redirected{"http://127.0.0.1:8001"});
        QCOMPARE(elsewhere.status, 307);
        QCOMPARE(elsewhere.header("location"), std::string("http://127.0.0.1:8001/inbox/a%2Fb/ack"));
        QCOMPARE(next(Error{Error::Kind::Invalid, "beyond"}).status, 400);
        QCOMPARE(next(Error{Error::Kind::Busy, "unknown"}).status, 503);
        QCOMPARE(next(Error{Error::Kind::LimitReached, "no more inboxes"}).status, 507);
    }

    /// A removed node's data may be stale for ever; a change is still directed to the leader.
    void aNodeThatIsNoMemberShowsNoInbox()
    {
        TestServer server(mixed());
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.own.kind = node::MembershipStatus::Kind::Removed;
            gateway.acknowledged = replica::Redirected{"http://127.0.0.1:8001"};
        });
        for (const char* target : {"/inbox/bob", "/inboxes", "/messages", "/events"}) {
            const Answer refused = get(server, target);
            QCOMPARE(refused.status, 503);
            QVERIFY2(refused.body.find("removed") != std::string::npos, refused.body.c_str());
        }
        QCOMPARE(remove(server, "/inbox/bob").header("location"),
                 std::string("http://127.0.0.1:8001/inbox/bob"));
        QCOMPARE(post(server, "/inbox/bob/ack", R"({"seq":3})").status, 307);
    }

    void aCursorIsSetAndRemoved()
    {
        TestServer server(mixed());
        post(server, "/inbox/bob/ack", R"({"seq":4})");
        QCOMPARE(cursorOf(post(server, "/inbox/bob/cursor", R"({"seq":1})")), 1);
        QCOMPARE(seqsOf(json(get(server, "/inbox/bob"))), (QList<int>{3, 4}));
        post(server, "/send", R"({"recipient":"all"})");
        QCOMPARE(cursorOf(post(server, "/inbox/bob/cursor", R"({"seq":"last"})")), 1);
        QCOMPARE(cursorOf(remove(server, "/inbox/bob")), 0);
        server.inHttp([](FakeGateway& gateway, api::Api&) { QVERIFY(gateway.cursors.empty()); });
        for (const char* body : {"{}", R"({"seq":"first"})", R"({"seq":-1})", "3"})
            QCOMPARE(post(server, "/inbox/bob/cursor", body).status, 400);
    }

    /// Only the leader sets a cursor, and only if every node understands the command.
    void settingACursorMayBeRefused()
    {
        TestServer server(mixed());
        const auto next = [&](const std::variant<Seq, replica::Redirected, Error>& answer) {
            server.inHttp([&](FakeGateway& gateway, api::Api&) { gateway.acknowledged = answer; });
            return remove(server, "/inbox/a%2Fb");
        };
        const Answer elsewhere = next(replica::Redirected{"http://127.0.0.1:8001"});
        QCOMPARE(elsewhere.status, 307);
        QCOMPARE(elsewhere.header("location"), std::string("http://127.0.0.1:8001/inbox/a%2Fb"));
        QCOMPARE(next(Error{Error::Kind::Refused, "upgrade n3"}).status, 409);
        QCOMPARE(next(Error{Error::Kind::Busy, "unknown"}).status, 503);
    }

    /// A web page must not make consumers do their work again, or leave it out.
    void cursorsAreGuarded()
    {
        const TestServer server(mixed());
        const std::string_view page = "Content-Type: application/json\r\nOrigin: http://evil.example\r\n";
        QCOMPARE(ask(server, request("DELETE", "/inbox/bob", "", page)).status, 403);
        QCOMPARE(ask(server, request("POST", "/inbox/bob/cursor", R"({"seq":1})", page)).status, 403);
    }

    void inboxesAreListed()
    {
        TestServer server(mixed());
        post(server, "/inbox/bob/ack", R"({"seq":4})");
        post(server, "/inbox/eve/ack", R"({"seq":2})");
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.status.time.clusterTime = stored(1, "bob").message.receiveTs + 1500ms;
        });
        QCOMPARE(get(server, "/inboxes").body,
                 std::string(R"({"count":2,"count_max":50000,"last_seq":5,"inboxes":[)"
                             R"({"recipient":"eve","cursor":2,"lag":2,"oldest_age":1.5},)"
                             R"({"recipient":"bob","cursor":4,"lag":0,"oldest_age":null}],)"
                             R"("matching":2,"more":false,"counted":true,"own_only":false})"));
        QCOMPARE(json(get(server, "/inboxes?limit=1"))[QLatin1String("inboxes")].toArray().size(), 1);
    }

    /// Counting a hundred inboxes takes more steps than a request does at once.
    void inboxesAreSearchedSortedAndPaged()
    {
        TestServer server(mixed());
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.cursors = {{"bob", Seq(3)}, {"eve", Seq(1)}};
            for (int n = 10; n < 100; ++n)
                gateway.cursors["a" + std::to_string(n)] = Seq(3);
        });
        const auto listed = [&](const std::string& query) {
            const QJsonObject page = json(get(server, "/inboxes?" + query));
            QString names = QString::number(page[QLatin1String("matching")].toInt());
            for (const auto& inbox : page[QLatin1String("inboxes")].toArray())
                names += QLatin1Char(' ') + text(inbox.toObject(), "recipient");
            if (page[QLatin1String("more")].toBool())
                names += QLatin1String(" ...");
            return names;
        };
        QCOMPARE(listed("limit=3"), QStringLiteral("92 eve bob a10 ..."));
        QCOMPARE(listed("sort=worst&offset=1&limit=1"), QStringLiteral("92 bob ..."));
        QCOMPARE(listed("sort=name&offset=89"), QStringLiteral("92 a99 bob eve"));
        QCOMPARE(listed("search=v"), QStringLiteral("1 eve"));
        QCOMPARE(listed("search=%25"), QStringLiteral("0"));
        for (const char* query : {"sort=lag", "offset=-1", "offset=1.5", "limit=0"})
            QCOMPARE(get(server, std::string("/inboxes?") + query).status, 400);
    }

    void aPollWaitsForTheNextMessage()
    {
        TestServer server(mixed());
        post(server, "/inbox/bob/ack", R"({"seq":5})");
        for (const char* recipient : {"bob", "all"}) {
            RawClient client(server);
            client.send(request("GET", "/inbox/bob?wait=20"));
            QVERIFY(server.waitFor(
                [](FakeGateway&, api::Api& front) { return front.figures().longPolls.used == 1; }));
            const std::uint64_t seq = recipient == std::string("bob") ? 7 : 9;
            server.publish(stored(seq - 1, "eve")); // not for bob
            QVERIFY(!client.waitBytes(50));
            server.publish(stored(seq, recipient));
            const auto answer = client.answer();
            QVERIFY(answer);
            QCOMPARE(seqsOf(json(*answer)).back(), static_cast<int>(seq));
            server.inHttp([](FakeGateway&, api::Api& front) {
                QCOMPARE(front.figures().longPolls.used, std::size_t(0));
                QCOMPARE(front.figures().subscribers.used, std::size_t(0));
            });
            post(server, "/inbox/bob/ack", "{\"seq\":" + std::to_string(seq) + "}");
        }
    }

    void aPollEnds()
    {
        TestServer server(mixed());
        post(server, "/inbox/bob/ack", R"({"seq":5})");
        const QJsonObject page = json(get(server, "/inbox/bob?wait=0.05"));
        QCOMPARE(seqsOf(page), QList<int>());
        QCOMPARE(page[QLatin1String("cursor")].toInt(), 5);
        QCOMPARE(seqsOf(json(get(server, "/inbox/eve?wait=20"))), (QList<int>{2, 3, 5})); // at once
    }

    /// A consumer that is done is not behind, however much was sent to others since.
    void theLagCountsWhatWaitsForThisInbox()
    {
        TestServer server(mixed());
        const auto lagOf = [&](const char* recipient, std::uint64_t cursor) {
            server.inHttp([&](FakeGateway& gateway, api::Api&) { gateway.cursors[recipient] = Seq(cursor); });
            return json(get(server, "/inbox/" + std::string(recipient)))[QLatin1String("lag")].toInt(-1);
        };
        QCOMPARE(lagOf("bob", 1), 2);
        QCOMPARE(lagOf("bob", 4), 0);
        server.publish(stored(6, "eve"));
        QCOMPARE(lagOf("bob", 4), 0);
        server.publish(stored(7, "all"));
        QCOMPARE(lagOf("bob", 4), 1);
        QCOMPARE(lagOf("bob", 0), 4); // set back
        QCOMPARE(lagOf("bob", 3), 2); // done with two of them
        QCOMPARE(lagOf("eve", 0), 5);
    }

    /// Thousands of messages are counted in several requests, and count as waiting until then.
    void aLongLagIsCountedPieceByPiece()
    {
        ServerOptions options;
        for (std::uint64_t seq = 1; seq <= 5000; ++seq)
            options.messages.push_back(stored(seq, seq % 2 == 0 ? "bob" : "eve"));
        const TestServer server(std::move(options));
        const auto lag = [&] {
            return json(get(server, "/inbox/bob?limit=1"))[QLatin1String("lag")].toInt();
        };
        int last = lag();
        QVERIFY(last >= 2500 && last <= 5000);
        for (int i = 0; i < 5; ++i)
            QVERIFY(lag() <= last);
        QCOMPARE(lag(), 2500);
    }

    void theStatusShowsWhoIsBehind()
    {
        ServerOptions options;
        for (std::uint64_t seq = 1; seq <= 100; ++seq)
            options.messages.push_back(stored(seq, "all"));
        TestServer server(std::move(options));
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.status.committedSeq = Seq(100);
            gateway.status.kept = {Seq(11), 80, 4096};
            for (int i = 0; i < 12; ++i)
                gateway.cursors["c" + std::to_string(i)] = Seq(100 - static_cast<std::uint64_t>(i));
        });
        const QJsonObject status = json(get(server, "/status"));
        QCOMPARE(status[QLatin1String("first_seq")].toInt(), 11);
        QCOMPARE(status[QLatin1String("kept")].toObject()[QLatin1String("messages")].toInt(), 80);
        QCOMPARE(status[QLatin1String("kept")].toObject()[QLatin1String("bytes")].toInt(), 4096);
        const QJsonObject inboxes = status[QLatin1String("inboxes")].toObject();
        QCOMPARE(inboxes[QLatin1String("count")].toInt(), 12);
        QCOMPARE(inboxes[QLatin1String("greatest_lag")].toInt(), 11);
        const QJsonArray behind = inboxes[QLatin1String("behind")].toArray();
        QCOMPARE(behind.size(), 10);
        QCOMPARE(behind[0].toObject()[QLatin1String("recipient")].toString(), QStringLiteral("c11"));
        QCOMPARE(behind[0].toObject()[QLatin1String("cursor")].toInt(), 89);
        QCOMPARE(behind[0].toObject()[QLatin1String("lag")].toInt(), 11);
    }

    void rulesAreSetShownAndCleared()
    {
        TestServer server(mixed());
        const char* path = "/cluster/retention";
        const QJsonObject set = json(post(
            server, path, R"({"recipient":"bob","max_age":1.5,"max_messages":10,"max_bytes":9000000000})"));
        QCOMPARE(set[QLatin1String("status")].toString(), QStringLiteral("ok"));
        QCOMPARE(set[QLatin1String("max_age")].toDouble(), 1.5);
        QCOMPARE(post(server, path, R"({"max_messages":1000})").status, 200);
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            const messaging::RetentionRule bob{"bob", {1500ms, 10, 9'000'000'000}};
            const messaging::RetentionRule all{std::nullopt, {{}, 1000, 0}};
            QCOMPARE(gateway.retention.rules, (std::vector<messaging::RetentionRule>{bob, all}));
            gateway.retention.kept = {Seq(4), 2, 30};
            gateway.retention.removedMessages = 3;
        });
        QJsonObject shown = json(get(server, path));
        QCOMPARE(shown[QLatin1String("rules")].toArray().size(), 2);
        QVERIFY(shown[QLatin1String("rules")][1].toObject()[QLatin1String("recipient")].isNull());
        QVERIFY(shown[QLatin1String("rules")][1].toObject()[QLatin1String("max_age")].isNull());
        QCOMPARE(shown[QLatin1String("first_seq")].toInt(), 4);
        QCOMPARE(shown[QLatin1String("removed")].toObject()[QLatin1String("messages")].toInt(), 3);
        QCOMPARE(json(get(server, "/messages"))[QLatin1String("first_seq")].toInt(), 4);
        QCOMPARE(ask(server, request("DELETE", "/cluster/retention?recipient=bob", "",
                                     "Content-Type: application/json\r\n"))
                     .status,
                 200);
        shown = json(get(server, path));
        QCOMPARE(shown[QLatin1String("rules")].toArray().size(), 1);
    }

    void aPreviewChangesNothing()
    {
        TestServer server;
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.effect.messages = 3;
            gateway.effect.recipients = {{"bob", 2}, {"eve", 1}};
            gateway.effect.oldest = gateway.effect.newest = UnixTime(1'700'000'000s);
            gateway.effect.waits = "the clocks leapt";
            gateway.retention.waits = "the clocks leapt";
        });
        for (const char* target : {"/cluster/retention?preview=true", "/cluster/retention/preview"}) {
            const QJsonObject told = json(post(server, target, R"({"recipient":"bob","max_messages":1})"));
            const QJsonObject removes = told[QLatin1String("removes")].toObject();
            QCOMPARE(removes[QLatin1String("messages")].toInt(), 3);
            QCOMPARE(removes[QLatin1String("recipients")][QLatin1String("bob")].toInt(), 2);
            QCOMPARE(removes[QLatin1String("oldest")].toDouble(), 1'700'000'000.0);
            QCOMPARE(told[QLatin1String("waits")].toString(), QStringLiteral("the clocks leapt"));
        }
        for (const char* target : {"/cluster/retention?preview=yes", "/cluster/retention?previw=true"})
            QCOMPARE(post(server, target, R"({"max_messages":1})").status, 400);
        QCOMPARE(ask(server, request("DELETE", "/cluster/retention/preview")).status, 405);
        const QJsonObject status = json(get(server, "/cluster/retention"));
        QCOMPARE(status[QLatin1String("rules")].toArray().size(), 0);
        QCOMPARE(status[QLatin1String("waits")].toString(), QStringLiteral("the clocks leapt"));
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.retentionRefusal = replica::Redirected{"http://127.0.0.1:8001"};
        });
        const Answer elsewhere = post(server, "/cluster/retention?preview=true", R"({"max_messages":1})");
        QCOMPARE(elsewhere.header("location"),
                 std::string("http://127.0.0.1:8001/cluster/retention/preview"));
    }

    /// A client that has lost the answer may ask again.
    void oneMessageIsRemoved()
    {
        using Outcome = replica::RemoveMessage::Outcome;
        TestServer server;
        const auto remove = [&](const char* seq, replica::RemoveMessage::Answer outcome) {
            server.inHttp([&](FakeGateway& gateway, api::Api&) { gateway.removal = outcome; });
            return ask(server, request("DELETE", std::string("/messages/") + seq));
        };
        QCOMPARE(json(remove("7", Outcome::Removed))[QLatin1String("already_removed")], QJsonValue(false));
        const Answer again = remove("7", Outcome::AlreadyRemoved);
        QCOMPARE(again.status, 200);
        QCOMPARE(json(again)[QLatin1String("already_removed")], QJsonValue(true));
        QCOMPARE(remove("7", Error{Error::Kind::Refused, "it waits"}).status, 409);
        QCOMPARE(remove("7", Error{Error::Kind::NotFound, "none"}).status, 404);
        QCOMPARE(remove("7", replica::Redirected{"http://127.0.0.1:8001"}).header("location"),
                 std::string("http://127.0.0.1:8001/messages/7"));
        for (const char* seq : {"0", "-1", "first", "1e3", "18446744073709551616"})
            QCOMPARE(remove(seq, Outcome::Removed).status, 400);
        server.inHttp(
            [](FakeGateway& gateway, api::Api&) { QCOMPARE(gateway.removed, std::vector<Seq>(5, Seq(7))); });
    }

    void badRulesAreRefused_data()
    {
        QTest::addColumn<std::string>("body");
        for (const char* body :
             {"{}", R"({"recipient":"bob"})", R"({"max_age":0})", R"({"max_age":-1})", R"({"max_age":"7d"})",
              R"({"max_age":1e300})", R"({"max_messages":0})", R"({"max_messages":1.5})",
              R"({"max_bytes":"10G"})", R"({"recipient":7,"max_bytes":1})"})
            QTest::newRow(body) << std::string(body);
    }
    void badRulesAreRefused()
    {
        QFETCH(std::string, body);
        const TestServer server;
        QCOMPARE(post(server, "/cluster/retention", body).status, 400);
    }

    /// A web page must not throw the messages of a cluster away.
    void rulesAreGuarded()
    {
        const TestServer server;
        const std::string rule = R"({"max_messages":1})";
        QCOMPARE(ask(server, request("POST", "/cluster/retention", rule,
                                     "Content-Type: application/json\r\nOrigin: http://evil.example\r\n"))
                     .status,
                 403);
        QCOMPARE(
            ask(server, request("POST", "/cluster/retention", rule, "Content-Type: text/plain\r\n")).status,
            415);
    }

    void aMessageMayHaveATtl()
    {
        TestServer server;
        QCOMPARE(post(server, "/send", R"({"recipient":"all","msg_id":"a","ttl":1.25})").status, 200);
        for (const char* ttl : {"0", "-1", "\"1 h\"", "1e300", "true"})
            QCOMPARE(post(server, "/send", std::string(R"({"ttl":)") + ttl + "}").status, 400);
        QCOMPARE(post(server, "/send", R"({"recipient":"all","ttl":null})").status, 200);
        ServerOptions kept = mixed();
        kept.messages[0].message.ttl = 1500ms;
        const TestServer reading(kept);
        const QJsonArray messages = json(get(reading, "/messages"))[QLatin1String("messages")].toArray();
        QCOMPARE(messages[0].toObject()[QLatin1String("ttl")].toDouble(), 1.5);
        QVERIFY(!messages[1].toObject().contains(QLatin1String("ttl")));
    }

    void theTtlReachesTheNode()
    {
        TestServer server;
        std::vector<std::optional<Duration>> seen;
        server.inHttp([&](FakeGateway& gateway, api::Api&) {
            gateway.decide = [&](const replica::Submission& submission) {
                seen.push_back(submission.draft.ttl);
                return gateway.accept(submission);
            };
        });
        post(server, "/send", R"({"recipient":"all","ttl":1.25})");
        post(server, "/send", R"({"recipient":"all","ttl":0.0000001})"); // not less than there is
        post(server, "/send", R"({"recipient":"all"})");
        QCOMPARE(seen, (std::vector<std::optional<Duration>>{1250ms, 1us, std::nullopt}));
    }

    void aRetryOfWhatIsGoneSaysSo()
    {
        TestServer server;
        server.inHttp([](FakeGateway& gateway, api::Api&) {
            gateway.decide = [&](const replica::Submission& submission) {
                replica::Accepted accepted = gateway.accept(submission);
                accepted.duplicate = accepted.expired = submission.draft.msgId == "gone";
                return accepted;
            };
        });
        const QJsonObject gone = json(post(server, "/send", R"({"recipient":"all","msg_id":"gone"})"));
        QCOMPARE(gone[QLatin1String("expired")], QJsonValue(true));
        QCOMPARE(gone[QLatin1String("msg_id")].toString(), QStringLiteral("gone"));
        QVERIFY(!json(post(server, "/send", R"({"recipient":"all","msg_id":"new"})"))
                     .contains(QLatin1String("expired")));
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestInbox)
#include "tst_inbox.moc"

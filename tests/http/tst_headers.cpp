// SPDX-License-Identifier: GPL-3.0-or-later
//
// Headers, priorities, groups and payloads of bytes on their way in and out, in JSON and in CBOR.
#include <QCborMap>
#include <QCborValue>
#include <QJsonDocument>
#include <QTest>

#include "core/api/json/MessageJson.h"
#include "core/api/ws/ClientFrame.h"
#include "core/base/CborBodyWriter.h"
#include "core/base/JsonWriter.h"
#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

class TestHeaders : public QObject
{
    Q_OBJECT

    struct Sent
    {
        Answer answer;
        replica::Draft draft; ///< as the node got it
    };

    static Sent post(std::string_view target, std::string_view body, std::string_view fields = {})
    {
        TestServer server;
        Sent sent;
        server.inHttp([&sent](FakeGateway& gateway, api::Api&) {
            gateway.decide = [&](const replica::Submission& submission) {
                sent.draft = submission.draft;
                return gateway.accept(submission);
            };
        });
        sent.answer = ask(server, request("POST", target, body, fields));
        return sent;
    }
    static Sent sendWith(const std::string& headers)
    {
        return post("/send", R"({"recipient":"all","headers":)" + headers + "}");
    }
    static QByteArray listed(const messaging::Headers& headers)
    {
        QByteArray all;
        for (const auto& [name, value] : headers)
            all += QByteArray::fromStdString(name) + '=' + QByteArray::fromStdString(value) + ';';
        return all;
    }
    static QByteArray rankOf(const replica::Draft& draft)
    {
        const QByteArray priority = draft.priority ? QByteArray::number(int{*draft.priority}) : QByteArray();
        return priority + '/' + QByteArray::fromStdString(draft.group);
    }

private Q_SLOTS:
    void everySpellingGivesTheSameInJsonAndCbor_data()
    {
        QTest::addColumn<QByteArray>("given");
        QTest::addColumn<QByteArray>("expected"); // "!": refused
        const auto row = [](const char* given, const char* expected) {
            QTest::newRow(given) << QByteArray(given) << QByteArray(expected);
        };
        row(R"({"trace":"1"})", "trace=1;");
        row(R"({"a":["1","2"],"b":""})", "a=1;a=2;b=;");
        row(R"([["b","1"],["a","2"],["b","3"]])", "b=1;a=2;b=3;");
        row(R"({"a":7,"b":true,"c":null,"d":-1.5})", "a=7;b=true;d=-1.5;");
        row(R"({"\u00e4":"x\r\ny"})", "\xc3\xa4=x\r\ny;");
        for (const char* none : {"null", "{}", "[]", R"({"a":[]})"})
            row(none, "");
        for (const char* wrong : {"1", R"("a:1")", R"({"a":{}})", R"({"a":[["1"]]})", R"(["a"])",
                                  R"([["a"]])", R"([["a","1","2"]])", R"([[1,"a"]])"})
            row(wrong, "!");
    }
    void everySpellingGivesTheSameInJsonAndCbor()
    {
        QFETCH(const QByteArray, given);
        QFETCH(const QByteArray, expected);
        const Sent sent = sendWith(given.toStdString());
        QCOMPARE(sent.answer.status == 400 ? "!" : listed(sent.draft.headers), expected);

        const auto frame = QJsonDocument::fromJson(
            R"({"type":"pub","ref":1,"message":{"recipient":"a","headers":)" + given + "}}");
        const auto read =
            api::readCborFrame(QCborValue::fromJsonValue(frame.object()).toCbor().toStdString(), {});
        const auto* draft = std::get_if<replica::Draft>(&std::get<api::PubFrame>(read).messages.at(0));
        QCOMPARE(draft == nullptr ? "!" : listed(draft->headers), expected);
    }

    void aNameMayStandTwiceInAnObject()
    {
        QCOMPARE(listed(sendWith(R"({ "a" : "1" , "b":"2", "a":"3" })").draft.headers), "a=1;b=2;a=3;");
    }

    void theLimitsAreExact()
    {
        const auto many = [](std::size_t count) {
            return R"({"a":[0)" + QByteArray(",0").repeated(qsizetype(count) - 1).toStdString() + "]}";
        };
        QCOMPARE(sendWith(many(messaging::headersMax)).draft.headers.size(), messaging::headersMax);
        QCOMPARE(sendWith(many(messaging::headersMax + 1)).answer.status, 413);
        const auto sized = [](std::size_t name, std::size_t value) {
            return sendWith("{\"" + std::string(name, 'n') + "\":\"" + std::string(value, 'v') + "\"}")
                .answer.status;
        };
        QCOMPARE(sized(256, messaging::headerBytesMax - 256), 200);
        QCOMPARE(sized(256, messaging::headerBytesMax - 255), 413);
        QCOMPARE(sized(257, 0), 400);
        QCOMPARE(sized(0, 1), 400);
    }

    /// A bridge tells by this answer whether a node knows headers.
    void wrongHeadersAreNamedBeforeALongId()
    {
        const Sent sent = post("/send", "{\"headers\":1,\"msg_id\":\"" + std::string(257, 'x') + "\"}");
        QVERIFY(text(json(sent.answer), "reason").startsWith(QLatin1String("headers")));
    }

    void aBodyIsStoredAsItsBytes()
    {
        const Sent taken =
            post("/in/pictures?header=a:1:2&header=b", "\x89PNG", "Content-Type: image/png\r\n");
        QCOMPARE(taken.draft.payload, std::string("\x89PNG"));
        QCOMPARE(taken.draft.contentType, std::string("image/png"));
        QCOMPARE(listed(taken.draft.headers), "a=1:2;b=;");

        // The largest one fits in its JSON form, too, as an export has it.
        const std::string bytes(http::HttpLimits().payloadBytesMax, '\xff');
        const Sent sent = post("/send", R"({"recipient":"all","payload":)" +
                                            messaging::jsonFormOf("image/png", bytes) + "}");
        QVERIFY(sent.draft.payload == bytes);
    }

    void priorityAndGroupAreTheSameInJsonAndCbor_data()
    {
        QTest::addColumn<QByteArray>("given");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char* given, const char* expected) {
            QTest::newRow(given) << QByteArray(given) << QByteArray(expected);
        };
        row(R"("priority":5,"group":"acme")", "5/acme");
        row(R"("priority":-9.0)", "-9/");
        row(R"("priority":0,"group":"")", "/");
        row(R"("priority":null,"group":null)", "/");
        for (const char* wrong : {R"("priority":-2.6)", R"("priority":10)", R"("priority":-1e30)",
                                  R"("priority":"5")", R"("priority":[1])", R"("group":true)",
                                  R"("group":{"a":"b"})", R"("priorty":1)", R"("job":"x")"})
            row(wrong, "refused");
    }
    void priorityAndGroupAreTheSameInJsonAndCbor()
    {
        QFETCH(const QByteArray, given);
        QFETCH(const QByteArray, expected);
        const QByteArray message = R"({"recipient":"jobs",)" + given + "}";
        const auto rankIn = [](const Sent& sent) {
            return sent.answer.status == 400 ? QByteArray("refused") : rankOf(sent.draft);
        };
        QCOMPARE(rankIn(post("/send", message.toStdString())), expected);
        QCOMPARE(rankIn(post("/replicate", R"({"msg":)" + message.toStdString() + "}")), expected);

        const auto frame = QJsonDocument::fromJson(R"({"type":"pub","ref":1,"message":)" + message + "}");
        const auto read =
            api::readCborFrame(QCborValue::fromJsonValue(frame.object()).toCbor().toStdString(), {});
        const auto* draft = std::get_if<replica::Draft>(&std::get<api::PubFrame>(read).messages.at(0));
        QCOMPARE(draft != nullptr ? rankOf(*draft) : QByteArray("refused"), expected);
    }

    void priorityAndGroupHaveBounds()
    {
        QCOMPARE(post("/send", R"({"recipient":"jobs","priority":-1e999})").answer.status, 400);
        const auto withGroupOf = [](std::size_t bytes) {
            return post("/send",
                        R"({"recipient":"all","group":)" + ('"' + std::string(bytes, 'g') + '"') + "}")
                .answer.status;
        };
        QCOMPARE(withGroupOf(256), 200);
        QCOMPARE(withGroupOf(257), 400);
    }

    void aWebhookNamesWhatItsQueueNeeds()
    {
        const Sent taken = post("/in/jobs?delay=1.5&key=k&priority=-9&group=a%20b", "1");
        QCOMPARE(rankOf(taken.draft), QByteArray("-9/a b"));
        QVERIFY(taken.draft.delay == Duration(1'500'000) && taken.draft.key == "k");
        const Sent timed = post("/in/jobs?at=1700000000", "1");
        QVERIFY(timed.draft.at == UnixTime(std::chrono::seconds(1'700'000'000)) && !timed.draft.priority);
        for (const char* query :
             {"delay=-1", "delay=soon", "delay=1e13", "at=soon", "at=1700000000000", "at=1700000000&delay=1",
              "ttl=1&delay=2", "group=%FF", "priority=high", "priority=-12", "priority=1.5", "keep_first=1"})
            QVERIFY2(post(std::string("/in/jobs?") + query, "1").answer.status == 400, query);
        QCOMPARE(post("/in/jobs?group=" + std::string(257, 'g'), "1").answer.status, 400);
    }

    void readersAndWorkersGetPriorityAndGroup()
    {
        messaging::StoredMessage stored;
        stored.message.payload = "1";
        QVERIFY(api::messageAsJson(stored).find("priority") == std::string::npos);
        stored.message.at = UnixTime(Duration(1));
        stored.message.priority = std::int8_t{-3};
        stored.message.group = "acme";
        QVERIFY(api::messageAsJson(stored).find(R"("priority":-3,"group":"acme")") != std::string::npos);

        std::string job;
        JsonWriter writer(job);
        api::beginJob(writer, stored);
        writer.endObject();
        QVERIFY2(job.ends_with(R"("payload":1,"priority":-3,"group":"acme"})"), job.c_str());

        std::string bytes;
        CborBodyWriter cbor(bytes);
        api::writeMessage(cbor, stored);
        const QCborMap read = QCborValue::fromCbor(QByteArray::fromStdString(bytes)).toMap();
        QVERIFY(read.value(QLatin1String("priority")).isInteger());
        QCOMPARE(read.value(QLatin1String("priority")).toInteger(), qint64{-3});
        QCOMPARE(read.value(QLatin1String("group")).toString(), QStringLiteral("acme"));
    }

    void readersGetEachNameOnceAndBytesInTheirJsonForm()
    {
        messaging::StoredMessage stored;
        stored.seq = Seq(1);
        stored.message.payload = "\xff";
        stored.message.contentType = "a/b";
        stored.message.headers = {{"via", "a"}, {"t\\", "1"}, {"via", "b"}};
        const TestServer server({.messages = {stored}});
        const std::string page = ask(server, request("GET", "/messages")).body;
        QVERIFY2(page.find(R"("headers":{"via":["a","b"],"t\\":"1"})") != std::string::npos, page.c_str());
        QVERIFY2(page.find(R"("payload":{"content_type":"a/b","base64":"/w=="})") != std::string::npos,
                 page.c_str());
        const Answer body = ask(server, request("GET", "/messages/1/body"));
        QCOMPARE(body.body, std::string("\xff"));
        QCOMPARE(body.header("content-type"), std::string("a/b"));
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestHeaders)
#include "tst_headers.moc"

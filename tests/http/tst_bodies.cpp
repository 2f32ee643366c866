// SPDX-License-Identifier: GPL-3.0-or-later
//
// Request bodies in unusual encodings and forms: an unambiguous one is accepted, and any other is refused
// with its cause.
#include <QTest>

#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

using namespace std::string_literals;

namespace {

const std::string gzipped = "Content-Encoding: gzip\r\n";

/// {"recipient":"bob","payload":"hi"}
QByteArray hiToBob()
{
    return QByteArray::fromHex(
        "1f8b0800000000000203ab562a4a4dce2cc84ccd2b51b2524aca4f52d2512a48acccc94f4c01f2"
        "3332956a0198b1c9a322000000");
}

/// What the node gets of a message, in one line.
std::string described(const replica::Draft& draft)
{
    const std::string time =
        draft.ts ? " of " + std::to_string(draft.ts->time_since_epoch().count()) : std::string();
    return draft.msgId.substr(0, 3) + " " + draft.sender + ">" + draft.recipient + " " + draft.payload + time;
}

struct Sent
{
    Answer answer;
    std::vector<std::string> drafts;
};

Sent post(const std::string& target, std::string_view body, const std::string& headers = {})
{
    TestServer server;
    Sent sent;
    server.inHttp([&](FakeGateway& gateway, api::Api&) {
        gateway.decide = [&](const replica::Submission& one) {
            sent.drafts.push_back(described(one.draft));
            return gateway.accept(one);
        };
    });
    sent.answer = ask(server, request("POST", target, body, headers));
    return sent;
}

} // namespace

class TestBodies : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void areReadAsTheyWereMeant_data();
    void areReadAsTheyWereMeant();
    void areRefusedInWords_data();
    void areRefusedInWords();
    void linesOfAJoinedFileAreAllRead();
    void anUnpackedBodyIsBounded();
    void halfAPairSpoilsNoPage();
};

void TestBodies::areReadAsTheyWereMeant_data()
{
    QTest::addColumn<std::string>("body");
    QTest::addColumn<std::string>("headers");
    QTest::addColumn<std::string>("draft");
    const auto add = [](const char* name, const std::string& body, const std::string& draft,
                        const std::string& headers = {}) { QTest::newRow(name) << body << headers << draft; };
    add("byte-order mark", "\xef\xbb\xbf{\"msg_id\":\"a\",\"recipient\":\"bob\"}", "a unknown>bob \"\"");
    std::string utf16 = "\xff\xfe";
    for (const char c : R"({"recipient":"all","msg_id":"a","payload":7})"s)
        utf16 += {c, '\0'};
    add("UTF-16", utf16, "a unknown>all 7");
    add("ids and names that are numbers", R"({"msg_id":17,"sender":2,"recipient":3})", "17 2>3 \"\"");
    add("a time in quotes", R"({"recipient":"all","msg_id":"a","ts":"1700000000.5"})",
        "a unknown>all \"\" of 1700000000500000");
    add("deflate", qCompress(R"({"recipient":"all","msg_id":"a"})").mid(4).toStdString(),
        "a unknown>all \"\"", "Content-Encoding: deflate\r\n");
    add("not encoded", R"({"recipient":"all","msg_id":"a"})", "a unknown>all \"\"",
        "Content-Encoding: Identity\r\n");
}

void TestBodies::areReadAsTheyWereMeant()
{
    QFETCH(std::string, body);
    QFETCH(std::string, headers);
    QFETCH(std::string, draft);
    const Sent sent = post("/send", body, headers);
    QVERIFY2(sent.answer.status == 200, sent.answer.body.c_str());
    QCOMPARE(sent.drafts, std::vector{draft});
}

void TestBodies::areRefusedInWords_data()
{
    QTest::addColumn<std::string>("body");
    QTest::addColumn<std::string>("headers");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("words");
    const auto add = [](const char* name, const std::string& body, int status, const char* words,
                        const std::string& headers = {}) {
        QTest::newRow(name) << body << headers << status << QString::fromUtf8(words);
    };
    add("a slip in a name", R"({"recepient":"bob","payload":1})", 400, "did you mean recipient?");
    add("capitals", R"({"Payload":1})", 400, "did you mean payload?");
    add("camel case", R"({"msgId":"a"})", 400, "did you mean msg_id?");
    add("a slip beside the right name", R"({"recipient":"bob","recepient":"eve"})", 400, "recepient");
    add("another word for the recipient", R"({"to":"bob"})", 400, "did you mean recipient?");
    add("another word for the payload", R"({"recipient":"bob","body":1})", 400, "did you mean payload?");
    add("an option of the job", R"({"recipient":"bob","attempts":1})", 400, "belongs inside job");
    add("two recipients", R"({"recipient":"bob","recipient":"eve"})", 400, "is given twice");
    add("no recipient", R"({"payload":1})", 400, "recipient is missing");
    add("a null recipient", R"({"recipient":null})", 400, "recipient is missing");
    add("an empty recipient", R"({"recipient":""})", 400, "recipient is missing");
    add("milliseconds", R"({"recipient":"a","ts":1797566808500})", 400,
        "ts is in the year 58932: send seconds, not milliseconds");
    add("microseconds", R"({"recipient":"a","ts":1797566808500000})", 400, "send seconds, not");
    add("a code page", "{\"payload\":\"Gr\xfc\xdf\x65\"}", 400, "not UTF-8");
    add("an unknown encoding", "x", 415, "use gzip, deflate or none", "Content-Encoding: br\r\n");
    add("no gzip at all", "{}", 400, "does not match its Content-Encoding", gzipped);
    add("gzip cut short", hiToBob().chopped(12).toStdString(), 400, "is incomplete", gzipped);
}

void TestBodies::areRefusedInWords()
{
    QFETCH(std::string, body);
    QFETCH(std::string, headers);
    QFETCH(int, status);
    QFETCH(QString, words);
    const Sent sent = post("/send", body, headers);
    QCOMPARE(sent.answer.status, status);
    const QString reason = json(sent.answer)[QLatin1String("reason")].toString();
    QVERIFY2(reason.contains(words), qPrintable(reason));
    QVERIFY(sent.drafts.empty());
}

void TestBodies::linesOfAJoinedFileAreAllRead()
{
    const std::string marked = "\xef\xbb\xbf{\"recipient\":\"all\",\"msg_id\":\"a\"}\r\n";
    const Sent sent = post("/send/batch", marked + "\r\n" + marked);
    QCOMPARE(sent.answer.status, 200);
    QCOMPARE(sent.drafts, std::vector(2, "a unknown>all \"\""s));
}

void TestBodies::anUnpackedBodyIsBounded()
{
    const QByteArray packed = qCompress(QByteArray(20 << 20, ' ')).mid(4);
    QCOMPARE(post("/send", packed.toStdString(), "Content-Encoding: deflate\r\n").answer.status, 413);
    // Two concatenated gzip files decode as one text.
    const std::string twice = (hiToBob() + hiToBob()).toStdString();
    const Sent sent = post("/send", twice, gzipped);
    QVERIFY2(sent.answer.body.find("unexpected data after the object") != std::string::npos,
             sent.answer.body.c_str());
    QCOMPARE(post("/send", hiToBob().toStdString(), gzipped).drafts.size(), std::size_t(1));
}

/// Strict JSON parsers refuse a whole page for one unpaired surrogate.
void TestBodies::halfAPairSpoilsNoPage()
{
    messaging::StoredMessage stored;
    stored.seq = Seq(1);
    stored.message.msgId = "a";
    stored.message.payload = R"(["\ud83d","\uD83D\ude00","\\ud83d","x\udE00y","\ud83d\u0041"])";
    ServerOptions options;
    options.messages.push_back(stored);
    const TestServer server(std::move(options));
    const Answer page = ask(server, request("GET", "/messages"));
    const std::string strict = R"(["\ufffd","\uD83D\ude00","\\ud83d","x\ufffdy","\ufffd\u0041"])";
    QVERIFY2(page.body.find(strict) != std::string::npos, page.body.c_str());
}

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestBodies)
#include "tst_bodies.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the library writes, reads and limits the headers of messages.
#include <QTest>

#include "FakeNode.h"
#include "LongTimeouts.h"
#include "core/client/Answers.h"
#include "core/client/DraftBody.h"
#include "core/client/DraftLine.h"
#include "core/client/HeadersJson.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::test;
using namespace Qt::StringLiterals;

class TestHeaders : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theyAreSentInTheirOrder()
    {
        client::Draft draft;
        draft.msgId = u"m"_s;
        draft.payload = "1";
        QCOMPARE(client::draftBody(draft, {}, {}), json("{'msg_id':'m','payload':1}"));
        draft.headers = {{u"z"_s, u""_s}, {u"ü"_s, u"a\r\nb"_s}, {u"z"_s, QString(QChar::Null)}};
        const QByteArray body = client::draftBody(draft, {}, {});
        QCOMPARE(body,
                 json("{'msg_id':'m','headers':[['z',''],['ü','a\\r\\nb'],['z','\\u0000']],'payload':1}"));
        QCOMPARE(client::readDraftLine(body)->headers, draft.headers);
    }

    void theyAreReadInTheirOrder()
    {
        const auto message = client::readStreamed(
            json("{'seq':1,'corrected_ts':2,'payload':3,'headers':{'z':['2','1'],'\\u00fc':'','a':'\\n'}}"),
            client::Order::Seq);
        QVERIFY(message.ok());
        QCOMPARE(message->headers,
                 client::Headers({{u"z"_s, u"2"_s}, {u"z"_s, u"1"_s}, {u"ü"_s, u""_s}, {u"a"_s, u"\n"_s}}));
    }

    void aLineTakesWhatANodeTakes()
    {
        QCOMPARE(lineWith("{'a':1.0,'b':null,'c':true,'a':['x',null]}")->headers,
                 client::Headers({{u"a"_s, u"1.0"_s}, {u"c"_s, u"true"_s}, {u"a"_s, u"x"_s}}));
        for (const char* none : {"null", "{}", "[ ]"})
            QCOMPARE(lineWith(none)->headers, client::Headers());
        for (const char* wrong : {"'a:1'", "7", "['a']", "[['a']]", "[['a','1','2']]", "[[1,'a']]",
                                  "{'a':{}}", "{'a':[['b']]}", "{'':'x'}"})
            QVERIFY2(!lineWith(wrong).ok(), wrong);
    }

    void limitsCountBytes()
    {
        QVERIFY(client::checkHeaders(client::Headers(256, {u"a"_s, u""_s})).ok());
        QVERIFY(!client::checkHeaders(client::Headers(257, {u"a"_s, u""_s})).ok());
        const QString name(128, u'ü');
        QVERIFY(client::checkHeaders({{name, QString(65536 - 256, u'x')}}).ok());
        QVERIFY(!client::checkHeaders({{name, QString(65536 - 255, u'x')}}).ok());
        QVERIFY(!client::checkHeaders({{name + u'x', u""_s}}).ok());
    }

    void bytesTakeThemInTheUrlIfTheyFit()
    {
        const FakeRequest small = sentWithBytes({{u"a"_s, u"1&ü+"_s}, {u"a"_s, u""_s}});
        QCOMPARE(small.target, QByteArray("/in/all?msg_id=m&header=a%3A1%26%C3%BC%2B&header=a%3A"));
        QCOMPARE(small.body, QByteArray("\xff"));
        for (const client::Headers& headers :
             {client::Headers{{u"a:b"_s, u"1"_s}}, {{u"a"_s, u" 1"_s}}, {{u"a"_s, QString(5000, u'x')}}}) {
            const FakeRequest request = sentWithBytes(headers);
            QCOMPARE(request.target, QByteArray("/send?ack=quorum"));
            const auto draft = client::readDraftLine(request.body);
            QCOMPARE(draft->headers, headers);
            QCOMPARE(draft->payload, json("{'content_type':'a/b','base64':'/w=='}"));
        }
    }

private:
    static Result<client::Draft> lineWith(const char* headers)
    {
        return client::readDraftLine(json("{'payload':1,'headers':") + json(headers) + '}');
    }
    static FakeRequest sentWithBytes(const client::Headers& headers)
    {
        FakeNode node([](const FakeRequest&) { return acknowledge(1); });
        auto options = withLongTimeouts({node.url()});
        options.clock.enabled = false;
        client::Client client(options);
        client::Draft draft;
        draft.msgId = u"m"_s;
        draft.recipient = u"all"_s;
        draft.payload = "\xff";
        draft.contentType = "a/b";
        draft.headers = headers;
        client.send(draft, [](const client::SendResult&) {});
        const bool arrived = QTest::qWaitFor([&] { return !node.requests.isEmpty(); }, patienceMs);
        return arrived ? node.requests.first() : FakeRequest();
    }
};

DSMSG_SUITE(TestHeaders)
#include "tst_headers.moc"

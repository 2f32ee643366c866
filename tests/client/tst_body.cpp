// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bytes of any type as a payload, and back.
#include <QTest>

#include "FakeNode.h"
#include "core/client/BodyJson.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestBody : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void bytesAreSpelledAsByANode_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("member");
        QTest::newRow("empty") << QByteArray() << json("'text':''");
        QTest::newRow("not ASCII") << QByteArray("é/€😀\x7f") << json("'text':'é/€😀\x7f'");
        QTest::newRow("escapes") << QByteArray("\"\\\r\n\t\b\f\0\x1f", 9)
                                 << json("'text':'\\'\\\\\\r\\n\\t\\u0008\\u000c\\u0000\\u001f'");
        QTest::newRow("byte-order marks")
            << QByteArray("\xEF\xBB\xBFx\n\xEF\xBB\xBF") << json("'text':'\xEF\xBB\xBFx\\n\xEF\xBB\xBF'");
        QTest::newRow("not UTF-8") << QByteArray("\xff\0", 2) << json("'base64':'/wA='");
        QTest::newRow("half a character") << QByteArray("a\xc3") << json("'base64':'YcM='");
        QTest::newRow("a surrogate") << QByteArray("\xed\xa0\x80") << json("'base64':'7aCA'");
    }
    void bytesAreSpelledAsByANode()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QByteArray, member);
        client::Message message;
        message.payload = client::payloadOf({bytes, "a/b"});
        QCOMPARE(message.payload, json("{'content_type':'a/b',") + member + '}');
        QCOMPARE(message.body().bytes, bytes);
        QCOMPARE(message.body().contentType, QByteArray("a/b"));
    }

    void jsonOfATypeKeepsItsBlanks()
    {
        const client::Body body = client::bodyOf(json("{'content_type':'a/b+json','json': {'k': 1.0}\n}"));
        QCOMPARE(body.bytes, json(" {'k': 1.0}\n"));
        QCOMPARE(body.contentType, QByteArray("a/b+json"));
        QCOMPARE(client::bodyOf(json("{'json': 1 ,'content_type':'a/b'}")).bytes, QByteArray("1"));
    }

    void anyOtherPayloadIsJson()
    {
        for (const char* payload :
             {"'a'", "1.0", "{}", "{'content_type':'a/b'}", "{'content_type':'b','text':'x'}",
              "{'content_type':'a/b','text':1}", "{'content_type':'a/b','base64':'?'}",
              "{'content_type':'a/b','text':'x','more':1}"}) {
            const client::Body body = client::bodyOf(json(payload));
            QCOMPARE(body.bytes, json(payload));
            QCOMPARE(body.contentType, QByteArray("application/json"));
        }
    }
};

DSMSG_SUITE(TestBody)
#include "tst_body.moc"

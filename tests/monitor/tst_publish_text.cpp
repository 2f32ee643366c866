// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the publish form makes of what was typed: where it is wrong, one message after another, and what is
// sent again.
#include <QProcess>
#include <QTest>

#include "app/monitor/publish/CurlSend.h"
#include "app/monitor/publish/MessageForm.h"
#include "app/monitor/publish/SendHistory.h"
#include "core/client/BodyJson.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::monitor;

class TestPublishText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFormSaysWhatIsWrong_data()
    {
        QTest::addColumn<QString>("field"); // "json": the text, and it is JSON
        QTest::addColumn<QString>("value");
        QTest::addColumn<MessageForm::Part>("part");
        QTest::addColumn<int>("position");
        QTest::addColumn<QString>("words");
        QTest::newRow("empty") << "text"
                               << "" << MessageForm::Nothing << -1 << "";
        QTest::newRow("json") << "json"
                              << "{\"a\": {{n}}}" << MessageForm::Nothing << -1 << "";
        QTest::newRow("broken json") << "json"
                                     << "{\n \"a\": }" << MessageForm::Payload << 8 << "Line 2";
        QTest::newRow("a variable that gives no value")
            << "json"
            << "[{{pick a|b}}, x]" << MessageForm::Payload << 1 << "Line 1";
        QTest::newRow("broken behind a variable")
            << "json"
            << "[\"{{uuid}}\", x]" << MessageForm::Payload << 13 << "Line 1";
        QTest::newRow("unknown variable") << "text"
                                          << "a\n{{who}}" << MessageForm::Payload << 2 << "Line 2, column 1";
        QTest::newRow("long sender") << "sender" << QString(257, QLatin1Char('x')) << MessageForm::Names << -1
                                     << "256 bytes";
        QTest::newRow("variable in the recipient") << "recipient"
                                                   << "{{x}}" << MessageForm::Names << -1 << "The recipient";
        QTest::newRow("no time") << "ts"
                                 << "soon" << MessageForm::Options << -1 << "timestamp";
        QTest::newRow("ttl 0") << "ttl"
                               << "0" << MessageForm::Options << -1 << "time to live";
        QTest::newRow("priority") << "priority"
                                  << "10" << MessageForm::Options << -1 << "-9 to 9";
        QTest::newRow("delay") << "delay"
                               << "-1" << MessageForm::Options << -1 << "delay";
        QTest::newRow("type") << "contentType"
                              << "csv" << MessageForm::Options << -1 << "text/csv";
        QTest::newRow("headers") << "headers"
                                 << "trace" << MessageForm::Names << -1 << "each header";
        QTest::newRow("too large") << "text" << QString(1 << 20, QLatin1Char('x')) << MessageForm::Payload
                                   << -1 << "a typed one may have";
    }
    void aFormSaysWhatIsWrong()
    {
        QFETCH(QString, field);
        QFETCH(QString, value);
        QFETCH(MessageForm::Part, part);
        QFETCH(int, position);
        QFETCH(QString, words);
        MessageForm form;
        form.setRecipient(QStringLiteral("bob"));
        const bool json = field == QLatin1String("json");
        form.setJson(json);
        QVERIFY(form.setProperty(json ? "text" : qPrintable(field), value));
        form.checkNow();
        QCOMPARE(form.problemIn(), part);
        QVERIFY2(form.problem().contains(words), qPrintable(form.problem()));
        QVERIFY2(std::abs(form.problemPosition() - position) <= 1,
                 qPrintable(QString::number(form.problemPosition())));
        QCOMPARE(form.take().ok(), part == MessageForm::Nothing);
    }

    void aFormGivesOneMessageAfterAnother()
    {
        MessageForm form;
        form.setRecipient(QStringLiteral("bob"));
        form.setSender(QStringLiteral("s-{{n}}"));
        form.setText(QStringLiteral("{{n}} of {{total}}"));
        QCOMPARE(form.setVariable(QStringLiteral("total"), QStringLiteral("nine")), QString());
        QVERIFY(!form.setVariable(QStringLiteral("uuid"), QStringLiteral("x")).isEmpty());
        QVERIFY(!form.setVariable(QStringLiteral("a b"), QStringLiteral("x")).isEmpty());
        const auto first = form.take();
        const auto second = form.take();
        QCOMPARE(first->payload, QByteArray("\"1 of nine\""));
        QCOMPARE(second->payload, QByteArray("\"2 of nine\""));
        QCOMPARE(second->sender, QStringLiteral("s-2"));
        QVERIFY(first->msgId.isEmpty()); // the publisher draws one
    }

    /// What the preview shows is what is sent next.
    void thePreviewIsTheNextMessage()
    {
        MessageForm form;
        form.setRecipient(QStringLiteral("bob"));
        form.setText(QStringLiteral("{{uuid}} {{random 1 1000000}}"));
        form.setNode(QUrl(QStringLiteral("http://127.0.0.1:8000")));
        form.checkNow();
        QVERIFY(form.hasVariables());
        const QString preview = form.preview();
        QVERIFY(form.curl().contains(preview));
        QCOMPARE(QString::fromUtf8(form.take()->payload), preview);
    }

    void whatWasSentIsSentAgainExactly_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<bool>("json");
        const auto row = [](const char* name, const QByteArray& payload, bool json) {
            QTest::newRow(name) << payload << json;
        };
        row("braces in a text", "\"{{n}} and \\\"quotes\\\" \\\\{{\"", false);
        row("braces in JSON", "{\"a\": 1.0, \"b\": \"\\\\{{x}}\"}", true);
        row("large numbers", "[12345678901234567890123,1e999]", true);
        row("escaped letters", "\"M\\u00fcller\"", true);
        row("line ends of Windows", "\"a\\r\\nb\"", true);
        row("a table", client::payloadOf({"a;b\n1;2\n", "text/csv"}), false);
        row("JSON with a type", "{\"content_type\":\"application/ld+json\",\"json\":{\"a\": 1.0}}", false);
        row("a picture of 1 MiB", client::payloadOf({QByteArray(1 << 20, '\xff'), "image/png"}), true);
    }
    void whatWasSentIsSentAgainExactly()
    {
        QFETCH(QByteArray, payload);
        QFETCH(bool, json);
        client::Draft draft;
        draft.recipient = QStringLiteral("bob");
        draft.payload = payload;
        MessageForm form;
        form.show(draft);
        QCOMPARE(form.json(), json);
        const auto again = form.take();
        QVERIFY2(again.ok(), qPrintable(form.problem()));
        QVERIFY(again->payload == payload);
    }

    void everyFieldIsKept_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("text");
        QTest::newRow("plain") << "trace"
                               << "a: b";
        QTest::newRow("braces") << "subject"
                                << "{{n}}";
        QTest::newRow("a colon in the name") << ":path"
                                             << "/";
        QTest::newRow("blanks and lines") << "note"
                                          << " a\nb: c";
    }
    /// Each field survives the form, a template and the history file.
    void everyFieldIsKept()
    {
        QFETCH(QString, name);
        QFETCH(QString, text);
        client::Draft draft;
        draft.recipient = QStringLiteral("bob");
        draft.payload = "1";
        draft.key = text;
        draft.group = QStringLiteral("shop");
        draft.idSpace = QStringLiteral("team");
        draft.priority = -3;
        draft.ttl = 90.5;
        draft.at = 1800000000.25;
        draft.headers = {{name, text}, {QStringLiteral("via"), {}}, {name, text}};
        const QByteArray body = sendBody(draft);
        for (const char* member : {"key", "group", "id_space", "priority", "ttl", "at", "headers"})
            QVERIFY2(body.contains('"' + QByteArray(member) + "\":"), member);

        MessageForm form;
        form.show(draft);
        QCOMPARE(sendBody(*form.take()), body);
        MessageForm fromTemplate;
        fromTemplate.fromMap(form.toMap());
        QCOMPARE(sendBody(*fromTemplate.take()), body);
        draft.msgId = QStringLiteral("id");
        const auto history = SendHistory::read(SendHistory::write({{0, draft, {}}}));
        QCOMPARE(sendBody(history->front().draft), sendBody(draft));
    }

    void filesOfEarlierVersionsAreRead()
    {
        const auto history = SendHistory::read(
            R"({"version":1,"sends":[{"msg_id":"a","sender":"","recipient":"bob","payload":"1.0","ttl":60}]})");
        QCOMPARE(sendBody(history->front().draft),
                 QByteArray(R"({"msg_id":"a","recipient":"bob","ttl":60,"payload":1.0})"));
        MessageForm form;
        form.setProperty("key", QStringLiteral("of the message before"));
        form.fromMap({{QStringLiteral("text"), QStringLiteral("{{n}}")}, {QStringLiteral("json"), true}});
        QVERIFY(!form.take().ok()); // a template without a recipient is no broadcast
        QVERIFY(form.problem().contains(QLatin1String("recipient")));
        form.setRecipient(QStringLiteral("bob"));
        QCOMPARE(sendBody(*form.take()), QByteArray(R"({"recipient":"bob","payload":1})"));
    }

    /// No program can be started with an argument of that size.
    void theCurlLineOfALargeMessageRuns()
    {
        client::Draft draft;
        draft.payload =
            client::jsonString(QStringLiteral("it's %s \\n") + QString(200'000, QLatin1Char('x')));
        QProcess shell;
        shell.start(QStringLiteral("sh"), QStringList());
        shell.write("curl() { env true \"$@\" && cat; }\n" +
                    curlSend(QUrl(QStringLiteral("http://127.0.0.1:8000")), draft).toUtf8() + '\n');
        shell.closeWriteChannel();
        QVERIFY(shell.waitForFinished());
        QVERIFY(shell.readAllStandardOutput() == sendBody(draft));
    }
};

DSMSG_SUITE(TestPublishText)
#include "tst_publish_text.moc"

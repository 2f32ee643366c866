// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the publish form makes of what was typed: where it is wrong, one message after another, and what is
// sent again.
#include <QTest>

#include "app/monitor/publish/MessageForm.h"
#include "app/monitor/publish/SendWorker.h"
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
        QTest::newRow("too large") << "text" << QString(1 << 20, QLatin1Char('x')) << MessageForm::Payload
                                   << -1 << "nodes take";
    }
    void aFormSaysWhatIsWrong()
    {
        QFETCH(QString, field);
        QFETCH(QString, value);
        QFETCH(MessageForm::Part, part);
        QFETCH(int, position);
        QFETCH(QString, words);
        MessageForm form;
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
        form.restartCount();
        QCOMPARE(form.take()->payload, QByteArray("\"1 of nine\""));
    }

    /// What the preview shows is what is sent next.
    void thePreviewIsTheNextMessage()
    {
        MessageForm form;
        form.setText(QStringLiteral("{{uuid}} {{random 1 1000000}}"));
        form.setNode(QUrl(QStringLiteral("http://127.0.0.1:8000")));
        form.checkNow();
        QVERIFY(form.hasVariables());
        const QString preview = form.preview();
        QVERIFY(form.curl().contains(preview));
        QCOMPARE(QString::fromUtf8(form.take()->payload), preview);
    }

    /// A message from the history is shown as it was, whatever braces are in it.
    void whatWasSentIsSentAgainExactly()
    {
        for (const QByteArray payload :
             {"\"{{n}} and \\\"quotes\\\"\"", "{\"a\": 1.0, \"b\": \"{{x}}\"}", "17"}) {
            client::Draft draft;
            draft.payload = payload;
            draft.ttl = 5;
            MessageForm form;
            form.show(draft);
            const auto again = form.take();
            QVERIFY2(again.ok(), qPrintable(form.problem()));
            QCOMPARE(again->payload, payload);
            QCOMPARE(again->ttl, draft.ttl);
        }
    }
};

DSMSG_SUITE(TestPublishText)
#include "tst_publish_text.moc"

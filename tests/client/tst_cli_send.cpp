// SPDX-License-Identifier: GPL-3.0-or-later
//
// How `dsmsg send` treats its input: it sends it unchanged, or refuses it with a reason.
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

#include "RunCli.h"
#include "Taker.h"
#include "Terminal.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg::test;
using namespace std::string_literals;

namespace {

/// The request that measures the clock may arrive before or after it.
FakeRequest lastSent(const FakeNode& node)
{
    const auto sent = std::find_if(node.requests.crbegin(), node.requests.crend(),
                                   [](const FakeRequest& request) { return request.method == "POST"; });
    return sent != node.requests.crend() ? *sent : FakeRequest{{}, {}, R"({"payload":"nothing was sent"})"};
}

QString payloadOf(const FakeNode& node)
{
    return QJsonDocument::fromJson(lastSent(node).body).object().value(QLatin1String("payload")).toString();
}

bool sentNothing(const FakeNode& node)
{
    return std::ranges::none_of(node.requests,
                                [](const FakeRequest& request) { return request.method == "POST"; });
}

QByteArray inUtf16(const char* text)
{
    QStringEncoder encoder(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom);
    return encoder(QString::fromUtf8(text));
}

} // namespace

class TestCliSend : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsAPipeToItsEnd()
    {
        FakeNode node(always(acknowledge(1)));
        Running sending(words("send --to all"), node.url().toString());
        const QByteArray large(3'000'000, 'x'); // many times what a pipe holds
        sending.write("one\ntwo\n" + large);
        sending.writeEnd();
        QCOMPARE(sending.wait(), 0);
        QCOMPARE(payloadOf(node).size(), 8 + large.size());
        QVERIFY(payloadOf(node).startsWith(QLatin1String("one\ntwo\nxxx")));
    }

    void textsAreSentAsTheyWereWritten_data()
    {
        QTest::addColumn<std::string>("saved");
        QTest::addColumn<QString>("payload");
        const QString street = QStringLiteral("Stra\u00dfe\nK\u00f6ln");
        QTest::newRow("UTF-8") << "Stra\xc3\x9f"
                                  "e\nK\xc3\xb6ln\n"s
                               << street;
        QTest::newRow("with a byte-order mark") << "\xef\xbb\xbfStra\xc3\x9f"
                                                   "e\nK\xc3\xb6ln"s
                                                << street;
        QTest::newRow("UTF-16") << "\xff\xfeh\0i\0\n\0"s << QStringLiteral("hi");
        QTest::newRow("lines as Windows ends them") << "a\r\nb\r\n"s << QStringLiteral("a\r\nb");
        QTest::newRow("an empty line") << "\n"s << QString();
    }

    void textsAreSentAsTheyWereWritten()
    {
        QFETCH(std::string, saved);
        QFETCH(QString, payload);
        FakeNode node(always(acknowledge(1)));
        const QString url = node.url().toString();
        const QByteArray bytes = QByteArray::fromStdString(saved);
        QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("text")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush());
        QCOMPARE(run(words("send --to all"), bytes, url).code, 0);
        QCOMPARE(payloadOf(node), payload);
        node.requests.clear();
        QCOMPARE(run({QStringLiteral("send"), QStringLiteral("--to=all"), QStringLiteral("--file"),
                      file.fileName()},
                     {}, url)
                     .code,
                 0);
        QCOMPARE(payloadOf(node), payload);
    }

    void whatIsNoTextIsRefused()
    {
        FakeNode node(always(acknowledge(1)));
        const QString url = node.url().toString();
        const QByteArray latin = "one\nGr\xfc\xdf"
                                 "e\n";
        const Ran piped = run(words("send --to all"), latin, url);
        QCOMPARE(piped.code, 2);
        QVERIFY2(piped.err.contains(QLatin1String("line 2 is not UTF-8")), qPrintable(piped.err));
        QVERIFY2(piped.err.contains(QLatin1String("iconv")) && piped.err.contains(QLatin1String("--type")),
                 qPrintable(piped.err));
        QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("text")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(latin) == latin.size() && file.flush());
        const Ran saved = run(
            {QStringLiteral("send"), QStringLiteral("--to=all"), QStringLiteral("--file"), file.fileName()},
            {}, url);
        QCOMPARE(saved.code, 1);
        QVERIFY2(saved.err.contains(QLatin1String("line 2 is not UTF-8")), qPrintable(saved.err));
        // A file that is clearly binary is sent as bytes.
        QFile picture(folder.filePath(QStringLiteral("dot.png")));
        const QByteArray dot = QByteArray::fromBase64("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptV");
        QVERIFY(picture.open(QIODevice::WriteOnly) && picture.write(dot) == dot.size() && picture.flush());
        node.requests.clear();
        QCOMPARE(run({QStringLiteral("send"), QStringLiteral("--to=all"), QStringLiteral("--file"),
                      picture.fileName()},
                     {}, url)
                     .code,
                 0);
        QVERIFY(lastSent(node).target.startsWith("/in/all?"));
        QCOMPARE(lastSent(node).body, dot);
        // The file begins like UTF-16 without a byte-order mark.
        QFile record(folder.filePath(QStringLiteral("record.bin")));
        const QByteArray protobuf = QByteArray::fromHex("08001000");
        QVERIFY(record.open(QIODevice::WriteOnly) && record.write(protobuf) == 4 && record.flush());
        QCOMPARE(run({QStringLiteral("send"), QStringLiteral("--to=all"), QStringLiteral("--file"),
                      record.fileName()},
                     {}, url)
                     .code,
                 0);
        QCOMPARE(lastSent(node).body, protobuf);
        node.requests.clear();
        // QProcess cannot pass an argument that is not valid text.
        QProcess shell;
        shell.start(QStringLiteral("sh"),
                    {QStringLiteral("-c"),
                     QStringLiteral("\"$0\" send --node \"$1\" \"$(printf 'Gr\\374n')\""),
                     programPath("dsmsg"), url});
        QTRY_COMPARE(shell.state(), QProcess::NotRunning);
        QCOMPARE(shell.exitCode(), 2);
        const QByteArray said = shell.readAllStandardError();
        QVERIFY2(said.startsWith("dsmsg: argument 4 is not UTF-8"), said);
        QVERIFY(sentNothing(node));
    }

    void nothingIsSentByMistake()
    {
        FakeNode node(always(acknowledge(1)));
        const QString url = node.url().toString();
        const Ran empty = run(words("send --to all"), {}, url);
        QCOMPARE(empty.code, 2);
        QVERIFY2(empty.err.contains(QLatin1String("stdin is empty")), qPrintable(empty.err));
        const Ran toNobody = run(
            {QStringLiteral("send"), QStringLiteral("--to"), QString(), QStringLiteral("secret")}, {}, url);
        QCOMPARE(toNobody.code, 2);
        QVERIFY2(toNobody.err.contains(QLatin1String("--to takes a NAME")), qPrintable(toNobody.err));
        QCOMPARE(run(words("send --to all --value 1 2"), {}, url).code, 2);
        QVERIFY(sentNothing(node));
        QCOMPARE(run({QStringLiteral("send"), QStringLiteral("--to=all"), QString()}, {}, url).code, 0);
        QCOMPARE(payloadOf(node), QString());
    }

    // A user who types `send bob Hello` means to send to bob.
    void aPersonIsToldTheLineToType()
    {
        FakeNode node(always(acknowledge(1)));
        Terminal terminal(words("send bob Hello --node") + QStringList{node.url().toString()});
        QCOMPARE(terminal.awaitEnd(), 2);
        QVERIFY2(terminal.seen.contains("Type: dsmsg send --to bob "), terminal.seen);
        QVERIFY(sentNothing(node));
    }

    void theReceiptNamesTheRecipient()
    {
        FakeNode node(always(acknowledge(1)));
        const QString url = node.url().toString();
        QVERIFY(run(words("send --to bob x"), {}, url).out.startsWith(QLatin1String("seq 1, to bob, ")));
        QVERIFY(run(words("send --to all x"), {}, url).out.startsWith(QLatin1String("seq 1, to all, ")));
    }

    void linesAreReadAsPeopleSaveThem_data()
    {
        QTest::addColumn<QByteArray>("input");
        QTest::newRow("a byte-order mark")
            << QByteArray("\xef\xbb\xbf{\"payload\":\"1st\"}\n{\"payload\":\"2nd\"}\n");
        QTest::newRow("as Windows ends lines")
            << QByteArray("{\"payload\":\"1st\"}\r\n{\"payload\":\"2nd\"}\r\n");
        QTest::newRow("blanks around")
            << QByteArray(" {\"payload\": \"1st\" } \t\n\t{\"payload\":\"2nd\"}  ");
        QTest::newRow("a name with an escape")
            << QByteArray("{\"p\\u0061yload\":\"1st\"}\n{\"payload\":\"2\\u006ed\"}\n");
        QTest::newRow("UTF-16") << inUtf16("{\"payload\":\"1st\"}\r\n{\"payload\":\"2nd\"}\r\n");
    }

    void linesAreReadAsPeopleSaveThem()
    {
        QFETCH(QByteArray, input);
        Taker taker;
        const Ran ran = run(words("send --to all --ndjson"), input, taker.node.url().toString());
        QVERIFY2(ran.code == 0, qPrintable(ran.err));
        QCOMPARE(taker.payloads(), words("1st 2nd"));
    }

    void whatIsMeantIsTaken()
    {
        Taker taker;
        const Ran ran = run(words("send --to all --ndjson"),
                            json("{'payload':1,'recipient':7,'sender':12345678901234567890,'msg_id':1.50,"
                                 "'ts':'1797566808.5','ttl':'60'}\n"),
                            taker.node.url().toString());
        QVERIFY2(ran.code == 0, qPrintable(ran.err));
        const QJsonObject message = taker.taken.value(0);
        QCOMPARE(message.value(QLatin1String("recipient")).toString(), QStringLiteral("7"));
        QCOMPARE(message.value(QLatin1String("sender")).toString(), QStringLiteral("12345678901234567890"));
        QCOMPARE(message.value(QLatin1String("msg_id")).toString(), QStringLiteral("1.50"));
        QCOMPARE(message.value(QLatin1String("ts")).toDouble(), 1797566808.5);
        QCOMPARE(message.value(QLatin1String("ttl")).toDouble(), 60.0);
    }

    void queuesGetKeysAndTimes()
    {
        Taker taker;
        const QString node = taker.node.url().toString();
        QCOMPARE(run(words("send --to q --key k --delay 10m x"), {}, node).code, 0);
        QCOMPARE(run(words("send --to q --at 4102444800 x"), {}, node).code, 0);
        QCOMPARE(run(words("send --to all --ndjson"),
                     json("{'payload':1,'key':'k','delay':'2'}\n{'payload':2,'at':5}\n"), node)
                     .code,
                 0);
        const auto member = [&taker](int message, const char* name) {
            return taker.taken.value(message).value(QLatin1String(name));
        };
        QCOMPARE(taker.taken.size(), 4);
        QCOMPARE(member(0, "key").toString(), QStringLiteral("k"));
        QCOMPARE(member(0, "delay").toDouble(), 600.0);
        QCOMPARE(member(1, "at").toDouble(), 4102444800.0);
        QVERIFY(member(1, "key").isUndefined() && member(1, "delay").isUndefined());
        QCOMPARE(member(2, "key").toString(), QStringLiteral("k"));
        QCOMPARE(member(2, "delay").toDouble(), 2.0);
        QCOMPARE(member(3, "at").toDouble(), 5.0);
    }

    /// POST /in takes no key, so the bytes are sent in their JSON form.
    void aFileWithAKeyStaysWhatItIs()
    {
        Taker taker;
        const Ran ran = run(words("send --to q --key k --type image/png --file -"), "\xff\x01",
                            taker.node.url().toString());
        QVERIFY2(ran.code == 0, qPrintable(ran.err));
        const QJsonObject payload = taker.taken.value(0).value(QLatin1String("payload")).toObject();
        QCOMPARE(payload.value(QLatin1String("content_type")).toString(), QStringLiteral("image/png"));
        QCOMPARE(payload.value(QLatin1String("base64")).toString(), QStringLiteral("/wE="));
    }

    void whatIsNotCertainIsRefusedWithItsLine_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QString>("why");
        const auto row = [](const char* name, const QByteArray& line, const char* why) {
            QTest::newRow(name) << line << QString::fromLatin1(why);
        };
        row("milliseconds", json("{'payload':1,'ts':1797566808500}"),
            "line 2: not sent: ts is in the year 58932: send seconds, not milliseconds");
        row("nanoseconds", json("{'payload':1,'ts':1797566808500000000}"), "send seconds, not nanoseconds");
        row("a code page", json("{'payload':'Gr\xfc\xdf'}"), "line 2: not sent: not UTF-8: ");
        row("to nobody", json("{'payload':1,'recipient':''}"), "line 2: not sent: recipient is empty");
        row("twice a time", json("{'payload':1,'delay':1,'at':5}"), "line 2: not sent: give delay or at");
        row("a slip", json("{'payload':1,'recepient':'bob'}"),
            "line 2: not sent: unknown member 'recepient'");
    }

    void whatIsNotCertainIsRefusedWithItsLine()
    {
        QFETCH(QByteArray, line);
        QFETCH(QString, why);
        Taker taker;
        const Ran ran =
            run(words("send --to all --ndjson"), json("{'payload':1}\n") + line + json("\n{'payload':3}\n"),
                taker.node.url().toString());
        QCOMPARE(ran.code, 1);
        QVERIFY2(ran.err.contains(why), qPrintable(ran.err));
        QCOMPARE(ran.err.count(QLatin1Char('\n')), 1);
        QCOMPARE(taker.payloads(), words("1 3"));
    }

    void aDocumentOfJsonIsOneMistake()
    {
        Taker taker;
        for (const char* document :
             {"[\n {\"payload\":1},\n {\"payload\":2}\n]\n", "{\n \"payload\":1\n}\n"}) {
            const Ran ran = run(words("send --to all --ndjson"), document, taker.node.url().toString());
            QCOMPARE(ran.code, 1);
            QCOMPARE(ran.err.count(QLatin1Char('\n')), 1);
            QVERIFY2(ran.err.contains(QLatin1String("line 1: ")) && ran.err.contains(QLatin1String("jq -c")),
                     qPrintable(ran.err));
        }
        QVERIFY(taker.taken.isEmpty());
    }

    void manyLinesAreFewRequestsAndKeepTheirOrder()
    {
        constexpr int lines = 5000;
        Taker taker;
        QByteArray input;
        QStringList wanted;
        for (int i = 0; i < lines; ++i) {
            input += "{\"payload\":" + QByteArray::number(i) + "}\n";
            wanted.append(QString::number(i));
        }
        const Ran ran = run(words("send --to all --ndjson"), input, taker.node.url().toString());
        QVERIFY2(ran.code == 0 && ran.out.startsWith(QLatin1String("5 000 acknowledged")),
                 qPrintable(ran.err));
        QCOMPARE(taker.payloads(), wanted);
        QVERIFY(taker.node.requests.size() < lines / 50);
    }
};

DSMSG_SUITE(TestCliSend)
#include "tst_cli_send.moc"

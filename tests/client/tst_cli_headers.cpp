// SPDX-License-Identifier: GPL-3.0-or-later
//
// The option --header, and how `dsmsg` shows headers.
#include <QTest>

#include "RunCli.h"
#include "Taker.h"
#include "tests/support/Suite.h"

using namespace dsmsg::test;
using namespace Qt::StringLiterals;

class TestCliHeaders : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asPeopleTypeThem_data()
    {
        QTest::addColumn<QStringList>("options");
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("colon") << words("--header a:b=c:d") << json("[['a','b=c:d']]");
        QTest::newRow("blanks") << QStringList{u"-H"_s, u"Reply-To : a b"_s} << json("[['Reply-To','a b']]");
        QTest::newRow("equals") << QStringList{u"--header=url= http://x"_s} << json("[['url',' http://x']]");
        QTest::newRow("empty") << words("-H a: -H b=") << json("[['a',''],['b','']]");
        QTest::newRow("order") << words("-H z:1 --header a:2 -Hz:3")
                               << json("[['z','1'],['a','2'],['z','3']]");
        QTest::newRow("any text") << QStringList{u"-H"_s, u"größe:€\r\n{{n}}"_s}
                                  << json("[['größe','€\\r\\n{{n}}']]");
        QTest::newRow("object") << QStringList{u"-H"_s, u"{\"a:b\":[\"1\",\"2\"]}"_s, u"-H"_s, u"{}"_s}
                                << json("[['a:b','1'],['a:b','2']]");
    }
    void asPeopleTypeThem()
    {
        QFETCH(QStringList, options);
        QFETCH(QByteArray, sent);
        QCOMPARE(headersSent(words("send --to all hi") + options), QByteArrayList{sent});
    }

    void wrongOnesSendNothing()
    {
        const QStringList most = QStringList(256, QStringLiteral("-Ha:1"));
        QCOMPARE(headersSent(words("send --to all hi") + most).value(0).count("\"a\""), 256);
        const std::pair<QStringList, const char*> cases[] = {{words("-H trace"), "not 'trace'"},
                                                             {words("-H {a:1}"), "JSON object"},
                                                             {words("-H :x"), "has 0 bytes"},
                                                             {most + words("-H b:2"), "257 headers"}};
        for (const auto& [options, complaint] : cases)
            for (const char* command : {"send --to a hi", "request --to a hi"}) {
                Taker taker;
                const Ran ran = run(words(command) + options, {}, taker.node.url().toString());
                QVERIFY2(ran.code == 2 && ran.err.contains(QLatin1String(complaint)), qPrintable(ran.err));
                QVERIFY(taker.node.requests.isEmpty());
            }
    }

    void theHeadersOfALineWin()
    {
        const QByteArray lines = json("{'payload':1,'headers':{'a':'own'}}\n{'payload':2}\n");
        for (const char* source : {"send --to a --ndjson", "send --to a --import -"})
            QCOMPARE(headersSent(words(source) + words("-H a:1 -H b:2 -H b:3"), lines),
                     QByteArrayList({json("[['a','own'],['b','2'],['b','3']]"),
                                     json("[['a','1'],['b','2'],['b','3']]")}));
    }

    void repeatReplacesVariables()
    {
        QCOMPARE(headersSent(words("send --to all hi --repeat 2 -H n:{{n}}")),
                 QByteArrayList({json("[['n','1']]"), json("[['n','2']]")}));
    }

    void theyAreShownAsText()
    {
        const QByteArray message =
            json("{'seq':1,'sender':'s','recipient':'r','corrected_ts':2,'payload':'hi',"
                 "'headers':{'z':['%1',''],'a\\n':'\\u001b[2Jü'}}");
        FakeNode node(always(answer(200, json("{'messages':[") + message + "]}")));
        const Ran text = run(words("messages --limit 1"), {}, node.url().toString());
        QVERIFY2(text.out.endsWith(u"s -> r  hi  [z: %1, z: , a\\n: \\u001b[2Jü]\n"_s),
                 qPrintable(text.out + text.err));
        QCOMPARE(run(words("messages --limit 1 --json"), {}, node.url().toString()).out.toUtf8(),
                 message + '\n');
    }

    /// For zsh a colon ends the name of a value, and a star lets an option repeat.
    void zshCompletesTheOption()
    {
        const QString script = run(words("completion zsh")).out;
        QVERIFY(script.contains(QLatin1String("'*--header[")));
        QVERIFY(script.contains(QLatin1String("]:NAME\\:TEXT: '")));
    }

private:
    /// The member `headers` of each message that arrived.
    static QByteArrayList headersSent(const QStringList& arguments, const QByteArray& input = {})
    {
        Taker taker;
        const Ran ran = run(arguments, input, taker.node.url().toString());
        if (ran.code != 0)
            return {ran.err.toUtf8()};
        QByteArrayList all;
        for (const QJsonObject& message : std::as_const(taker.taken))
            all.append(QJsonDocument(message[u"headers"].toArray()).toJson(QJsonDocument::Compact));
        return all;
    }
};

DSMSG_SUITE(TestCliHeaders)
#include "tst_cli_headers.moc"

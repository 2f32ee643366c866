// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many messages of one file or one text: what `dsmsg send --import` takes, what it asks before, and --repeat.
#include <QFile>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

#include "RunCli.h"
#include "Taker.h"
#include "Terminal.h"
#include "tests/support/Suite.h"

using namespace dsmsg::test;

class TestCliImport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Each is "1st" to anna and "2nd" to bob.
    void filesAsPeopleSaveThem_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QByteArray>("contents");
        QTest::newRow("table") << "x.csv" << QByteArray("recipient,payload\nanna,1st\nbob,2nd\n");
        QTest::newRow("semicolons") << "x.csv"
                                    << QByteArray(
                                           "\xef\xbb\xbfRecipient;Payload\r\nanna;1st\r\nbob;\"2nd\"\r\n");
        QTest::newRow("tabs") << "x.txt" << QByteArray("recipient\tpayload\nanna\t1st\nbob\t2nd\n");
        QTest::newRow("JSON list")
            << "x.json"
            << json("[{'recipient':'anna','payload':'1st'},\n {'recipient':'bob','payload':'2nd'}]");
        QTest::newRow("list in one line")
            << "x.json" << json("[{'recipient':'anna','payload':'1st'},{'recipient':'bob','payload':'2nd'}]");
        QTest::newRow("lines of JSON")
            << "x.ndjson"
            << json("{'recipient':'anna','payload':'1st'}\n{'recipient':'bob','payload':'2nd'}");
        QTest::newRow("export of the monitor")
            << "x.csv"
            << QByteArray("\xef\xbb\xbfseq,delivery_seq,msg_id,sender,recipient,corrected_ts,payload\r\n"
                          "7,,a,s,anna,1797566882.5,\"\"\"1st\"\"\"\r\n8,,b,s,bob,,\"\"\"2nd\"\"\"\r\n");
    }
    void filesAsPeopleSaveThem()
    {
        QFETCH(QString, name);
        QFETCH(QByteArray, contents);
        Taker taker;
        const Ran ran = import(taker, saved(name, contents));
        QVERIFY2(ran.code == 0 && ran.out.startsWith(QLatin1String("2 acknowledged")), qPrintable(ran.err));
        QCOMPARE(taker.payloads(), words("1st 2nd"));
        QCOMPARE(members(taker, "recipient"), words("anna bob"));
        QVERIFY(ids(taker).first() != ids(taker).last());
    }

    void stdinIsAFileToo()
    {
        Taker taker;
        const Ran ran =
            run(words("send --import -"), "recipient,payload\nanna,1st\n", taker.node.url().toString());
        QVERIFY2(ran.code == 0, qPrintable(ran.err));
        QCOMPARE(taker.payloads(), words("1st"));
    }

    /// The cluster stores each id once; but a table that is sent to two people is two sets of messages.
    void theSameFileHasTheSameIds()
    {
        const QString path = saved(QStringLiteral("x.csv"), "payload\n1st\n2nd\n");
        QList<QStringList> sent;
        for (const QStringList& options : {words("--to all"), words("--to all"), words("--to anna"),
                                           words("--to bob"), words("--to all --id order")}) {
            Taker taker;
            QCOMPARE(import(taker, path, options).code, 0);
            sent.append(ids(taker));
        }
        QCOMPARE(sent[0], sent[1]);
        QVERIFY(sent[0] != sent[2] && sent[2] != sent[3]);
        QCOMPARE(sent[4], words("order-2 order-3"));
    }

    void optionsHoldForMessagesThatSayNothingElse()
    {
        Taker taker;
        const QString path =
            saved(QStringLiteral("x.json"),
                  json("[{'payload':1,'recipient':'anna','ttl':5,'at':7,'job':{'name':'n'}},{'payload':2}]"));
        QCOMPARE(import(taker, path, words("--to bob --ttl 60 --key k --delay 10 --attempts 2")).code, 0);
        QCOMPARE(taker.taken.value(0).value(QLatin1String("job")).toObject(),
                 QJsonDocument::fromJson(json("{'name':'n','attempts':2}")).object());
        QCOMPARE(members(taker, "recipient"), words("anna bob"));
        QCOMPARE(members(taker, "ttl"), words("5 60"));
        QCOMPARE(members(taker, "key"), words("k k"));
        QCOMPARE(members(taker, "at"), QStringList({QStringLiteral("7"), QString()}));
        QCOMPARE(members(taker, "delay"), QStringList({QString(), QStringLiteral("10")}));
    }

    /// A corrected file gets other ids, so the messages of a partial import would be stored twice.
    void aFileInDoubtIsNotSentInPart_data()
    {
        QTest::addColumn<QByteArray>("table");
        QTest::addColumn<QString>("why");
        QTest::addColumn<QString>("others");
        QTest::newRow("a bad line") << QByteArray("recipient,payload,ttl\nanna,1st,1\nbob,2nd,soon\n")
                                    << "line 3: not a message: 'soon' is not a number"
                                    << "1st";
        QTest::newRow("a total") << QByteArray("recipient,payload,ttl\na,1st,1\nb,2nd,1\nc,3rd,1\nSum,,3\n")
                                 << "Line 5 leaves columns empty"
                                 << "1st 2nd 3rd ";
    }
    void aFileInDoubtIsNotSentInPart()
    {
        QFETCH(QByteArray, table);
        QFETCH(QString, why);
        QFETCH(QString, others);
        const QString path = saved(QStringLiteral("x.csv"), table);
        Taker taker;
        const Ran refused = import(taker, path);
        QCOMPARE(refused.code, 1);
        QVERIFY2(refused.err.contains(why) && refused.err.contains(QLatin1String("--yes")),
                 qPrintable(refused.err));
        const Ran shown = import(taker, path, words("--dry-run"));
        QCOMPARE(shown.code, 1);
        QVERIFY2(shown.err.contains(why), qPrintable(shown.err));
        QCOMPARE(import(taker, path, words("--dry-run --yes")).code, 0);
        QVERIFY(taker.taken.isEmpty());
        QCOMPARE(import(taker, path, words("--yes")).code, 0);
        QCOMPARE(objects(shown.out), taker.taken);
        QCOMPARE(taker.payloads().join(QLatin1Char(' ')), others);
    }

    void aDryRunRefusesWhatTheOptionsSpoil()
    {
        const QString path = saved(QStringLiteral("x.csv"), "delay,payload\n1,1st\n60,2nd\n");
        Taker taker;
        for (const char* options : {"--to q --ttl 30", "--to q --ttl 30 --dry-run"}) {
            const Ran ran = import(taker, path, words(options));
            QCOMPARE(ran.code, 1);
            QVERIFY2(ran.err.contains(QLatin1String("line 3: not a message: ttl ends")), qPrintable(ran.err));
        }
        QVERIFY(taker.taken.isEmpty());
        QCOMPARE(run(words("send --repeat 1 --to q --ttl 1 --delay 2 --dry-run x"), {},
                     taker.node.url().toString())
                     .code,
                 1);
    }

    void aPersonIsAsked()
    {
        const QString path = saved(QStringLiteral("x.csv"), "payload,ttl\n1st,1\n2nd,soon\n");
        for (const char* reply : {"n\n", "y\n"}) {
            Taker taker;
            Terminal terminal(words("send --to all --node") +
                              QStringList{taker.node.url().toString(), QStringLiteral("--import"), path});
            QVERIFY2(terminal.awaitText("send them? [y/N]"), terminal.seen);
            terminal.type(reply);
            const bool agreed = reply[0] == 'y';
            QCOMPARE(terminal.awaitEnd(), agreed ? 0 : 1);
            QCOMPARE(taker.taken.size(), agreed ? 1 : 0);
        }
    }

    void whatCannotBeReadIsOneSentence()
    {
        Taker taker;
        const Ran missing = import(taker, QStringLiteral("/nowhere/x.csv"));
        QCOMPARE(missing.code, 1);
        QVERIFY2(missing.err.contains(QLatin1String("x.csv cannot be read")), qPrintable(missing.err));
        const Ran broken =
            import(taker, saved(QStringLiteral("x.json"), json("[{'payload':1},\n{'payload':2}")));
        QCOMPARE(broken.code, 1);
        QVERIFY2(broken.err.contains(QLatin1String("breaks off in line 2")), qPrintable(broken.err));
        QVERIFY(taker.taken.isEmpty());
    }

    void aDryRunShowsWhatIsSent()
    {
        const QString path = saved(QStringLiteral("x.json"),
                                   json("[{'payload':{\n\t'a': 1,\r\n\t'b': '\u202e'}},{'payload':2}]"));
        Taker taker;
        const Ran shown = import(taker, path, words("--to q --dry-run"));
        QCOMPARE(shown.code, 0);
        QVERIFY(taker.taken.isEmpty());
        QCOMPARE(import(taker, path, words("--to q")).code, 0);
        QCOMPARE(objects(shown.out), taker.taken);
        QVERIFY(shown.out.contains(QLatin1String("\\u202e"))); // control characters do not reach the terminal
    }

    void repeatedTextsHaveVariables()
    {
        Taker taker;
        const QString node = taker.node.url().toString();
        const QStringList text{QStringLiteral("{{n}} of {{pick 3}}")};
        const Ran ran = run(words("send --repeat 3 --id r --to w{{n}} --key k{{n}}") + text, {}, node);
        QVERIFY2(ran.code == 0 && ran.out.startsWith(QLatin1String("3 acknowledged")), qPrintable(ran.err));
        QCOMPARE(taker.payloads().join(QLatin1Char(',')), QStringLiteral("1 of 3,2 of 3,3 of 3"));
        QCOMPARE(ids(taker), words("r-1 r-2 r-3"));
        QCOMPARE(members(taker, "recipient"), words("w1 w2 w3"));
        QCOMPARE(members(taker, "key"), words("k1 k2 k3"));
        taker.taken.clear();
        QCOMPARE(run(words("send --to all --repeat 2 --value {\"a\":{{n}}}"), {}, node).code, 0);
        QCOMPARE(taker.taken.value(1).value(QLatin1String("payload")),
                 QJsonValue(QJsonObject{{QStringLiteral("a"), 2}}));
        taker.taken.clear();
        // Without --repeat the text is no template: braces are sent as they are.
        QCOMPARE(run(words("send --to all") + text, {}, node).code, 0);
        QCOMPARE(taker.payloads(), text);
    }

    void aWrongTemplateIsNotSent_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("why");
        QTest::newRow("variable") << "--to q {{who}}"
                                  << "no variable 'who'";
        QTest::newRow("recipient") << "--to {{who}} x"
                                   << "The recipient: ";
        QTest::newRow("JSON") << "--to q --value {\"a\":{{n}}"
                              << "Line 1, column";
        QTest::newRow("lines") << "--to q --ndjson"
                               << "--repeat";
    }
    void aWrongTemplateIsNotSent()
    {
        QFETCH(QString, arguments);
        QFETCH(QString, why);
        Taker taker;
        const Ran ran =
            run(words("send --repeat 3") + words(qPrintable(arguments)), {}, taker.node.url().toString());
        QCOMPARE(ran.code, 2);
        QVERIFY2(ran.err.contains(why), qPrintable(ran.err));
        QCOMPARE(ran.err.count(QLatin1Char('\n')), 1);
        QVERIFY(taker.taken.isEmpty());
    }

private:
    QString saved(const QString& name, const QByteArray& contents)
    {
        QFile file(folder_.filePath(name));
        [&] { QVERIFY(file.open(QIODevice::WriteOnly) && file.write(contents) == contents.size()); }();
        return file.fileName();
    }
    static Ran import(const Taker& taker, const QString& path, const QStringList& options = {})
    {
        return run(words("send --import") + QStringList{path} + options, {}, taker.node.url().toString());
    }
    static QStringList members(const Taker& taker, const char* name)
    {
        QStringList all;
        for (const QJsonObject& message : taker.taken)
            all.append(message.value(QLatin1String(name)).toVariant().toString());
        return all;
    }
    static QStringList ids(const Taker& taker) { return members(taker, "msg_id"); }

    QTemporaryDir folder_;
};

DSMSG_SUITE(TestCliImport)
#include "tst_cli_import.moc"

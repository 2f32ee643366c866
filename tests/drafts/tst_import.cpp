// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is in a file that is imported, and what is said of one that cannot be.
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

#include "app/drafts/CommonPart.h"
#include "app/drafts/ExportText.h"
#include "app/drafts/ImportReader.h"
#include "core/client/Answers.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::drafts;

namespace {

ImportedFile import(const QString& name, const QByteArray& contents, const ImportLimits& limits = {})
{
    QTemporaryDir folder;
    const QString path = folder.filePath(name);
    QFile file(path);
    [&] { QVERIFY(file.open(QIODevice::WriteOnly)); }();
    file.write(contents);
    file.close();
    const std::atomic<bool> cancelled = false;
    return readImport(
        path, limits, [](double) {}, cancelled);
}

QByteArray utf16(const QString& text)
{
    QStringEncoder encoder(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom);
    return encoder(text);
}

/// What is wrong with the file or its first bad line.
QString complaint(const ImportedFile& file)
{
    return !file.problem.isEmpty() ? file.problem : file.bad.isEmpty() ? QString() : file.bad.first().text;
}

} // namespace

class TestImport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void ndjson()
    {
        const ImportedFile file =
            import(QStringLiteral("x.ndjson"),
                   "{\"payload\":1.0,\"sender\":\"a\"}\n\n{\"payload\":\n"
                   "{\"payload\":\"x\",\"to\":\"b\"}\n{\"payload\":{\"k\":2},\"msg_id\":\"m\"}");
        QCOMPARE(file.problem, QString());
        QCOMPARE(file.format, QStringLiteral("NDJSON"));
        QCOMPARE(file.drafts.size(), std::size_t(2));
        QCOMPARE(file.drafts[0].draft.payload, QByteArray("1.0"));
        QCOMPARE(file.drafts[1].line, 5);
        QCOMPARE(file.drafts[1].draft.msgId, QStringLiteral("m"));
        QCOMPARE(file.badCount, 2);
        QCOMPARE(file.bad[0].line, 3);
        QCOMPARE(file.bad[1].line, 4);
        QVERIFY(file.bad[1].text.contains(QStringLiteral("'to'")));
    }

    void plainRecordsArePayloads()
    {
        const ImportedFile file =
            import(QStringLiteral("x.json"), R"([{"name":"Anna"}, {"name":"Bo","key":1}])");
        QCOMPARE(complaint(file), QString());
        QCOMPARE(file.drafts.at(1).draft.payload, QByteArray(R"({"name":"Bo","key":1})"));
        QVERIFY(!complaint(import(QStringLiteral("x.json"), R"([{"recipient":"a"}])")).isEmpty());
    }

    void oddRowsAreDoubted()
    {
        for (const auto& [table, doubt] :
             {std::pair{"anna@example.org,Anna\nbo@example.org,Bo\n", "first line"},
              {"/data/a\n/data/b\n", "first line"},
              {"cat.JPG\ndog.JPG\n", "first line"},
              {"Anna,12.50\nBo,3\n", "first line"},
              {"SKU-1,nut\nSKU-22,bolt\n", "first line"},
              {"name,amount\nAnna,1\nBo,2\nTotal,3\n", "Line 4"},
              {"name,amount\nAnna,1\nBo,2\nCy,4\nall,7\n", "Line 5"},
              {"name,amount\nAnna,1\nBo,2\nCy,3\n", ""},
              {"country,2024,2025\nPeru,1,2\nChad,3,4\n", ""}}) {
            const QString doubts = import(QStringLiteral("x.csv"), table).doubts.join(u' ');
            QVERIFY2(*doubt == 0 ? doubts.isEmpty() : doubts.contains(QLatin1String(doubt)), table);
        }
    }

    void jsonList()
    {
        const ImportedFile file =
            import(QStringLiteral("x.json"),
                   "[\n {\"payload\": [1, \"]\"]},\n {\"sender\": \"a\"},\n {\n\"payload\": 2}\n]\n");
        QCOMPARE(file.problem, QString());
        QCOMPARE(file.drafts.size(), std::size_t(2));
        QCOMPARE(file.drafts[0].draft.payload, QByteArray("[1, \"]\"]"));
        QCOMPARE(file.drafts[1].line, 4);
        QCOMPARE(file.bad.first().line, 3);
    }

    /// Each message gets its own id, the same in every import, even if all messages are on one line.
    void idsByTheirPlace()
    {
        const QByteArray list = "[{\"payload\":1},{\"payload\":2},\n{\"payload\":3}]";
        const ImportedFile file = import(QStringLiteral("x.json"), list);
        QStringList ids;
        for (const ImportedDraft& one : file.drafts)
            ids.append(completed(one.draft, file.common, one.number()).msgId);
        const QString common = file.common.msgId;
        QCOMPARE(common, import(QStringLiteral("y.json"), list).common.msgId);
        QCOMPARE(ids, QStringList({common + QLatin1String("-1"), common + QLatin1String("-1.2"),
                                   common + QLatin1String("-2")}));
    }

    /// A list that breaks off is not sent in half.
    void brokenList_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("line");
        QTest::newRow("cut") << QByteArray("[\n{\"payload\":1},\n{\"payload\":2") << "line 3";
        QTest::newRow("no comma") << QByteArray("[{\"payload\":1}\n{\"payload\":2}]") << "line 2";
        QTest::newRow("more behind") << QByteArray("[{\"payload\":1}]\n[]") << "line 2";
        QTest::newRow("no objects") << QByteArray("[1, 2]") << "line 1";
    }
    void brokenList()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, line);
        const ImportedFile file = import(QStringLiteral("x.json"), text);
        QVERIFY(file.drafts.empty());
        QVERIFY2(file.problem.contains(line), qPrintable(file.problem));
    }

    void csv()
    {
        const ImportedFile file = import(
            QStringLiteral("x.csv"), "\xEF\xBB\xBFsender;payload;ttl\r\na;\"x; \"\"y\"\"\nz\";5\r\nb;12;\r\n"
                                     "c;too;many;fields\r\nd;x;soon\r\n\r\ne;\"open");
        QCOMPARE(file.problem, QString());
        QCOMPARE(file.format, QStringLiteral("CSV"));
        QCOMPARE(file.drafts.size(), std::size_t(2));
        QCOMPARE(file.drafts[0].draft.payload, QByteArray("\"x; \\\"y\\\"\\nz\""));
        QCOMPARE(file.drafts[0].draft.ttl, std::optional(5.0));
        QCOMPARE(file.drafts[1].draft.payload, QByteArray("\"12\""));
        QCOMPARE(file.drafts[1].line, 4);
        QCOMPARE(file.badCount, 3);
        QCOMPARE(file.bad[0].line, 5);
        QCOMPARE(file.bad[1].line, 6);
        QCOMPARE(file.bad[2].line, 8);
    }

    void csvColumns_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("payload"); // empty: refused
        QTest::newRow("json") << QByteArray("payload_json\n\"{\"\"a\"\": 1.0}\"")
                              << QByteArray("{\"a\": 1.0}");
        QTest::newRow("any table") << QByteArray("recipient,city,pop\nall,Oslo,7")
                                   << QByteArray("{\"city\":\"Oslo\",\"pop\":\"7\"}");
        QTest::newRow("tabs") << QByteArray("sender\tpayload\na\tb, c") << QByteArray("\"b, c\"");
        QTest::newRow("no payload") << QByteArray("sender,recipient\na,b") << QByteArray();
        QTest::newRow("twice") << QByteArray("payload,payload\na,b") << QByteArray();
        QTest::newRow("bad json") << QByteArray("payload_json\n{a}") << QByteArray();
    }
    void csvColumns()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, payload);
        const ImportedFile file = import(QStringLiteral("x.csv"), text);
        QCOMPARE(file.drafts.empty(), payload.isEmpty());
        if (!file.drafts.empty())
            QCOMPARE(file.drafts[0].draft.payload, payload);
        else
            QVERIFY(!file.problem.isEmpty() || file.badCount == 1);
    }

    /// Each table holds exactly one message: "hi" to bob.
    void tablesAsPeopleSaveThem_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("capitals") << QByteArray(" Recipient ,PAYLOAD\nbob,hi\n");
        QTest::newRow("semicolons") << QByteArray("recipient;payload\r\nbob;hi\r\n");
        QTest::newRow("said separator") << QByteArray("sep=;\r\nrecipient;payload\r\nbob;hi\r\n");
        QTest::newRow("Unicode text") << utf16(QStringLiteral("recipient\tpayload\r\nbob\thi\r\n"));
        QTest::newRow("empty rows") << QByteArray("recipient,payload\r\n,\r\nbob,hi\r\n,\r\n , \r\n");
        QTest::newRow("empty columns") << QByteArray("recipient,payload,,\nbob,hi,,\n,,,\n");
        QTest::newRow("carriage returns") << QByteArray("recipient,payload\rbob,hi\r");
        QTest::newRow("blanks") << QByteArray("recipient, payload\nbob, \"hi\" \n");
    }
    void tablesAsPeopleSaveThem()
    {
        QFETCH(QByteArray, text);
        const ImportedFile file = import(QStringLiteral("x.csv"), text);
        QCOMPARE(complaint(file), QString());
        QCOMPARE(file.drafts.size(), std::size_t(1));
        QCOMPARE(file.drafts[0].draft.recipient, QStringLiteral("bob"));
        QCOMPARE(file.drafts[0].draft.payload, QByteArray("\"hi\""));
        QCOMPARE(file.unaddressed, 0);
        QCOMPARE(file.notes, QStringList());
    }

    void jsonAsPeopleSaveIt()
    {
        const QByteArray list = "[{\"recipient\":\"bob\",\"payload\":1}]";
        for (const QByteArray& saved : {"\xEF\xBB\xBF" + list, utf16(QString::fromUtf8(list)),
                                        QByteArray("{\n \"recipient\": \"bob\",\n \"payload\": 1\n}\n")}) {
            const ImportedFile file = import(QStringLiteral("x.json"), saved);
            QCOMPARE(complaint(file), QString());
            QCOMPARE(file.format, QStringLiteral("JSON"));
            QCOMPARE(file.drafts.size(), std::size_t(1));
            QCOMPARE(file.drafts[0].draft.recipient, QStringLiteral("bob"));
        }
        const ImportedFile lines = import(QStringLiteral("x.ndjson"), "\xEF\xBB\xBF{\"payload\":1}\r\n");
        QCOMPARE(lines.format, QStringLiteral("NDJSON"));
        QCOMPARE(lines.drafts.size(), std::size_t(1));
    }

    /// An ambiguous table is refused, and the error says how to fix it.
    void tablesInDoubt_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("words");
        QTest::newRow("slip") << QByteArray("Recepient,payload\nbob,hi") << "did you mean recipient?";
        QTest::newRow("other word") << QByteArray("to,payload\nbob,hi") << "did you mean recipient?";
        QTest::newRow("other word beside JSON")
            << QByteArray("to,payload_json\nbob,1") << "did you mean recipient?";
        QTest::newRow("title") << QByteArray("Orders\n\nrecipient;payload\nbob;hi")
                               << "Line 3 names the columns";
        QTest::newRow("title over a table")
            << QByteArray("Orders,,\nrecipient,item,amount\nbob,nut,1") << "Line 2 names the columns";
        QTest::newRow("code page") << QByteArray("recipient;payload\r\nJ\xFCrgen;hi")
                                   << "line 2 is not UTF-8";
        QTest::newRow("Excel") << QByteArray("recipient;payload\r\nJ\xFCrgen;hi") << "CSV UTF-8";
        QTest::newRow("workbook") << QByteArray("PK\3\4\0\0", 6) << "CSV UTF-8";
        QTest::newRow("shortened id") << QByteArray("msg_id,payload\n1.23457E+15,hi") << "shortened";
        QTest::newRow("no time") << QByteArray("ts,payload\nsoon,hi") << "2026-12-31 23:59:59";
        QTest::newRow("two payloads") << QByteArray("payload,payload_json\nhi,1") << "both";
    }
    void tablesInDoubt()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, words);
        const ImportedFile file = import(QStringLiteral("x.csv"), text);
        QVERIFY(file.drafts.empty());
        QVERIFY2(complaint(file).contains(words), qPrintable(complaint(file)));
    }

    void theTimeAsSpreadsheetsWriteIt_data()
    {
        QTest::addColumn<QString>("cell");
        QTest::addColumn<double>("seconds"); // 0: refused
        QTest::newRow("seconds") << "1797566882.696392" << 1797566882.696392;
        QTest::newRow("decimal comma") << "1797566882,69639" << 1797566882.69639;
        QTest::newRow("zone") << "2026-12-18T05:08:02+01:00" << 1797566882.0;
        QTest::newRow("this computer's zone")
            << "2026-12-18 05:08:02"
            << double(QDateTime(QDate(2026, 12, 18), QTime(5, 8, 2)).toSecsSinceEpoch());
        QTest::newRow("points") << "18.12.2026 5:08"
                                << double(QDateTime(QDate(2026, 12, 18), QTime(5, 8)).toSecsSinceEpoch());
        QTest::newRow("day or month") << "02/01/2026 5:08" << 0.0;
        QTest::newRow("day number") << "46374,2139" << 0.0;
        QTest::newRow("shortened") << "1,79757E+09" << 0.0;
        QTest::newRow("milliseconds") << "1797566882696" << 0.0;
    }
    void theTimeAsSpreadsheetsWriteIt()
    {
        QFETCH(QString, cell);
        QFETCH(double, seconds);
        const ImportedFile file = import(QStringLiteral("x.csv"), "ts;payload\n" + cell.toUtf8() + ";hi\n");
        QCOMPARE(file.drafts.size(), std::size_t(seconds == 0 ? 0 : 1));
        if (seconds == 0)
            QVERIFY2(complaint(file).contains(cell), qPrintable(complaint(file)));
        else
            QCOMPARE(*file.drafts[0].draft.ts, seconds);
    }

    /// The cluster would take the second message for a duplicate, and report success.
    void anIdIsThereOnce()
    {
        const ImportedFile file =
            import(QStringLiteral("x.csv"), "msg_id,payload\norder-12,nut\norder-12,bolt\n,a\n,b\n");
        QCOMPARE(file.drafts.size(), std::size_t(3));
        QCOMPARE(file.bad.size(), 1);
        QCOMPARE(file.bad[0].line, 3);
        QVERIFY2(file.bad[0].text.contains(QStringLiteral("line 2")), qPrintable(file.bad[0].text));
    }

    void aNumberThatMayBeTwoIsRefused()
    {
        const ImportedFile semicolons = import(QStringLiteral("x.csv"), "ttl;payload\n86.400;a\n1,5;b\n");
        QCOMPARE(semicolons.badCount, 1);
        QCOMPARE(*semicolons.drafts[0].draft.ttl, 1.5);
        // In a file with commas as separators, a point is the decimal point.
        const ImportedFile commas = import(QStringLiteral("x.csv"), "ttl,payload\n5.000,a\n");
        QCOMPARE(*commas.drafts[0].draft.ttl, 5.0);
    }

    /// Rows that go to all because they lack a recipient, and unknown fields, are reported before sending.
    void whatOneShouldKnowBefore()
    {
        const ImportedFile file =
            import(QStringLiteral("x.csv"), "recipient,payload,Colour\nbob,a,1\n,b,2\nall,c,3\n");
        QCOMPARE(file.unaddressed, 1);
        QCOMPARE(file.notes.size(), 1);
        QVERIFY(file.notes[0].contains(QStringLiteral("Colour")));
        const ImportedFile table = import(QStringLiteral("x.csv"), "city,pop\nOslo,7\n");
        QCOMPARE(table.unaddressed, 1);
        QVERIFY(table.notes[0].contains(QStringLiteral("city, pop")));
    }

    /// Rows that belong to a table and are no messages, in any language.
    void totalsAndUnits()
    {
        const auto doubts = [](const QByteArray& table) {
            return import(QStringLiteral("x.csv"), table).doubts.join(QLatin1Char('|'));
        };
        const QByteArray rows = "anna,Hi,60\nbob,Ho,120\ncarla,Ha,30\n";
        const QByteArray header = "recipient,payload,ttl\n";
        QCOMPARE(doubts(header + rows), QString());
        const QString total = doubts(header + rows + "Summe,,210\n");
        QVERIFY2(total.contains(QStringLiteral("Line 5")) && total.contains(QStringLiteral("payload")),
                 qPrintable(total));
        const QString both = doubts("recipient,city,amount\n,,$\nanna,Ulm,1\nbob,Bonn,2\n,,3\n");
        QVERIFY2(both.contains(QStringLiteral("Line 2")) && both.contains(QStringLiteral("Line 5")),
                 qPrintable(both));
        // A column that is filled in now and then, and a time to live that one message does without.
        QCOMPARE(doubts("recipient,payload,ttl\n,a,1\nbob,b,1\n,c,1\n,d,\n"), QString());
    }

    /// Export and import keep every digit. No exported cell is a formula, or shows an escape character.
    void whatWasExportedComesBack()
    {
        const QList<QByteArray> names{"=1+1", "+49 221", "-x\\\"q\\\"", "@office", "\\tb;c",
                                      "'=x",  "'q'",     " b ",         "a,\\nb",  "ü"};
        const QList<QByteArray> payloads{
            "\"hi\"", "{\"a\": 1.0, \"b\": [\"x\\n\"]}", "12345678901234567890", "-5.00", "null", "\"=1+1\"",
            "\"\""};
        QList<client::Message> messages;
        for (qsizetype i = 0; i < names.size(); ++i) {
            const QByteArray& name = names[i];
            const auto message = client::readStreamed(
                "{\"seq\":" + QByteArray::number(i + 1) + ",\"msg_id\":\"" + name + "\",\"sender\":\"" +
                    name + "\",\"recipient\":\"" + name + "\",\"payload\":" + payloads[i % payloads.size()] +
                    ",\"ts\":1797566882.696392,\"corrected_ts\":1797566882.696392,\"late\":false}",
                client::Order::Seq);
            QVERIFY(message.ok());
            messages.append(*message);
        }
        QByteArray table = csvHeader();
        QByteArray lines;
        for (const client::Message& message : messages) {
            table += csvLine(message);
            lines += jsonLine(message);
        }
        for (const char* start : {",=", ",+", ",@", ",\t", ",\"=", ",\"+", ",\"-", ",\"@", ",'", ",\"'"})
            QVERIFY2(!table.contains(start), start);
        for (const ImportedFile& file :
             {import(QStringLiteral("x.csv"), table), import(QStringLiteral("x.jsonl"), lines)}) {
            QCOMPARE(complaint(file), QString());
            QCOMPARE(file.notes, QStringList());
            QCOMPARE(file.drafts.size(), std::size_t(messages.size()));
            for (qsizetype i = 0; i < messages.size(); ++i) {
                const client::Draft& draft = file.drafts[std::size_t(i)].draft;
                QCOMPARE(draft.msgId, messages[i].msgId);
                QCOMPARE(draft.sender, messages[i].sender);
                QCOMPARE(draft.recipient, messages[i].recipient);
                QCOMPARE(draft.payload, messages[i].payload);
                QCOMPARE(*draft.ts, messages[i].correctedTs);
            }
        }
    }

    /// Earlier exports have an apostrophe in front of what looks like a formula.
    void anExportWithApostrophes()
    {
        const ImportedFile file =
            import(QStringLiteral("x.csv"),
                   "seq,delivery_seq,sender,recipient,payload\n1,,'=1+1,'q',\"\"\"a\"\"\"\n");
        QCOMPARE(complaint(file), QString());
        QCOMPARE(file.drafts[0].draft.sender, QStringLiteral("=1+1"));
        QCOMPARE(file.drafts[0].draft.recipient, QStringLiteral("'q'"));
    }

    /// Some programs write the names of columns in capitals.
    void anExportInCapitals()
    {
        const ImportedFile file = import(
            QStringLiteral("x.csv"), "SEQ,CORRECTED_TS,LATE,PAYLOAD\n7,1797566882.5,false,\"\"\"hi\"\"\"\n");
        QCOMPARE(complaint(file), QString());
        QCOMPARE(file.notes, QStringList());
        QCOMPARE(file.drafts[0].draft.payload, QByteArray("\"hi\""));
        QCOMPARE(*file.drafts[0].draft.ts, 1797566882.5);
    }

    void filesThatCannotBeImported()
    {
        const std::atomic<bool> no = false;
        QVERIFY(readImport(
                    QStringLiteral("/nowhere/x"), {}, [](double) {}, no)
                    .problem.contains(QStringLiteral("x")));
        QVERIFY(!import(QStringLiteral("empty.json"), "").problem.isEmpty());
        ImportLimits limits;
        limits.bytes = 10;
        QVERIFY(!import(QStringLiteral("x.ndjson"), "{\"payload\":1234567}", limits).problem.isEmpty());
        limits = {};
        limits.drafts = 2;
        QVERIFY(
            !import(QStringLiteral("x.ndjson"), "{\"payload\":1}\n{\"payload\":2}\n{\"payload\":3}", limits)
                 .problem.isEmpty());
        limits = {};
        limits.badLines = 1;
        const ImportedFile bad = import(QStringLiteral("x.ndjson"), "{}\n{}\n{}", limits);
        QCOMPARE(bad.bad.size(), 1);
        QCOMPARE(bad.badCount, 3);
    }

    void readingCanBeCancelled()
    {
        QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("x.ndjson")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (int i = 0; i < 100'000; ++i)
            file.write("{\"payload\":1234567890}\n");
        file.close();
        std::atomic<bool> cancelled = false;
        double heard = 0;
        const auto stop = [&](double share) {
            heard = share;
            cancelled = true;
        };
        const ImportedFile read = readImport(file.fileName(), {}, stop, cancelled);
        QVERIFY(heard > 0 && heard < 0.5);
        QVERIFY(!read.problem.isEmpty());
        QVERIFY(read.drafts.size() < 50'000);
    }
};

DSMSG_SUITE(TestImport)
#include "tst_import.moc"

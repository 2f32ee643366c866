// SPDX-License-Identifier: GPL-3.0-or-later
//
// An import keeps each field of a message and each cell of a table, or says what it leaves out or refuses.
#include <QTemporaryFile>
#include <QTest>

#include "app/drafts/ExportText.h"
#include "app/drafts/ImportReader.h"
#include "core/client/Answers.h"
#include "core/client/DraftBody.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::drafts;
using namespace Qt::StringLiterals;

class TestImportedFields : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void tablesAndJsonAlike_data()
    {
        QTest::addColumn<QByteArray>("table");
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("members");
        const auto row = [](const char* name, const char* table, const char* line, const char* members) {
            QTest::newRow(name) << doubleQuoted(table) << doubleQuoted(line) << doubleQuoted(members);
        };
        row("key and delay", "recipient,key,delay,payload\norders,anna,60,two books",
            "{'recipient':'orders','key':'anna','delay':60,'payload':'two books'}",
            ",'recipient':'orders','key':'anna','delay':60.000000,'payload':'two books'");
        row("other spellings", "ID Space;Priority;GROUP;At;payload_json\neu;-3;g;2026-12-18T05:08:02+01:00;1",
            "{'id_space':'eu','priority':-3,'group':'g','at':1797566882,'payload':1}",
            ",'id_space':'eu','priority':-3,'group':'g','at':1797566882.000000,'payload':1");
        row("empty cells", "key,group,priority,delay,at,content_type,payload\n,,,,,,x", "{'payload':'x'}",
            ",'payload':'x'");
        row("text with a type", "Content-Type,payload\ntext/html,<p>",
            "{'content_type':'text/html','payload':'<p>'}",
            ",'payload':{'content_type':'text/html','text':'<p>'}");
        row("JSON with a type", "content_type,payload_json\na/b+json,[1]",
            "{'content_type':'a/b+json','payload':[1]}", ",'payload':{'content_type':'a/b+json','json':[1]}");
        row("plain JSON", "content_type,payload\napplication/json,[1]",
            "{'content_type':'application/json','payload':[1]}", ",'payload':[1]");
        row("both times", "original_ts,corrected_ts,payload\n7,9,1",
            "{'ts':7,'clock':{'offset':2,'error':3600},'payload':1}",
            ",'ts':7.000000,'clock':{'offset':2.000000,'error':3600.000000},'payload':1");
    }
    void tablesAndJsonAlike()
    {
        QFETCH(QByteArray, table);
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, members);
        for (const ImportedFile& file : {imported(table), imported(line)}) {
            QCOMPARE(said(file), QString());
            QCOMPARE(file.drafts.size(), std::size_t(1));
            QCOMPARE(membersOf(file.drafts[0].draft), members);
        }
    }

    void anExportedTableHasAllThatItsJsonHas()
    {
        const auto message = client::readStreamed(
            doubleQuoted(
                "{'seq':1,'msg_id':'3e10','id_space':'eu','sender':'a','recipient':'b','payload':1.0,"
                "'original_ts':1797566880.25,'corrected_ts':1797566882.696392,'ttl':0.5,'key':'=k, 1',"
                "'at':1797566883.000001,'headers':{'h':'1'},'priority':-9,'group':' g'}"),
            client::Order::Seq);
        QVERIFY(message.ok());
        const CsvColumns columns = columnsFor(*message);
        const ImportedFile table = imported(csvHeader(columns) + csvLine(*message, columns));
        const ImportedFile lines = imported(jsonLine(*message));
        QCOMPARE(said(table) + said(lines), QString());
        QCOMPARE(table.drafts.at(0).draft.msgId, u"3e10"_s);
        QCOMPARE(table.drafts.at(0).draft.key, u"=k, 1"_s);
        QCOMPARE(membersOf(table.drafts.at(0).draft), membersOf(lines.drafts.at(0).draft));
    }

    /// The table is sent, and a note says how it was read.
    void notes_data()
    {
        QTest::addColumn<QByteArray>("table");
        QTest::addColumn<QByteArray>("members");
        QTest::addColumn<QString>("note");
        const auto row = [](const char* name, const char* table, const char* members, const char* note) {
            QTest::newRow(name) << QByteArray(table) << doubleQuoted(members) << QString::fromUtf8(note);
        };
        row("no payload column", "Key,group,delay\nk,g,5", ",'payload':{'Key':'k','group':'g','delay':'5'}",
            "only if there is also a column payload or payload_json: Key, group, delay.");
        row("other things", "priority,at,content_type,payload\nhigh,home,news,x", ",'payload':'x'",
            "for that field of a message: priority, at, content_type.");
        row("no name", "payload,\nx,urgent", ",'payload':'x'", "without a name are left out: number 2.");
        row("index", ",recipient,payload\n0,bob,hi", ",'recipient':'bob','payload':'hi'",
            "left out: number 1.");
        row("numbered rows", ",city\n0,Oslo\n1,Ulm", ",'payload':{'city':'Oslo'}", "left out: number 1.");
        row("prose", "note\na; b\nc; d", ",'payload':{'note':'a; b'}", "payload: note.");
    }
    void notes()
    {
        QFETCH(QByteArray, table);
        QFETCH(QByteArray, members);
        QFETCH(QString, note);
        const ImportedFile file = imported(table);
        QVERIFY2(said(file).contains(note) && file.doubts.isEmpty() && file.badCount == 0,
                 qPrintable(said(file)));
        QCOMPARE(membersOf(file.drafts.at(0).draft), members);
    }

    void aPayloadThatLosesCellsIsInDoubt()
    {
        for (const char* table : {"Report,May,\norder,customer,price\n1,Anna,2", ",May,June\nAnna,1,2"})
            QVERIFY2(imported(table).doubts.join(u' ').contains(u"without a name"_s), table);
    }

    void refusals_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("why");
        const auto row = [](const char* name, const QByteArray& text, const char* why) {
            QTest::newRow(name) << doubleQuoted(text) << QString::fromUtf8(why);
        };
        row("title", "Report,,\n,,\norder,customer,price\n1001,Anna,19.90\n1002,Ben,7.25\n",
            "Line 3 seems to name");
        row("bare title", "Report\norder;customer\n1001;Anna\n", "Line 2 seems to name");
        row("two titles", ",Report,\nMay,,\norder,customer,price\n1001,Anna,2\n", "Line 3 seems to name");
        row("title with a known word", "Sender,ACME\nrecipient,payload\nbob,hi", "Line 2 names the columns");
        row("twice", "key,Key,payload\na,b,x", "'key' appears twice");
        row("delay with a unit", "delay,payload\n10m,x", "not a number of seconds");
        row("negative delay", "delay,payload\n-1,x", "delay must be");
        row("delay and at", "delay,at,payload\n1,1797566882,x", "not both");
        row("milliseconds", "at,payload\n1797566882696,x", "not milliseconds");
        row("fraction", "priority,payload\n1.5,x", "whole number");
        row("large priority", "priority,payload\n100,x", "from -9 to 9");
        row("no ttl", "{'ttl':0,'payload':1}", "ttl must be");
        row("ttl before delay", "ttl,delay,payload\n60,60,x", "ttl ends before");
        row("ttl before at", "{'ttl':60,'at':99999999999,'payload':1}", "ttl ends before");
        row("long key", "key,payload\n" + QByteArray("ü").repeated(129) + ",x", "key is longer than 256");
        row("dots", "recipient,payload\n..,x", "cannot be named");
        row("half a character", "{'sender':'\\ud83d','payload':1}", "surrogate");
        row("half in a header", "{'headers':{'a':'\\ud83d'},'payload':1}", "surrogate");
        row("type", "{'content_type':'csv','payload':1}", "content_type must be");
        row("clock", "{'clock':{'offset':0},'payload':1}", "clock must have");
        row("depth", "{'payload':" + QByteArray(257, '[') + QByteArray(257, ']') + '}', "nested deeper");
    }
    void refusals()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, why);
        const ImportedFile file = imported(text);
        QVERIFY(file.drafts.empty());
        QVERIFY2(said(file).contains(why), qPrintable(said(file)));
    }

private:
    static QByteArray doubleQuoted(QByteArray text) { return text.replace('\'', '"'); }
    static QByteArray membersOf(const client::Draft& draft)
    {
        return client::draftMembers(draft, {}, draft.clock);
    }
    static QString said(const ImportedFile& file)
    {
        return file.problem + file.bad.value(0).text + (file.notes + file.doubts).join(u' ');
    }
    static ImportedFile imported(const QByteArray& contents)
    {
        QTemporaryFile file;
        if (!file.open() || file.write(contents) != contents.size() || !file.flush())
            return {};
        return readImport(
            file.fileName(), {}, [](double) {}, false);
    }
};

DSMSG_SUITE(TestImportedFields)
#include "tst_fields.moc"

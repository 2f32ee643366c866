// SPDX-License-Identifier: GPL-3.0-or-later
//
// Headers and payloads of bytes in files that are exported and imported.
#include <QTemporaryFile>
#include <QTest>

#include "app/drafts/ExportText.h"
#include "app/drafts/ImportReader.h"
#include "core/client/Answers.h"
#include "core/client/BodyJson.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::drafts;
using namespace Qt::StringLiterals;

class TestImportedHeaders : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void idSpacesComeBack()
    {
        const client::Message common = stored("1");
        client::Message spaced = common;
        spaced.idSpace = QStringLiteral("=eu,1");
        QCOMPARE(columnsFor(common), CsvColumns::Plain);
        const CsvColumns wide = columnsFor(spaced);
        const ImportedFile file = imported(csvHeader(wide) + csvLine(common, wide) + csvLine(spaced, wide));
        QCOMPARE(file.drafts.size(), std::size_t(2));
        QCOMPARE(file.drafts[0].draft.idSpace, QString());
        QCOMPARE(file.drafts[1].draft.idSpace, spaced.idSpace);
        QCOMPARE(file.drafts[1].draft.msgId, common.msgId);
    }

    void whatWasExportedComesBack()
    {
        const QList<client::Message> messages{
            stored("1"), stored("2", "{\"z\":[\"2\",\"\"],\"=ü\":\" a,\\\"b\\\";\\r\\n\\u0000\"}"),
            stored("3", repeated(256)), stored(client::payloadOf({QByteArray(1 << 20, '\xff'), "a/b"})),
            stored(client::payloadOf({"\xEF\xBB\xBFx,y\r\n", "text/csv"}), "{\"a\":\"1\"}")};
        QCOMPARE(messages[2].headers.size(), 256);
        QByteArray table = csvHeader(CsvColumns::WithHeaders);
        QByteArray lines;
        for (const client::Message& message : messages) {
            table += csvLine(message, CsvColumns::WithHeaders);
            lines += jsonLine(message);
        }
        QVERIFY(table.startsWith(csvHeader().trimmed() + ",headers\r\n" + csvLine(messages[0]).trimmed()));
        for (const ImportedFile& file : {imported(table), imported(lines)}) {
            QCOMPARE(file.notes, QStringList());
            QCOMPARE(file.drafts.size(), std::size_t(messages.size()));
            for (qsizetype i = 0; i < messages.size(); ++i) {
                QCOMPARE(file.drafts[std::size_t(i)].draft.headers, messages[i].headers);
                QCOMPARE(file.drafts[std::size_t(i)].draft.payload, messages[i].payload);
            }
        }
    }

    void oneTooManySpoilsItsLine()
    {
        const client::Message many = stored("1", repeated(257));
        const client::Message large = stored(client::payloadOf({QByteArray((32 << 20) + 1, '\xff'), "a/b"}));
        const auto wide = CsvColumns::WithHeaders;
        for (const ImportedFile& file :
             {imported(jsonLine(many) + jsonLine(large)),
              imported(csvHeader(wide) + csvLine(many, wide) + csvLine(large, wide))}) {
            QCOMPARE(file.badCount, 2);
            QCOMPARE(file.bad[0].text, u"there are 257 headers; the limit is 256"_s);
            QCOMPARE(file.bad[1].text, u"the payload is larger than 32 MiB"_s);
        }
    }

    void aTableMayHaveThem()
    {
        const ImportedFile file = imported("Headers;payload\n{\"a\": 1};x\n ;y\n");
        QCOMPARE(file.notes, QStringList());
        QCOMPARE(file.drafts.size(), std::size_t(2));
        QCOMPARE(file.drafts[0].draft.headers, client::Headers({{u"a"_s, u"1"_s}}));
        QCOMPARE(file.drafts[1].draft.headers, client::Headers());
    }

    void aColumnOfOtherThingsIsLeftOut()
    {
        for (const char* cell : {"From: anna", "12", "[]", "{\"a\":{}}", "{} x"}) {
            const ImportedFile file = imported(QByteArray("payload,headers\nx,{\"a\":1}\ny,") + cell);
            QCOMPARE(file.drafts.size(), std::size_t(2));
            QCOMPARE(file.drafts[0].draft.headers, client::Headers());
            QCOMPARE(file.notes.size(), 2);
            QVERIFY(file.notes[0].startsWith(u"Left out"_s) && file.notes[1].contains(u"line 3"_s));
        }
    }

    void withoutAPayloadColumnItIsPartOfThePayload()
    {
        const ImportedFile file = imported("url,headers\n/x,{}\n");
        QCOMPARE(file.drafts.size(), std::size_t(1));
        QCOMPARE(file.drafts[0].draft.payload, QByteArray("{\"url\":\"/x\",\"headers\":\"{}\"}"));
    }

    void aDamagedCellOfAnExportIsNamed()
    {
        const ImportedFile file = imported("delivery_seq,payload,headers\n1,1,{\"a\":\"cut\n2,2,{\"a\":1}\n");
        QCOMPARE(file.badCount, 1);
        QCOMPARE(file.bad[0].line, 2);
        QCOMPARE(file.drafts.size(), std::size_t(1));
        QCOMPARE(file.drafts[0].draft.headers, client::Headers({{u"a"_s, u"1"_s}}));
    }

private:
    static QByteArray repeated(int count)
    {
        return "{\"a\":[" + QByteArrayList(count, "\"1\"").join(',') + "]}";
    }
    static client::Message stored(const QByteArray& payload, const QByteArray& headers = {})
    {
        return *client::readStreamed("{\"seq\":1,\"corrected_ts\":1797566882.5,\"payload\":" + payload +
                                         (headers.isEmpty() ? "" : ",\"headers\":") + headers + '}',
                                     client::Order::Seq);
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

DSMSG_SUITE(TestImportedHeaders)
#include "tst_headers.moc"

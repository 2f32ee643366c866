// SPDX-License-Identifier: GPL-3.0-or-later
//
// The columns of an exported table, which depend on messages that come pages after its first line.
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QUrlQuery>

#include "app/monitor/messages/MessageExport.h"
#include "tests/client/FakeNode.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg::test;
using dsmsg::monitor::MessageExport;

class TestExport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyHeadersAddAColumn_data()
    {
        QTest::addColumn<QByteArray>("member"); // of the second of three messages
        QTest::addColumn<QByteArrayList>("lineEnds");
        QTest::newRow("none") << QByteArray() << QByteArrayList{",payload", ",1", ",2", ",3"};
        QTest::newRow("some") << json(",'headers':{'a':'b'}")
                              << QByteArrayList{",payload,headers", ",1,", json(",2,'{''a'':''b''}'"), ",3,"};
    }
    void onlyHeadersAddAColumn()
    {
        QFETCH(QByteArray, member);
        QFETCH(QByteArrayList, lineEnds);
        FakeNode node([&member](const FakeRequest& request) {
            const QString after =
                QUrlQuery(QUrl::fromEncoded(request.target)).queryItemValue(QStringLiteral("after"));
            const QByteArray seq = QByteArray::number(after.isEmpty() ? 3 : after.toInt() + 1);
            return answer(200, json("{'messages':[{'corrected_ts':1,'seq':") + seq + json(",'payload':") +
                                   seq + (seq == "2" ? member : "") + json("}],'next_after':") + seq + '}');
        });
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("all.csv")));
        MessageExport exporter;
        QSignalSpy finished(&exporter, &MessageExport::finished);
        exporter.start({node.url(), {}}, file.fileName(), MessageExport::Csv);
        QVERIFY2(finished.wait(patienceMs), qPrintable(exporter.error()));
        QCOMPARE(exporter.written(), 3.0);
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files).size(), 1);
        QVERIFY(file.open(QIODevice::ReadOnly));
        for (const QByteArray& end : lineEnds)
            QVERIFY2(file.readLine().endsWith(end + "\r\n"), end.constData());
        QVERIFY(file.atEnd());
    }
};

DSMSG_SUITE(TestExport)
#include "tst_export.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reader of a node's log stops reading: the node serves, stops and refuses to start as usual, and the
// log says what is missing in it.
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <csignal>

#include "tests/support/StuckPipe.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/FreePort.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

QStringList options(const QTemporaryDir& folder, quint16 port, const char* format)
{
    return {QStringLiteral("--id"),         QStringLiteral("n1"),
            QStringLiteral("--port"),       QString::number(port),
            QStringLiteral("--data-dir"),   folder.filePath(QStringLiteral("data")),
            QStringLiteral("--log-format"), QLatin1String(format)};
}

} // namespace

class TestLog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nobodyWaitsForAReaderThatStandsStill_data()
    {
        QTest::addColumn<bool>("readsAgain");
        QTest::newRow("it reads again") << true;
        QTest::newRow("never") << false;
    }
    void nobodyWaitsForAReaderThatStandsStill();
    void aRefusalIsSaid();
    void aClosedStderrIsNoFile();
};

void TestLog::nobodyWaitsForAReaderThatStandsStill()
{
    QFETCH(const bool, readsAgain);
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("log"));
    StuckPipe reader(path);
    QVERIFY(reader.full());
    const quint16 port = freePort();
    NodeProcess node({.arguments = options(folder, port, "json"), .logFile = path});
    QVERIFY(node.start());
    NodeClient client(QStringLiteral("http://127.0.0.1:%1").arg(port));
    QVERIFY(await([&] { return client.send(messageOf(QStringLiteral("one"))).ok(); }));
    QByteArray log = readsAgain ? reader.read() : QByteArray();
    node.signal(SIGTERM);
    QCOMPARE(node.exitCode(Milliseconds(patienceMs)), std::optional(0));
    if (!readsAgain)
        return;
    // The log has both the start and the stop of the node.
    log += reader.read();
    const QList<QByteArray> lines = log.trimmed().split('\n');
    QVERIFY2(log.contains("serves"), log);
    QVERIFY2(lines.last().contains("Stopping."), log);
    for (const QByteArray& line : lines)
        QVERIFY2(QJsonDocument::fromJson(line).object().contains(QLatin1String("level")), line);
}

void TestLog::aRefusalIsSaid()
{
    for (const char* format : {"text", "json"}) {
        QTemporaryDir folder;
        NodeProcess first(
            {.arguments = options(folder, 0, format), .logFile = folder.filePath(QStringLiteral("a"))});
        QVERIFY(first.start());
        QVERIFY(await([&] { return first.log().contains("serves"); }));
        NodeProcess second(
            {.arguments = options(folder, 0, format), .logFile = folder.filePath(QStringLiteral("b"))});
        QVERIFY(second.start());
        QCOMPARE(second.exitCode(Milliseconds(patienceMs)), std::optional(1));
        QVERIFY2(second.log().contains("is in use by another node") && second.log().endsWith('\n'),
                 second.log());
    }
}

/// The number of a closed stream would be given to a database or a connection, and the log written into it.
void TestLog::aClosedStderrIsNoFile()
{
    QTemporaryDir folder;
    const quint16 port = freePort();
    const QString command = QStringLiteral("exec \"$0\" \"$@\" 0<&- 1>&- 2>&-");
    NodeProcess node({.arguments = QStringList{QStringLiteral("-c"), command, nodeProgram()} +
                                   options(folder, port, "text"),
                      .program = QStringLiteral("/bin/sh")});
    QVERIFY(node.start());
    NodeClient client(QStringLiteral("http://127.0.0.1:%1").arg(port));
    QVERIFY(await([&] { return client.send(messageOf(QStringLiteral("one"))).ok(); }));
    for (const char* stream : {"0", "1", "2"})
        QCOMPARE(
            QFile::symLinkTarget(QStringLiteral("/proc/%1/fd/%2").arg(node.pid()).arg(QLatin1String(stream))),
            QStringLiteral("/dev/null"));
    node.signal(SIGTERM);
    QCOMPARE(node.exitCode(Milliseconds(patienceMs)), std::optional(0));
}

DSMSG_SUITE(TestLog)
#include "tst_log.moc"

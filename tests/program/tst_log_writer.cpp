// SPDX-License-Identifier: GPL-3.0-or-later
//
// The log of a program whose reader stalls, goes away or has a full disk: no thread waits for it, and what
// is missing is counted.
#include <QTemporaryDir>
#include <QTest>

#include <csignal>

#include <fcntl.h>
#include <unistd.h>

#include "app/program/LogWriter.h"
#include "tests/support/StuckPipe.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::app;
using namespace dsmsg::test;

namespace {

constexpr Milliseconds patience{20'000};
constexpr std::size_t room = 10'000;

QByteArray line(int number)
{
    return "line " + QByteArray::number(number) + '\n';
}

QByteArray missing(std::uint64_t lines)
{
    return QByteArray::number(qulonglong{lines}) + " missing\n";
}

} // namespace

class TestLogWriter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { std::signal(SIGPIPE, SIG_IGN); } // as beginProcess() has it
    void aReaderThatStandsStillCostsNobodyTime();
    void whatAFullDiskTookIsCounted();
    void aLineThatBrokeOffIsEnded();

private:
    QTemporaryDir folder_;
};

void TestLogWriter::aReaderThatStandsStillCostsNobodyTime()
{
    StuckPipe pipe(folder_.filePath(QStringLiteral("pipe")));
    QVERIFY(pipe.full());
    LogWriter log(::open(folder_.filePath(QStringLiteral("pipe")).toLocal8Bit().constData(), O_WRONLY), room);
    log.setNotice(missing);
    constexpr int lines = 5000;
    for (int number = 0; number < lines; ++number)
        log.write(line(number));
    QVERIFY(!log.flush(Milliseconds(1)));

    QByteArray text;
    QTRY_VERIFY_WITH_TIMEOUT((text += pipe.read()).contains("missing"), int(patience.count()));
    log.write(line(lines));
    QVERIFY(log.flush(patience));
    text += pipe.read();

    // There is one gap: the earlier lines, then the number of dropped lines, then the new ones.
    const auto kept = int(text.left(text.indexOf(" missing")).count("line "));
    QVERIFY(kept > 500 && kept < lines);
    QByteArray expected;
    for (int number = 0; number < kept; ++number)
        expected += line(number);
    QCOMPARE(text, expected + missing(std::uint64_t(lines - kept)) + line(lines));
}

void TestLogWriter::whatAFullDiskTookIsCounted()
{
    const int descriptor = ::open("/dev/full", O_WRONLY);
    LogWriter log(descriptor);
    log.setNotice(missing);
    for (int number = 0; number < 3; ++number)
        log.write(line(number));
    QVERIFY(log.flush(patience));

    QFile file(folder_.filePath(QStringLiteral("log"))); // the disk has space again
    QVERIFY(file.open(QIODevice::ReadWrite) && ::dup2(file.handle(), descriptor) == descriptor);
    log.write(line(3));
    QVERIFY(log.flush(patience));
    QVERIFY(file.seek(0));
    QCOMPARE(file.readAll(), missing(3) + line(3));
}

void TestLogWriter::aLineThatBrokeOffIsEnded()
{
    // A pipe without a reader takes nothing; the line before was taken in part.
    int ends[2];
    QVERIFY(::pipe2(ends, O_NONBLOCK) == 0);
    const int descriptor = ::dup(ends[1]);
    LogWriter log(descriptor);
    log.setNotice(missing);
    log.write(QByteArray(1 << 17, 'a') + '\n'); // longer than a pipe
    QByteArray taken(100, '\0');
    QTRY_VERIFY(::read(ends[0], taken.data(), 100) == 100);
    ::close(ends[0]);
    QVERIFY(log.flush(patience));

    QFile file(folder_.filePath(QStringLiteral("rest")));
    QVERIFY(file.open(QIODevice::ReadWrite) && ::dup2(file.handle(), descriptor) == descriptor);
    log.write(line(1));
    QVERIFY(log.flush(patience));
    QVERIFY(file.seek(0));
    QCOMPARE(file.readAll(), '\n' + missing(1) + line(1));
}

DSMSG_SUITE(TestLogWriter)
#include "tst_log_writer.moc"

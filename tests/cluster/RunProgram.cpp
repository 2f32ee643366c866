// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/cluster/RunProgram.h"

#include <QProcess>
#include <QTest>

namespace dsmsg::test {

QByteArray runProgram(const QString& program, const QStringList& arguments)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments);
    const bool ended = process.waitForFinished(600'000); // some compile the client library
    const QByteArray output = process.readAll();
    if (ended && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0)
        return output;
    QTest::qFail(
        (program.toUtf8() + ' ' + arguments.join(QLatin1Char(' ')).toUtf8() + ":\n" + output).constData(),
        __FILE__, __LINE__);
    return {};
}

} // namespace dsmsg::test

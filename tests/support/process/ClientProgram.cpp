// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/process/ClientProgram.h"

#include <QProcess>

#include "tests/support/Paths.h"
#include "tests/support/PlainEnvironment.h"

namespace dsmsg::test {

ClientRun runClient(const QStringList& arguments, Milliseconds patience)
{
    QProcess process;
    process.setProcessEnvironment(plainEnvironment());
    process.start(clientProgram(), arguments);
    const bool ended = process.waitForFinished(static_cast<int>(patience.count()));
    if (!ended) {
        process.kill();
        process.waitForFinished();
    }
    ClientRun run{-1, process.readAllStandardOutput(), process.readAllStandardError()};
    if (ended && process.exitStatus() == QProcess::NormalExit)
        run.exitCode = process.exitCode();
    return run;
}

QString clientProgram()
{
    return programPath("dsmsg");
}

} // namespace dsmsg::test

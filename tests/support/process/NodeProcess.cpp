// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/process/NodeProcess.h"

#include <QDir>
#include <QFile>
#include <csignal>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "tests/support/Paths.h"
#include "tests/support/process/Await.h"

namespace dsmsg::test {

namespace {

/// In the child between fork and exec, where only system calls are allowed.
void prepareChild(pid_t parent, rlim_t openFilesMax, int networkNamespace)
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent)
        ::_exit(127);
    if (openFilesMax != RLIM_INFINITY) {
        const rlimit limit{openFilesMax, openFilesMax};
        if (::setrlimit(RLIMIT_NOFILE, &limit) != 0)
            ::_exit(127);
    }
    if (networkNamespace >= 0 && ::setns(networkNamespace, CLONE_NEWNET) != 0)
        ::_exit(127);
}

/// One that waits for its disk runs no more either: it stops as soon as the disk answers.
bool everyThreadIsStopped(qint64 process)
{
    bool stopped = true;
    const QDir threads(QStringLiteral("/proc/%1/task").arg(process));
    for (const QString& thread : threads.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QFile stat(threads.filePath(thread + QStringLiteral("/stat")));
        // "pid (name) state ..."; a thread that has just ended has no such file.
        const QByteArray line = stat.open(QIODevice::ReadOnly) ? stat.readAll() : QByteArray();
        const QByteArray state = line.mid(line.lastIndexOf(')') + 2, 1);
        stopped = stopped && (line.isEmpty() || state == "T" || state == "D");
    }
    return stopped;
}

} // namespace

Ended runToEnd(const QStringList& arguments, const QProcessEnvironment& variables)
{
    NodeProcess process({.arguments = arguments, .variables = variables});
    process.start();
    Ended ended;
    ended.code = process.exitCode(Milliseconds(patienceMs));
    ended.output = process.outputText();
    ended.error = process.errorText();
    return ended;
}

bool mayOpen(unsigned long files)
{
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return false;
    limit.rlim_cur = limit.rlim_max;
    return ::setrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur >= files;
}

QString nodeProgram()
{
    return programPath("dsmsg-node");
}

NodeProcess::NodeProcess(Launch launch)
    : launch_(std::move(launch))
{
    process_.setArguments(launch_.arguments);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString& name : environment.keys()) {
        if (name.startsWith(QLatin1String("DSMSG_")))
            environment.remove(name);
    }
    if (const QString threads = qEnvironmentVariable("DSMSG_TEST_SOCKET_THREADS"); !threads.isEmpty())
        environment.insert(QStringLiteral("DSMSG_SOCKET_THREADS"), threads);
    environment.insert(launch_.variables);
    process_.setProcessEnvironment(environment);
    if (!launch_.logFile.isEmpty())
        process_.setStandardErrorFile(launch_.logFile, QIODevice::Append);
    process_.setChildProcessModifier(
        [parent = ::getpid(), files = launch_.openFilesMax, network = launch_.networkNamespace] {
            prepareChild(parent, files ? rlim_t{*files} : RLIM_INFINITY, network);
        });
}

NodeProcess::~NodeProcess()
{
    kill();
}

bool NodeProcess::start()
{
    paused_ = false;
    process_.setProgram(program_.isEmpty() ? nodeProgram() : program_);
    process_.start();
    return process_.waitForStarted(patienceMs);
}

void NodeProcess::kill()
{
    if (process_.state() == QProcess::NotRunning)
        return;
    process_.kill();
    process_.waitForFinished(patienceMs);
}

void NodeProcess::signal(int number)
{
    if (running())
        ::kill(static_cast<pid_t>(process_.processId()), number);
}

void NodeProcess::pause()
{
    signal(SIGSTOP);
    paused_ = true;
    // Until one of its threads has taken the signal, the others go on: on a busy machine long enough to
    // answer a peer.
    await([this] { return everyThreadIsStopped(process_.processId()); });
}

void NodeProcess::resume()
{
    signal(SIGCONT);
    paused_ = false;
}

bool NodeProcess::running()
{
    // There is no event loop in these tests: this lets QProcess look.
    if (process_.state() != QProcess::NotRunning)
        process_.waitForFinished(0);
    return process_.state() == QProcess::Running;
}

std::optional<int> NodeProcess::exitCode(Milliseconds patience)
{
    if (process_.state() != QProcess::NotRunning)
        process_.waitForFinished(static_cast<int>(patience.count()));
    if (process_.state() != QProcess::NotRunning || process_.exitStatus() != QProcess::NormalExit)
        return std::nullopt;
    return process_.exitCode();
}

QString NodeProcess::endInWords() const
{
    if (process_.state() != QProcess::NotRunning)
        return QStringLiteral("still running");
    // After a crash, QProcess gives the signal in place of the exit code.
    const bool hasCrashed = process_.exitStatus() == QProcess::CrashExit;
    return (hasCrashed ? QStringLiteral("signal %1") : QStringLiteral("exit code %1"))
        .arg(process_.exitCode());
}

qsizetype NodeProcess::openFiles() const
{
    return QDir(QStringLiteral("/proc/%1/fd").arg(process_.processId()))
        .entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot)
        .size();
}

qint64 NodeProcess::residentKilobytes() const
{
    QFile sizes(QStringLiteral("/proc/%1/statm").arg(process_.processId()));
    if (!sizes.open(QIODevice::ReadOnly))
        return 0;
    return sizes.readAll().split(' ').value(1).toLongLong() * ::sysconf(_SC_PAGESIZE) / 1024;
}

QByteArray NodeProcess::log() const
{
    QFile file(launch_.logFile);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace dsmsg::test

// SPDX-License-Identifier: GPL-3.0-or-later
//
// One real dsmsg-node: started, paused, killed and ended by signal, its log kept in a file. Nothing is left
// running: the destructor kills it, and the kernel does when the test itself dies.
#pragma once

#include <QProcess>
#include <QProcessEnvironment>
#include <QStringList>
#include <optional>
#include <sys/types.h>

#include "core/base/Clock.h"

namespace dsmsg::test {

/// For the main thread: the kernel kills a child when the thread that started it ends.
class NodeProcess
{
public:
    struct Launch
    {
        QStringList arguments{};
        QString program{};                      ///< empty: nodeProgram()
        QString logFile{};                      ///< standard error is appended; empty: kept for errorText()
        QProcessEnvironment variables{};        ///< beside the test's own environment
        std::optional<unsigned> openFilesMax{}; ///< soft and hard limit; none: the test's
        int networkNamespace = -1;              ///< file descriptor, -1 for the test's own; not owned
    };

    explicit NodeProcess(Launch launch);
    ~NodeProcess();

    /// Takes effect at the next start.
    void setProgram(const QString& program) { program_ = program; }
    bool start();
    void kill();   ///< SIGKILL, and waits until it is gone
    void pause();  ///< SIGSTOP; returns when every thread stands still
    void resume(); ///< SIGCONT
    void signal(int number);
    bool running();
    bool paused() const { return paused_; }
    /// The exit code, once it ended by itself within `patience`; none while it runs or after a signal.
    std::optional<int> exitCode(Milliseconds patience);
    /// For a report: "exit code 1", "signal 11" or "still running".
    QString endInWords() const;
    qint64 pid() const { return process_.processId(); }
    qsizetype openFiles() const;
    qint64 residentKilobytes() const; ///< 0: it does not run
    /// AddressSanitizer holds back what is freed, so no bound on the resident memory is valid.
#ifdef __SANITIZE_ADDRESS__
    static constexpr bool holdsFreedMemory = true;
#else
    static constexpr bool holdsFreedMemory = false;
#endif
    /// Everything it wrote to its log file, by all starts.
    QByteArray log() const;
    QByteArray outputText() { return process_.readAllStandardOutput(); }
    QByteArray errorText() { return process_.readAllStandardError(); }

private:
    const Launch launch_;
    QString program_ = launch_.program;
    QProcess process_;
    bool paused_ = false;
};

/// The result of a node that was expected to exit by itself.
struct Ended
{
    std::optional<int> code;
    QByteArray output;
    QByteArray error;
};
Ended runToEnd(const QStringList& arguments, const QProcessEnvironment& variables = {});

/// Raises this process's limit on open files as far as it may; whether that is far enough for `files`.
bool mayOpen(unsigned long files);

/// Where the program under test is.
QString nodeProgram();

} // namespace dsmsg::test

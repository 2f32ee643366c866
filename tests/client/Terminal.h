// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a person at a terminal sees of `dsmsg`, and what the program does only there.
#pragma once

#include <vector>

#include <pty.h>
#include <signal.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>
#include <utmp.h>

#include <QTest>

#include "tests/support/Paths.h"
#include "tests/support/Timeout.h"

namespace dsmsg::test {

/// `dsmsg` on a terminal of its own, with the fake nodes of this thread answering.
class Terminal
{
public:
    explicit Terminal(const QStringList& arguments)
    {
        winsize size{10, 60, 0, 0};
        QList<QByteArray> words{programPath("dsmsg").toLocal8Bit()};
        for (const QString& argument : arguments)
            words.append(argument.toLocal8Bit());
        std::vector<char*> argv;
        for (QByteArray& word : words)
            argv.push_back(word.data());
        argv.push_back(nullptr);
        int slave = -1;
        if (openpty(&master_, &slave, nullptr, nullptr, &size) != 0)
            qFatal("no pseudo-terminal can be opened");
        tcgetattr(master_, &before_);
        pid_ = fork();
        if (pid_ == 0) {
            close(master_);
            login_tty(slave);
            execv(argv[0], argv.data());
            _exit(127);
        }
        close(slave);
    }
    ~Terminal()
    {
        if (pid_ > 0) {
            kill(pid_, SIGKILL);
            waitpid(pid_, nullptr, 0);
        }
        close(master_);
    }
    /// Reads until `text` was seen.
    bool awaitText(const char* text)
    {
        return QTest::qWaitFor([&] { return readMore() && seen.contains(text); }, patienceMs);
    }
    void type(const char* keys) { QVERIFY(write(master_, keys, qstrlen(keys)) > 0); }
    void interrupt() { kill(pid_, SIGTERM); }
    /// The exit code; -1 when it does not end.
    int awaitEnd()
    {
        int code = -1;
        const bool ended =
            QTest::qWaitFor([&] { return readMore() && waitpid(pid_, &code, WNOHANG) == pid_; }, patienceMs);
        if (!ended)
            return -1;
        pid_ = -1;
        readMore(); // what the program wrote between the last read and its end
        return WIFEXITED(code) ? WEXITSTATUS(code) : -1;
    }
    bool isAsBefore() const
    {
        termios now{};
        tcgetattr(master_, &now);
        return now.c_lflag == before_.c_lflag && now.c_cc[VSUSP] == before_.c_cc[VSUSP];
    }

    QByteArray seen;

private:
    bool readMore()
    {
        fd_set set;
        FD_ZERO(&set);
        FD_SET(master_, &set);
        timeval none{};
        char piece[4096];
        while (select(master_ + 1, &set, nullptr, nullptr, &none) == 1) {
            const ssize_t count = read(master_, piece, sizeof piece);
            if (count <= 0)
                break;
            seen.append(piece, count);
        }
        return true;
    }

    int master_ = -1;
    pid_t pid_ = -1;
    termios before_{};
};

} // namespace dsmsg::test

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/program/Signals.h"

#include <cerrno>
#include <csignal>
#include <initializer_list>

#include <fcntl.h>
#include <unistd.h>

namespace dsmsg::app {

namespace {

/// The signal handler writes to this pipe; write() is the only call that it may make.
int writeEnd = -1;

void onStop(int /*number*/)
{
    const int interrupted = errno; // of the interrupted code
    const char byte = 1;
    [[maybe_unused]] const ssize_t written = ::write(writeEnd, &byte, 1);
    errno = interrupted;
}

bool act(int signal, void (*handler)(int))
{
    struct sigaction action = {};
    action.sa_handler = handler;
    action.sa_flags = SA_RESTART;
    sigemptyset(&action.sa_mask);
    return ::sigaction(signal, &action, nullptr) == 0;
}

/// Keeps a handler or SIG_IGN that was set before main(), as by a profiler or nohup.
bool actUnlessSet(int signal, void (*handler)(int))
{
    struct sigaction former = {};
    return ::sigaction(signal, nullptr, &former) == 0 &&
           (former.sa_handler != SIG_DFL || act(signal, handler));
}

bool ignore(int signal)
{
    return actUnlessSet(signal, SIG_IGN);
}

} // namespace

int catchSignals()
{
    int ends[2] = {-1, -1};
    // A handler that waits for room in the pipe would stop the thread that it interrupted.
    if (::pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0)
        return -1;
    writeEnd = ends[1];
    bool done = true;
    sigset_t stops;
    sigemptyset(&stops);
    for (const int signal : {SIGTERM, SIGINT, SIGQUIT, SIGXCPU})
        done = act(signal, onStop) && sigaddset(&stops, signal) == 0 && done;
    // A program inherits the signals that its parent has blocked.
    done = ::pthread_sigmask(SIG_UNBLOCK, &stops, nullptr) == 0 && done;
    // Closing a terminal stops the programs started in it. A service gets SIGHUP for other reasons.
    done = actUnlessSet(SIGHUP, ::isatty(STDIN_FILENO) == 1 ? onStop : SIG_IGN) && done;
    // SIGTTOU would stop a node in the background of a terminal (stty tostop) as soon as it logs.
    for (const int signal :
         {SIGUSR1, SIGUSR2, SIGALRM, SIGVTALRM, SIGPROF, SIGIO, SIGPWR, SIGXFSZ, SIGTTIN, SIGTTOU})
        done = ignore(signal) && done;
    // As the first process of a container, the node inherits orphans, such as a health check that hung. With
    // SIGCHLD ignored they leave no zombies; the node itself starts no process.
    done = ignore(SIGCHLD) && done;
#ifdef SIGSTKFLT
    done = ignore(SIGSTKFLT) && done; // no processor raises it, but by default it ends the process
#endif
    for (int signal = SIGRTMIN; signal <= SIGRTMAX; ++signal)
        done = ignore(signal) && done;
    return done ? ends[0] : -1;
}

} // namespace dsmsg::app

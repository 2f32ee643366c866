// SPDX-License-Identifier: GPL-3.0-or-later
//
// A command of the user's that works on one message. Nothing of the message becomes part of the command: its
// payload is the command's input, and its other fields are environment variables.
#pragma once

#include <functional>
#include <utility>

#include <QProcess>
#include <QTimer>

#include "app/cli/process/Warden.h"
#include "core/client/Types.h"

namespace dsmsg::cli {

class UserCommand : public QObject
{
public:
    /// Where the command's stdout goes.
    enum class Output
    {
        Passed,   ///< to this program's stdout
        Kept,     ///< into End::output
        ToErrors, ///< to stderr, because stdout has another use
    };
    enum class Errors
    {
        Passed,
        Watched ///< passed on, too; End gets the beginning, the end and the last line
    };
    struct Settings
    {
        QString command;   ///< for /bin/sh
        bool json = false; ///< its input is the whole message
        Output output = Output::Passed;
        Errors errors = Errors::Passed;
        Milliseconds timeMax{0}; ///< 0: no limit
        /// With Errors::Watched: gets the text of each line "progress: TEXT", which is no error then. May be
        /// empty.
        std::function<void(const QByteArray&)> progress{};
    };
    struct End
    {
        enum class Kind
        {
            Exited,
            Killed,  ///< by a signal
            Useless, ///< its output is larger than a message may be
            NotStarted
        };
        Kind kind = Kind::Exited;
        int code = 0;      ///< or the number of the signal
        QString problem{}; ///< "ended with exit code 3"; empty: it worked
        QByteArray output{};
        QString lastError{};
        QString errors{};     ///< stderr; of a long one, the first and the last 4 KiB
        bool aborted = false; ///< `problem` is the reason of abort(), whatever the exit code
    };
    using Variables = QList<std::pair<const char*, QString>>;

    static constexpr Milliseconds timeLimitMax = std::chrono::hours(24 * 24); ///< fits into a QTimer

    /// `ended` is called from the event loop each time the command ends. `warden` outlives this object.
    UserCommand(Settings settings, const Warden& warden, std::function<void(const End&)> ended);

    /// `more`: environment variables besides those of every message.
    void start(const client::Message& message, const Variables& more = {});
    /// Sends SIGTERM to the command and its children, and SIGKILL 5 s later. `ended` is called when all of
    /// them are gone. False: no command runs.
    bool terminate();
    /// Terminates the command, which has then failed with this problem.
    void abort(const QString& problem);

private:
    void exited(int code, QProcess::ExitStatus status);
    void readOutput();
    void readErrors();
    void finish(End end);

    const Settings settings_;
    const Warden& warden_;
    const std::function<void(const End&)> ended_;
    QProcess process_;
    pid_t group_ = 0; ///< of the command and its children; 0: none runs
    QTimer timeLimit_;
    QTimer grace_; ///< active between SIGTERM and SIGKILL
    QString abortedFor_;
    QByteArray output_;
    QByteArray errors_; ///< an incomplete line of stderr
    QByteArray lastError_;
    QByteArray keptErrors_;
};

} // namespace dsmsg::cli

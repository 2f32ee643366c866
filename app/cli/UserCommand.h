// SPDX-License-Identifier: GPL-3.0-or-later
//
// A command of the user's that works on one message. Nothing of the message becomes part of the command: its
// payload is the command's input, and its other fields are environment variables.
#pragma once

#include <functional>
#include <utility>

#include <QProcess>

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
        Watched ///< passed on, too; End has its beginning, its end and its last line
    };
    struct Settings
    {
        QString command;   ///< for /bin/sh
        bool json = false; ///< its input is the whole message
        Output output = Output::Passed;
        Errors errors = Errors::Passed;
    };
    struct End
    {
        enum class Kind
        {
            Exited,
            Killed,  ///< by a signal
            Useless, ///< it printed more than a message can have
            NotStarted
        };
        Kind kind = Kind::Exited;
        int code = 0;      ///< or the number of the signal
        QString problem{}; ///< "ended with exit code 3"; empty: it worked
        QByteArray output{};
        QString lastError{};
        QString errors{}; ///< stderr; of a long one, the first and the last 4 KiB
    };
    using Variables = QList<std::pair<const char*, QString>>;

    /// `ended` is called from the event loop each time the command ends.
    UserCommand(Settings settings, std::function<void(const End&)> ended);

    /// `more`: environment variables besides those of every message.
    void start(const client::Message& message, const Variables& more = {});
    /// Signals the command and its children, which would otherwise be orphaned.
    void signal(int number);

private:
    void readOutput();
    void readErrors();
    void finish(End end);

    const Settings settings_;
    const std::function<void(const End&)> ended_;
    QProcess process_;
    QByteArray output_;
    QByteArray errors_; ///< an incomplete line of stderr
    QByteArray lastError_;
    QByteArray keptErrors_;
};

} // namespace dsmsg::cli

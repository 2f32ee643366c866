// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/UserCommand.h"

#include <algorithm>
#include <csignal>

#include <sys/stat.h>
#include <unistd.h>

#include <QProcessEnvironment>

#include "app/cli/Console.h"
#include "app/cli/MessageText.h"
#include "app/program/Process.h"
#include "core/client/JsonText.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype outputBytesMax = 64 * 1024 * 1024; ///< the largest possible message
constexpr qsizetype lastErrorMax = 500;                ///< characters
constexpr qsizetype errorLineBytesMax = 64 * 1024;     ///< kept back until the line ends
constexpr qsizetype errorEdgeBytes = 4096;             ///< kept of each end of stderr

/// Linux starts no program with a variable of 128 KiB, and escapes can make headers that long.
void setHeaders(QProcessEnvironment& environment, const client::Message& message)
{
    constexpr std::size_t variableBytesMax = std::size_t(127) * 1024;
    const QString name = QStringLiteral("DSMSG_HEADERS");
    const std::string_view json = client::JsonObject(message.json)["headers"].raw;
    if (json.size() <= variableBytesMax)
        return environment.insert(name, QString::fromUtf8(client::bytesOf(json.empty() ? "{}" : json)));
    environment.remove(name);
    complain(
        QStringLiteral("seq %1: DSMSG_HEADERS is not set, because the headers are too long for it. They are "
                       "in the whole message, which work --message and inbox --json give to the command")
            .arg(message.seq));
}

QProcessEnvironment environmentFor(const client::Message& message, const UserCommand::Variables& more)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    const auto set = [&environment](const char* name, const QString& value) {
        // A variable cannot contain a null character, and the truncated value could be a different name.
        if (value.contains(QChar::Null))
            environment.remove(QLatin1String(name));
        else
            environment.insert(QLatin1String(name), value);
    };
    set("DSMSG_SEQ", QString::number(message.seq));
    set("DSMSG_MSG_ID", message.msgId);
    set("DSMSG_SENDER", message.sender);
    set("DSMSG_RECIPIENT", message.recipient);
    set("DSMSG_TS", QString::number(message.correctedTs, 'f', 6));
    setHeaders(environment, message);
    for (const auto& [name, value] : more)
        set(name, value);
    return environment;
}

/// Runs in the child. Undoes this program's umask and blocked signals. The command gets its own process
/// group, so that it can finish after a Ctrl+C at the terminal.
void becomeUsersProgram()
{
    ::umask(app::usersUmask());
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    setpgid(0, 0);
}

QProcess::ProcessChannelMode channelsFor(const UserCommand::Settings& settings)
{
    const bool readsOutput = settings.output != UserCommand::Output::Passed;
    if (settings.errors == UserCommand::Errors::Watched)
        return readsOutput ? QProcess::SeparateChannels : QProcess::ForwardedOutputChannel;
    return readsOutput ? QProcess::ForwardedErrorChannel : QProcess::ForwardedChannels;
}

} // namespace

UserCommand::UserCommand(Settings settings, std::function<void(const End&)> ended)
    : settings_(std::move(settings))
    , ended_(std::move(ended))
{
    process_.setProcessChannelMode(channelsFor(settings_));
    process_.setChildProcessModifier(becomeUsersProgram);
    connect(&process_, &QProcess::readyReadStandardOutput, this, &UserCommand::readOutput);
    connect(&process_, &QProcess::readyReadStandardError, this, &UserCommand::readErrors);
    // Queued, because the receiver starts the next command.
    connect(
        &process_, &QProcess::finished, this,
        [this](int code, QProcess::ExitStatus status) {
            if (output_.size() > outputBytesMax)
                finish({End::Kind::Useless, 0,
                        QStringLiteral("printed more than %1 MiB").arg(outputBytesMax >> 20)});
            else if (status == QProcess::CrashExit)
                finish({End::Kind::Killed, code, QStringLiteral("was ended by signal %1").arg(code)});
            else
                finish({End::Kind::Exited, code,
                        code == 0 ? QString() : QStringLiteral("ended with exit code %1").arg(code)});
        },
        Qt::QueuedConnection);
    connect(
        &process_, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                finish({End::Kind::NotStarted, 0,
                        QStringLiteral("did not start: %1").arg(process_.errorString())});
        },
        Qt::QueuedConnection);
}

void UserCommand::start(const client::Message& message, const Variables& more)
{
    output_.clear();
    errors_.clear();
    lastError_.clear();
    keptErrors_.clear();
    process_.setProcessEnvironment(environmentFor(message, more));
    process_.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), settings_.command});
    process_.write(settings_.json ? messageJson(message) + '\n' : message.payloadText().toUtf8());
    process_.closeWriteChannel();
}

void UserCommand::signal(int number)
{
    if (const qint64 command = process_.processId(); command > 0)
        ::kill(-pid_t(command), number);
}

void UserCommand::readOutput()
{
    const QByteArray piece = process_.readAllStandardOutput();
    if (settings_.output == Output::ToErrors) {
        writeTo(STDERR_FILENO, piece);
        return;
    }
    output_ += piece;
    if (output_.size() > outputBytesMax)
        process_.kill();
}

/// Passes on whole lines, so that the output of several commands is not interleaved.
void UserCommand::readErrors()
{
    errors_ += process_.readAllStandardError();
    const qsizetype end = errors_.size() > errorLineBytesMax ? errors_.size() : errors_.lastIndexOf('\n') + 1;
    const QByteArray lines = errors_.first(end);
    errors_.remove(0, end);
    writeTo(STDERR_FILENO, lines);
    keptErrors_ += lines;
    keptErrors_.remove(errorEdgeBytes, std::max<qsizetype>(keptErrors_.size() - 2 * errorEdgeBytes, 0));
    const QByteArray text = lines.trimmed();
    if (!text.isEmpty())
        lastError_ = text.mid(text.lastIndexOf('\n') + 1).trimmed();
}

void UserCommand::finish(End end)
{
    if (settings_.errors == Errors::Watched) {
        readErrors();
        if (!errors_.isEmpty()) {
            errors_ += '\n';
            readErrors();
        }
    }
    end.output = std::exchange(output_, {});
    end.lastError = QString::fromUtf8(lastError_).left(lastErrorMax);
    end.errors = QString::fromUtf8(keptErrors_.trimmed());
    ended_(end);
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/process/UserCommand.h"

#include <algorithm>
#include <csignal>
#include <optional>

#include <sys/stat.h>
#include <unistd.h>

#include <QProcessEnvironment>

#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/program/Process.h"
#include "core/client/JsonText.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype outputBytesMax = 64 * 1024 * 1024; ///< the largest possible message
constexpr qsizetype lastErrorMax = 500;                ///< characters
constexpr qsizetype errorLineBytesMax = 64 * 1024;     ///< kept back until the line ends
constexpr qsizetype errorEdgeBytes = 4096;             ///< kept of each end of stderr
constexpr Milliseconds untilKilled{5000};              ///< after SIGTERM
constexpr Milliseconds groupPoll{20};                  ///< for the children of a terminated command

/// The body of a message that was sent as bytes; none for any other payload.
std::optional<client::Body> sentBytes(const client::Message& message)
{
    const client::Body body = message.body();
    return body.bytes == message.payload ? std::nullopt : std::optional(body);
}

/// The first position from `at` on that is not inside a UTF-8 character.
qsizetype nextCharacter(const QByteArray& text, qsizetype at)
{
    const qsizetype last = std::min(at + 3, text.size());
    while (at < last && (text[at] & 0xC0) == 0x80)
        ++at;
    return at;
}

/// Sets DSMSG_HEADERS, unless their JSON is too long: Linux starts no program with a variable of 128 KiB.
void setHeaders(QProcessEnvironment& environment, const client::Message& message)
{
    constexpr std::size_t variableBytesMax = std::size_t(127) * 1024;
    const QString name = u"DSMSG_HEADERS"_s;
    const std::string_view json = client::JsonObject(message.json)["headers"].raw;
    if (json.size() <= variableBytesMax)
        return environment.insert(name, QString::fromUtf8(client::bytesOf(json.empty() ? "{}" : json)));
    environment.remove(name);
    complain(filled("seq %1: DSMSG_HEADERS is not set, because the headers are too long for it. They are "
                    "in the whole message, which work --message and inbox --json give to the command",
                    message.seq));
}

QProcessEnvironment environmentFor(const client::Message& message, const UserCommand::Variables& more)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    const auto set = [&](const char* name, const QString& value) {
        // A variable cannot contain a null character, and the truncated value could be a different name.
        if (!value.contains(QChar::Null))
            return environment.insert(QLatin1String(name), value);
        environment.remove(QLatin1String(name));
        complain(filled("seq %1: %2 is not set, because its value has a null character. It is in the "
                        "whole message, which work --message and inbox --json give to the command",
                        message.seq, name));
    };
    set("DSMSG_SEQ", QString::number(message.seq));
    set("DSMSG_MSG_ID", message.msgId);
    set("DSMSG_ID_SPACE", message.idSpace);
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
void becomeUsersProgram(const Warden& warden)
{
    setpgid(0, 0);
    warden.watch(getpid());
    ::umask(app::usersUmask());
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
}

QByteArray withoutProgress(const QByteArray& text, const std::function<void(const QByteArray&)>& report)
{
    constexpr QByteArrayView mark("progress:");
    QByteArrayList lines = text.split('\n');
    lines.removeIf([&](const QByteArray& line) {
        if (line.startsWith(mark))
            report(line.sliced(mark.size()).trimmed());
        return line.startsWith(mark);
    });
    return lines.join('\n');
}

QProcess::ProcessChannelMode channelsFor(const UserCommand::Settings& settings)
{
    const bool readsOutput = settings.output != UserCommand::Output::Passed;
    if (settings.errors == UserCommand::Errors::Watched)
        return readsOutput ? QProcess::SeparateChannels : QProcess::ForwardedOutputChannel;
    return readsOutput ? QProcess::ForwardedErrorChannel : QProcess::ForwardedChannels;
}

} // namespace

UserCommand::UserCommand(Settings settings, const Warden& warden, std::function<void(const End&)> ended)
    : settings_(std::move(settings))
    , warden_(warden)
    , ended_(std::move(ended))
{
    process_.setProcessChannelMode(channelsFor(settings_));
    process_.setChildProcessModifier([this] { becomeUsersProgram(warden_); });
    timeLimit_.setSingleShot(true);
    timeLimit_.setTimerType(Qt::PreciseTimer);
    connect(&timeLimit_, &QTimer::timeout, this, [this] { abort(u"ran longer than --max-time allows"_s); });
    grace_.setSingleShot(true);
    connect(&grace_, &QTimer::timeout, this, [this] { ::kill(-group_, SIGKILL); });
    connect(&process_, &QProcess::readyReadStandardOutput, this, &UserCommand::readOutput);
    connect(&process_, &QProcess::readyReadStandardError, this, &UserCommand::readErrors);
    // Queued, because the receiver starts the next command.
    connect(&process_, &QProcess::finished, this, &UserCommand::exited, Qt::QueuedConnection);
    connect(
        &process_, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                finish({End::Kind::NotStarted, 0, filled("did not start: %1", process_.errorString())});
        },
        Qt::QueuedConnection);
}

void UserCommand::start(const client::Message& message, const Variables& more)
{
    output_.clear();
    errors_.clear();
    lastError_.clear();
    keptErrors_.clear();
    abortedFor_.clear();
    const std::optional<client::Body> body = sentBytes(message);
    const QString type = body ? QString::fromLatin1(body->contentType) : QString();
    process_.setProcessEnvironment(environmentFor(message, more + Variables{{"DSMSG_CONTENT_TYPE", type}}));
    process_.start(u"/bin/sh"_s, {u"-c"_s, settings_.command});
    group_ = pid_t(process_.processId());
    if (settings_.json)
        process_.write(messageJson(message) + '\n');
    else
        process_.write(body ? body->bytes : message.payloadText().toUtf8());
    process_.closeWriteChannel();
    if (settings_.timeMax.count() > 0)
        timeLimit_.start(settings_.timeMax);
}

bool UserCommand::terminate()
{
    if (group_ > 0 && !grace_.isActive()) {
        ::kill(-group_, SIGTERM);
        grace_.start(untilKilled);
    }
    return group_ > 0;
}

void UserCommand::abort(const QString& problem)
{
    if (process_.state() != QProcess::NotRunning && abortedFor_.isEmpty() && terminate())
        abortedFor_ = problem;
}

void UserCommand::exited(int code, QProcess::ExitStatus status)
{
    // The shell dies of SIGTERM at once, while its children may still clean up or ignore the signal.
    if (grace_.isActive() && ::kill(-group_, 0) == 0)
        return QTimer::singleShot(groupPoll, this, [this, code, status] { exited(code, status); });
    if (output_.size() > outputBytesMax)
        finish({End::Kind::Useless, 0, filled("printed more than %1 MiB", outputBytesMax >> 20)});
    else if (status == QProcess::CrashExit)
        finish({End::Kind::Killed, code, filled("was ended by signal %1", code)});
    else
        finish({End::Kind::Exited, code, code == 0 ? QString() : filled("ended with exit code %1", code)});
}

void UserCommand::readOutput()
{
    const QByteArray piece = process_.readAllStandardOutput();
    if (settings_.output == Output::ToErrors) {
        writeTo(STDERR_FILENO, piece);
        return;
    }
    if (output_.size() <= outputBytesMax)
        output_ += piece;
    if (output_.size() > outputBytesMax && group_ > 0)
        ::kill(-group_, SIGKILL);
}

/// Passes on whole lines, so that the output of several commands is not interleaved.
void UserCommand::readErrors()
{
    errors_ += process_.readAllStandardError();
    qsizetype end = errors_.lastIndexOf('\n') + 1;
    if (errors_.size() - end > errorLineBytesMax)
        end = nextCharacter(errors_, errors_.size() - errorEdgeBytes);
    const QByteArray lines =
        settings_.progress ? withoutProgress(errors_.first(end), settings_.progress) : errors_.first(end);
    errors_.remove(0, end);
    writeTo(STDERR_FILENO, lines);
    keptErrors_ += lines;
    if (keptErrors_.size() > 2 * errorEdgeBytes)
        keptErrors_ = keptErrors_.first(nextCharacter(keptErrors_, errorEdgeBytes)) +
                      keptErrors_.sliced(nextCharacter(keptErrors_, keptErrors_.size() - errorEdgeBytes));
    const QByteArray text = lines.trimmed();
    if (!text.isEmpty())
        lastError_ = text.mid(text.lastIndexOf('\n') + 1).trimmed();
}

void UserCommand::finish(End end)
{
    timeLimit_.stop();
    grace_.stop();
    warden_.forget(std::exchange(group_, 0));
    end.aborted = !abortedFor_.isEmpty();
    if (end.aborted)
        end.problem = abortedFor_;
    if (settings_.errors == Errors::Watched) {
        readErrors();
        if (!errors_.isEmpty()) {
            errors_ += '\n';
            readErrors();
        }
    }
    end.output = std::exchange(output_, {});
    end.lastError = QString::fromUtf8(lastError_).left(lastErrorMax);
    if (!end.lastError.isEmpty() && end.lastError.back().isHighSurrogate())
        end.lastError.chop(1);
    end.errors = QString::fromUtf8(keptErrors_.trimmed());
    ended_(end);
}

} // namespace dsmsg::cli

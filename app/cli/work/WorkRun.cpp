// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/work/WorkRun.h"

#include <csignal>

#include <QCoreApplication>

#include "app/cli/Console.h"
#include "app/cli/Replies.h"

namespace dsmsg::cli {

using Do = client::QueueResult::Do;
using End = UserCommand::End;

namespace {

constexpr int tryAgain = 75; ///< EX_TEMPFAIL of sysexits.h
constexpr Milliseconds untilKilled{5000};
constexpr Milliseconds untilNextStart{5000}; ///< after a process could not be started

/// Whether /bin/sh reports that the command was not found or is not executable.
bool isNoCommand(const End& end)
{
    return end.kind == End::Kind::Exited && (end.code == 126 || end.code == 127);
}

} // namespace

WorkRun::WorkRun(client::Client& client, Settings settings)
    : settings_(std::move(settings))
    , follow_(settings_.patience)
    , report_(settings_.json)
{
    lastResort_.setSingleShot(true);
    connect(&lastResort_, &QTimer::timeout, this, [this] {
        for (auto& [lease, running] : running_)
            running.command->signal(SIGKILL);
    });
    worker_ = client.work(
        settings_.query, [this](const client::QueueJob& job) { begin(job); },
        [this](const client::QueueWorkerState& state) { observe(state); });
}

void WorkRun::begin(const client::QueueJob& job)
{
    using Output = UserCommand::Output;
    const Output output = settings_.outputTo ? Output::Kept
                          : settings_.json   ? Output::ToErrors
                                             : Output::Passed;
    Running& running = running_[job.lease];
    running.job = job;
    running.since.start();
    running.command =
        std::make_unique<UserCommand>(UserCommand::Settings{settings_.command, settings_.wholeMessage, output,
                                                            UserCommand::Errors::Watched},
                                      [this, lease = job.lease](const End& end) { ended(lease, end); });
    running.command->start(job.message, {{"DSMSG_ATTEMPT", QString::number(job.attempt)},
                                         {"DSMSG_KEY", job.message.key},
                                         {"DSMSG_PRIORITY", QString::number(job.message.priority)},
                                         {"DSMSG_GROUP", job.message.group}});
}

void WorkRun::ended(const QString& lease, const End& end)
{
    auto node = running_.extract(lease);
    Running& running = node.mapped();
    running.command.release()->deleteLater(); // this runs inside the command's callback
    WorkReport::Line line{running.job.message, running.job.attempt, Milliseconds(running.since.elapsed()),
                          end};
    const client::QueueResult result = resultOf(running, end);
    line.asked = result.what;
    worker_->settle(lease, result,
                    [this, line](const client::QueueOutcome& outcome) { report_.show(line, outcome); });
}

client::QueueResult WorkRun::resultOf(const Running& running, const End& end)
{
    const client::QueueJob& job = running.job;
    if (running.overTime && !end.problem.isEmpty())
        return {Do::Retry,
                (end.errors + QLatin1String("\nthe command ran longer than the queue allows")).trimmed()};
    if (hurried_ && !end.problem.isEmpty())
        return {Do::Return};
    if (end.kind == End::Kind::NotStarted)
        return {Do::Return, {}, untilNextStart};
    // Every message would fail alike, and end up dead.
    if (isNoCommand(end) && !everWorked_) {
        if (code_ == ExitCode::Ok)
            complain(QStringLiteral("the shell cannot run the command, so its messages are given back: %1")
                         .arg(printable(end.lastError)));
        code_ = ExitCode::Refused;
        worker_->stop();
        return {Do::Return};
    }
    everWorked_ = true;
    client::QueueResult result;
    if (end.problem.isEmpty()) {
        if (settings_.outputTo && !end.output.isEmpty()) {
            client::Draft draft;
            draft.sender = settings_.query.queue;
            draft.recipient = *settings_.outputTo;
            draft.key = job.message.key;
            if (job.message.priority != 0)
                draft.priority = job.message.priority;
            draft.group = job.message.group;
            draft.headers = job.message.headers;
            setOutput(draft, end.output);
            result.send.append(draft);
        }
        return result;
    }
    const bool isTemporary = end.kind == End::Kind::Exited && end.code == tryAgain;
    result.what = isTemporary ? Do::Retry : settings_.onError;
    result.reason = end.errors.isEmpty() ? QStringLiteral("the command ") + end.problem : end.errors;
    return result;
}

void WorkRun::observe(const client::QueueWorkerState& state)
{
    using Kind = client::QueueWorkerState::Kind;
    switch (state.kind) {
    case Kind::Live:
        return follow_.worked({});
    case Kind::Away:
        return follow_.failed(printable(state.reason));
    case Kind::Idle:
        if (settings_.drains)
            worker_->stop();
        return;
    case Kind::LeaseLost:
        return leaseLost(state);
    case Kind::Refused:
        complain(printable(state.reason));
        code_ = ExitCode::Refused;
        return worker_->stop();
    case Kind::Stopped:
        report_.finish();
        return QCoreApplication::exit(code_);
    }
}

void WorkRun::leaseLost(const client::QueueWorkerState& state)
{
    const auto found = running_.find(state.lease);
    if (found == running_.end())
        return;
    Running& running = found->second;
    const QString what = QStringLiteral("seq %1: ").arg(running.job.message.seq) + printable(state.reason);
    if (!state.overTime)
        return complain(what + QLatin1String(" before its command did. What the command does counts if "
                                             "nobody else has the message by then"));
    complain(what + QLatin1String(", so its command is ended"));
    running.overTime = true;
    UserCommand* command = running.command.get();
    command->signal(SIGTERM);
    QTimer::singleShot(untilKilled, command, [command] { command->signal(SIGKILL); });
}

void WorkRun::interrupt()
{
    if (settings_.drains)
        code_ = ExitCode::Interrupted;
    worker_->stop();
    secondSignal_.emplace([this] { endCommands(); });
    if (!running_.empty())
        complain(QStringLiteral("waiting for %1 to end; a second signal ends them")
                     .arg(running_.size() == 1 ? QStringLiteral("1 command")
                                               : QStringLiteral("%1 commands").arg(running_.size())));
}

void WorkRun::endCommands()
{
    code_ = ExitCode::Interrupted;
    if (running_.empty())
        return QCoreApplication::exit(code_); // only the cluster is waited for
    hurried_ = true;
    for (auto& [lease, running] : running_)
        running.command->signal(SIGTERM);
    lastResort_.start(untilKilled);
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run of `dsmsg work`: a command for each message of a queue, several at a time. The exit code of a
// command decides how its message is settled.
#pragma once

#include <map>
#include <optional>

#include "app/cli/calls/Follow.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/process/UserCommand.h"
#include "app/cli/work/PredecessorFile.h"
#include "app/cli/work/WorkReport.h"
#include "core/client/Client.h"

namespace dsmsg::cli {

class WorkRun : public QObject
{
public:
    struct Settings
    {
        client::QueueQuery query;
        QString command;           ///< for /bin/sh
        bool json = false;         ///< a line for each result
        bool wholeMessage = false; ///< the command's input is the whole message, not only the payload
        client::QueueResult::Do onError = client::QueueResult::Do::Retry;
        std::optional<QString> outputTo; ///< the recipient of each command's output
        QByteArray outputType;           ///< set: the output is sent as bytes of this type
        Milliseconds timeMax{0};         ///< of one command; 0: no limit
        bool drains = false;             ///< the run ends when no message waits
        Milliseconds connectTimeout{20000};
        bool keepsResult = false;                   ///< the output is the result of the job
        bool readsProgress = false;                 ///< see UserCommand::Settings::progress
        std::optional<Milliseconds> postponement{}; ///< after the exit code for a temporary failure
        std::optional<Milliseconds> stopTimeout{};  ///< from the first signal until the commands are ended
        bool postponesGroup = false;                ///< `postponement` is for the whole group of the job
    };

    /// `client` outlives this object.
    WorkRun(client::Client& client, Settings settings);

    /// Starts no more commands, and ends the program when all messages are settled.
    void interrupt();

private:
    struct Running
    {
        client::QueueJob job;
        std::unique_ptr<UserCommand> command; ///< null while `predecessors` is being filled
        QElapsedTimer since;
        std::unique_ptr<PredecessorFile> predecessors;
    };

    void begin(const client::QueueJob& job);
    void start(const QString& lease, const QString& problem);
    void ended(const QString& lease, const UserCommand::End& end);
    void settle(const QString& lease, const UserCommand::End& end);
    client::QueueResult resultOf(const client::QueueJob& job, const UserCommand::End& end);
    client::Draft followUp(const client::Message& cause, const QByteArray& output) const;
    void settled(WorkReport::Line line, const client::QueueOutcome& outcome);
    void observe(const client::QueueWorkerState& state);
    void leaseLost(const client::QueueWorkerState& state);
    void endCommands();
    void hurry();

    client::Client& client_;
    const Settings settings_;
    Follow follow_;
    WorkReport report_;
    Warden warden_;
    std::map<QString, Running> running_; ///< by lease
    std::optional<Interrupt> secondSignal_;
    bool away_ = false;       ///< the cluster does not answer
    bool everWorked_ = false; ///< /bin/sh has found the command
    bool interrupted_ = false; ///< by a signal, which its commands may have got, too
    ExitCode code_ = ExitCode::Ok;
    std::unique_ptr<client::QueueWorker> worker_; ///< calls this object, so it is destroyed first
};

} // namespace dsmsg::cli

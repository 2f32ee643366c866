// SPDX-License-Identifier: MIT
//
// The values that a queue and its workers exchange: a leased message, and the result of the work on it.
#pragma once

#include <functional>
#include <map>

#include "core/client/Types.h"

namespace dsmsg::client {

struct QueueQuery
{
    QString queue;                     ///< the recipient of its messages
    int atOnce = 1;                    ///< messages that the worker holds at a time, at least 1
    std::optional<Milliseconds> lease; ///< after it, a lost worker's message goes to another worker;
                                       ///< none: the queue's setting
    QString worker;                    ///< shown in the list of workers, up to 64 bytes; empty: HOST:PID
    Milliseconds wait{30000};          ///< up to 60 s: after it a worker without a message reports Idle
};

struct QueueJob
{
    Message message;
    QString lease;       ///< identifies the job in QueueWorker::settle()
    quint32 attempt = 1; ///< the first is 1
    /// The jobs of its JobOptions::after, in that order, with their results: up to 1000, or about 256 KiB.
    QList<RelatedJob> predecessors{};
    bool morePredecessors = false; ///< QueueAdmin::predecessors() has the rest
};

using JobReceiver = std::function<void(const QueueJob&)>;

/// A receiver that passes each job to the receiver of its JobOptions::name, or else to `otherwise`.
inline JobReceiver byName(std::map<QString, JobReceiver> receivers, JobReceiver otherwise)
{
    return [receivers = std::move(receivers), otherwise = std::move(otherwise)](const QueueJob& job) {
        const auto found = receivers.find(job.message.jobName);
        (found != receivers.end() ? found->second : otherwise)(job);
    };
}

/// How the receiver of a webhook has answered. The cluster keeps it with the attempt.
struct ReceiverAnswer
{
    int status = 0; ///< 0: it has not answered
    Milliseconds duration{0};
    QString body{};                           ///< up to 512 bytes of UTF-8
    std::optional<Milliseconds> retryAfter{}; ///< Retry: the least delay, up to a day
    std::optional<Milliseconds> pause{};      ///< of all jobs of an endpoint, up to a day
};

struct QueueResult
{
    enum class Do
    {
        Done,
        Return, ///< the work was not begun, or is put off for `after`: does not count as an attempt
        Retry,  ///< the work failed, and a retry may succeed
        Dead,   ///< the work will always fail
    };
    Do what = Do::Done;
    QString reason{};                    ///< of Retry and Dead; beyond 4 KiB, its middle is left out
    std::optional<Milliseconds> after{}; ///< Return and Retry: the delay; none: the queue's setting
    /// Follow-up messages: up to 250 000, and 48 MiB. They are stored with the result, whole or not at all. A
    /// refusal fails the attempt. They may be a graph; above 10 000, list predecessors first, as
    /// parallelThen() does.
    QList<Draft> send{};
    QByteArray result{}; ///< Done: one JSON value of up to 64 KiB, which the job keeps; empty: none
    /// The webhook receiver's answer. Unless all nodes run release 1.1, only `retryAfter` counts, as `after`.
    std::optional<ReceiverAnswer> answer{};
    /// Return and Retry with `after`: no job of this job's group is handed out for so long. Unless all nodes
    /// run release 1.2, only this job is put off.
    bool wholeGroup = false;
};

struct QueueOutcome
{
    enum class State
    {
        Done,
        Waiting,   ///< for its next attempt
        Dead,      ///< until it is revived
        Lost,      ///< the result came too late and is ignored, or no node confirmed it after stop()
        Cancelled, ///< while it ran
    };
    State state = State::Done;
    QString reason{}; ///< set when the state differs from the requested one
    QStringList notStored{}; ///< ids of follow-up messages that were already in use
};

} // namespace dsmsg::client

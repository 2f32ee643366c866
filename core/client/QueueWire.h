// SPDX-License-Identifier: MIT
//
// The requests and answers of /queue/{name}/take and /settle (API.md).
#pragma once

#include <list>
#include <vector>

#include "core/base/Result.h"
#include "core/client/QueueJob.h"

namespace dsmsg::client {

/// The longest QueueResult::after that a node accepts.
inline constexpr Milliseconds afterMax = std::chrono::hours(24 * 365);

inline constexpr std::size_t resultsPerRequest = 500;
inline constexpr qsizetype bytesPerRequest =
    qsizetype{180} * 1024; ///< a request takes no further result once it is this large

struct JobsAnswer
{
    struct Taken
    {
        QueueJob job;
        Milliseconds expiresIn{0};
        std::optional<Milliseconds> timeLeft; ///< until its max_time
    };
    struct Counted
    {
        QString lease;
        bool lost = false;
        QueueOutcome outcome;
        Milliseconds expiresIn{0}; ///< of a lease that was extended
        bool isCancelled = false;  ///< the lease is `lost` because the job was cancelled
    };
    std::list<Taken> taken;
    std::vector<Counted> results; ///< in the order of the request
    QStringList takenIds;         ///< of follow-up messages that were not stored
    bool acceptsReports = false;  ///< with `taken`: all nodes support checks, progress and results
    bool acceptsGraphs = false;   ///< with `taken`: all nodes support JobOptions::after, and put groups off
    bool acceptsFlows = false;    ///< with `taken`: all nodes support `sends` and `stopping`
};

/// Reads the body of a 200 of either route, or of a 409 of /settle. Corrupt: the body is malformed.
Result<JobsAnswer> readJobsAnswer(const QByteArray& body);

/// Gives an unnamed worker the name of its process. The cluster keeps suspect jobs apart by that name.
QueueQuery withWorkerName(QueueQuery query);
/// The JSON members of a take request.
QByteArray takeMembers(const QueueQuery& query, int max, const QString& takeId);
/// An element of `results`. `progress`: one JSON value; empty: none. `saysSends`: see
/// JobsAnswer::acceptsFlows.
QByteArray resultBody(const QString& lease, const QueueResult& result, const QByteArray& progress = {},
                      bool saysSends = false);
/// With `stoppingFor`, it says that the handler was told to stop, and still runs.
QByteArray extensionBody(const QString& lease, const QByteArray& progress = {},
                         std::optional<Milliseconds> stoppingFor = {});
QByteArray checkBody(const QString& lease);
/// Why a node would refuse `json` as the result or the progress of a job; empty: it is valid.
QString flawOfValue(const char* name, const QByteArray& json, qsizetype bytesMax);

/// Gives each follow-up message an id, and the form that /settle takes.
QList<Draft> asOutput(QList<Draft> drafts);

/// Logs an event for which the program has no receiver.
void logJob(const QString& msgId, const char* what, const QString& reason);

} // namespace dsmsg::client

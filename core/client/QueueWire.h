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
};

/// Reads the body of a 200 of either route, or of a 409 of /settle. Corrupt: the body is malformed.
Result<JobsAnswer> readJobsAnswer(const QByteArray& body);

/// Gives an unnamed worker the name of its process. The cluster keeps suspect jobs apart by that name.
QueueQuery withWorkerName(QueueQuery query);
/// The JSON members of a take request.
QByteArray takeMembers(const QueueQuery& query, int max, const QString& takeId);
/// An element of `results`. `progress`: one JSON value; empty: none.
QByteArray resultBody(const QString& lease, const QueueResult& result, const QByteArray& progress = {});
QByteArray extensionBody(const QString& lease, const QByteArray& progress = {});
QByteArray checkBody(const QString& lease);
/// Why a node would refuse `json` as the result or the progress of a job; empty: it is valid.
QString flawOfValue(const char* name, const QByteArray& json, qsizetype bytesMax);

/// Prepares the follow-up messages of the message with the id `cause`. Each gets the form that /settle takes
/// and, if it has no id, one that is the same for each attempt.
QList<Draft> named(QList<Draft> drafts, const QString& cause);

/// Logs an event for which the program has no receiver.
void logJob(const QString& msgId, const char* what, const QString& reason);

} // namespace dsmsg::client

// SPDX-License-Identifier: MIT
//
// The requests and answers of /queue/{name}/take and /settle (API.md).
#pragma once

#include <vector>

#include "core/base/Result.h"
#include "core/client/QueueJob.h"

namespace dsmsg::client {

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
    };
    std::vector<Taken> taken;
    std::vector<Counted> results; ///< in the order of the request
};

/// Reads the body of a 200 of either route, or of a 409 of /settle. Corrupt: the body is malformed.
Result<JobsAnswer> readJobsAnswer(const QByteArray& body);

/// Gives an unnamed worker the name of its process. The cluster keeps suspect jobs apart by that name.
QueueQuery withWorkerName(QueueQuery query);
/// The JSON members of a take request.
QByteArray takeMembers(const QueueQuery& query, int max, const QString& takeId);
/// An element of `results`.
QByteArray resultBody(const QString& lease, const QueueResult& result);
QByteArray extensionBody(const QString& lease);

/// Prepares the follow-up messages of the message with the id `cause`. Each gets the form that /settle takes
/// and, if it has no id, one that is the same for each attempt.
QList<Draft> named(QList<Draft> drafts, const QString& cause);

} // namespace dsmsg::client

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The states of a job after a lease that has not succeeded.
#pragma once

#include "core/queues/QueueRequests.h"
#include "core/queues/dispatch/JobTerms.h"

namespace dsmsg::queues {

/// The job after its lease, waiting until `at` or dead since then.
inline Job released(const Job& job, JobState state, UnixTime at, std::string reason)
{
    return {job.seq, state, job.attempts, job.lease, job.key, 0, {}, at, std::move(reason)};
}

inline Job waiting(const Job& job, UnixTime now, Duration pause, std::string reason)
{
    Job next = released(job, JobState::Waiting, now + pause, std::move(reason));
    next.time = pause;
    return next;
}

inline Job failed(const Job& job, const JobTerms& terms, UnixTime now, std::optional<Duration> after,
                  std::string reason)
{
    if (terms.isLast(job.attempts))
        return released(job, JobState::Dead, now, std::move(reason));
    return waiting(job, now, after.value_or(terms.pauseAfter(job.attempts)), std::move(reason));
}

/// The pause that the worker asks for, or else the backoff; at least the Retry-After of a webhook's receiver.
inline Duration pauseFor(const JobResult& result, const JobTerms& terms, std::uint32_t attempt)
{
    return std::max(result.after.value_or(terms.pauseAfter(attempt)),
                    result.answer ? result.answer->retryAfter : Duration::zero());
}

} // namespace dsmsg::queues

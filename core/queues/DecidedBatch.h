// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the dispatcher has decided on one batch of requests. It goes from the apply thread to the Raft thread.
#pragma once

#include <span>

#include "core/messaging/Orders.h"
#include "core/queues/QueueRequests.h"

namespace dsmsg::queues {

/// The terms on which a waiting take can be offered a new message, without a batch (replica::QueueOffers).
struct Standby
{
    LogIndex seen; ///< the queue had no ready job after this entry; 0: the take gets no offer
    Duration lease{};
    std::uint64_t number = 0; ///< of the lease; every later lease of that job has a higher one
    bool allowsAhead = false; ///< the first attempt is not the last; see TakeJobs::ahead
};

/// When a request is answered.
enum class When : std::uint8_t
{
    Now,
    Applied,   ///< when the entry of this batch is applied
    NextBatch, ///< this batch had no room for the request, or did not finish it: repeat it at once
    Later      ///< no job is ready: repeat the take when the queue has news
};

/// Messages that join a flow. Their positions count among the messages of one request.
struct Joiners
{
    FlowChange change;
    // What they inherit.
    std::string group{};
    std::string ref{};

    /// Gives the group and the reference to the members that have none.
    void bequeath(std::span<messaging::Draft> drafts) const;
};

struct Reply
{
    When when = When::Now;
    QueueAnswer answer{};
    std::optional<QueueRequest> rest{}; ///< with Applied or NextBatch: the request that continues this one
    Standby standby{};                  ///< with Later
    std::vector<Joiners> joiners{};     ///< with Applied
};

struct DecidedBatch
{
    std::vector<Reply> replies;               ///< one for each request, in their order
    std::vector<messaging::Order> operations; ///< for one log entry
    std::vector<messaging::Draft> messages;   ///< the leader's own, such as ticks; for the same entry
    std::vector<Joiners> joiners;             ///< among `messages`
    std::vector<std::string> news;            ///< queues that may have a job for a waiting take
    std::vector<std::string> warnings;        ///< for the operator
    std::optional<Instant> due;               ///< when the next batch is needed even without a request
    std::optional<UnixTime> nextTick;         ///< from then on a batch with QueueTime::maySend is needed
    std::size_t handedOut = 0;                ///< the number of jobs that it leases or reopens
    bool ranDry = false;                      ///< a take has found no job
    bool isExclusive = false;                 ///< the next batch must wait until this one is applied

    /// Moves the messages of the entry out of the requests and `messages`, and completes `operations`.
    std::vector<messaging::Draft> takeMessages(std::span<QueueRequest> requests);
};

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests to a leader's queues that have no answer yet. Each is in exactly one place: ready for the next
// batch or waiting for a job, both here, or taken out into a batch or an offer. Wherever it is, it ends by
// answer().
//
// A large request holds the apply thread for long, and cannot be sliced. So only one is ready at a time, and
// tokens take turns. If others have come meanwhile, the next large one waits as long as the last one took.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "core/queues/DecidedBatch.h"
#include "core/replica/Engine.h"
#include "core/replica/Settings.h"
#include "core/replica/Workload.h"

namespace dsmsg::replica {

struct PendingRequest
{
    using Respond = std::function<void(queues::QueueAnswer&&)>;

    queues::QueueRequest request;
    Respond respond;
    Instant waitEnd;               ///< a take waits for a job until then
    Instant deadline;              ///< the request times out then, unless it is in a batch
    std::size_t sentBytes;         ///< of the messages that it sends; their copies count, too
    messaging::TokenPtr principal; ///< as in `request`, which is moved out during a batch
    queues::Standby standby{};     ///< of a waiting take
    LogIndex after{};              ///< it is early until this entry is applied
    bool hasLargeTurn = false;     ///< it is the one large request that may be ready

    bool isCancelled() const
    {
        const auto* take = std::get_if<queues::TakeJobs>(&request);
        return take != nullptr && take->isCancelled();
    }
};

class UnansweredRequests
{
public:
    UnansweredRequests(Engine& engine, const Settings& settings, Workload& workload)
        : engine_(engine)
        , settings_(settings)
        , workload_(workload)
    {
    }

    std::size_t count() const { return count_; }
    /// Why this principal can add no request now; none: it can.
    std::optional<Error> noRoomFor(const messaging::TokenPtr& principal) const;
    /// The request is ready once the entry `after` is applied.
    void add(queues::QueueRequest request, PendingRequest::Respond respond, std::size_t sentBytes,
             bool isLarge, LogIndex after);
    /// Gives the next large request its turn, from nextLarge() on.
    void releaseLarge();
    Instant nextLarge() const { return large_.empty() ? Instant::max() : nextLarge_; }
    void applied(LogIndex index);
    void answer(const PendingRequest& pending, queues::QueueAnswer&& result);
    /// Takes out the large, the early, the ready and the waiting requests.
    std::vector<PendingRequest> takeAll();

    const std::deque<PendingRequest>& ready() const { return ready_; }
    /// Takes out the first ready request, which there must be.
    PendingRequest takeReady();
    /// Makes a request ready again.
    void askAgain(PendingRequest pending);
    /// As askAgain(), for the `rest` of a request that takes several batches.
    void continueWith(PendingRequest pending, queues::QueueRequest rest);
    /// Fails the ready requests that send messages or store the result of a job.
    void refuseOutputs(const Error& why);
    /// Fails the large, the early and the ready requests whose deadline has passed.
    void expireReady(Instant now);

    using Takers = std::map<std::string, std::deque<PendingRequest>>;
    const Takers& waitingTakers() const { return waitingTakers_; }
    /// Lets a take wait for a job.
    void park(PendingRequest take);
    /// Takes out the take that has waited longest at the queue. There must be one.
    PendingRequest unpark(const std::string& queue);
    /// Answers the waiting takes whose wait is over, or whose client has left, without a job.
    void expireTakers(Instant now);

private:
    struct LargeTurn
    {
        Instant began{};
        std::uint64_t smallRequests = 0; ///< of the Workload, then
        messaging::TokenPtr principal{};
    };

    void makeReady(PendingRequest pending);
    void endLargeTurn();

    Engine& engine_;
    const Settings& settings_;
    Workload& workload_;
    /// The large requests that wait for their turn, the oldest first.
    std::deque<PendingRequest> large_;
    LargeTurn lastLarge_;
    Instant nextLarge_{}; ///< max: the last one is unanswered
    /// The requests that wait for an entry, ascending by it.
    std::deque<PendingRequest> early_;
    /// The requests for the next batches, in the order in which they will be served.
    std::deque<PendingRequest> ready_;
    /// By queue, the takes that the dispatcher had no job for, the oldest first. No list is empty.
    Takers waitingTakers_;
    /// All requests between add() and answer(), also those that are taken out. noRoomFor() bounds it.
    std::size_t count_ = 0;
    /// The part of `count_` that each token has, by its name. No count is 0.
    std::map<std::string, std::size_t> countByToken_;
};

} // namespace dsmsg::replica

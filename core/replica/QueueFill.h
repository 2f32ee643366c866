// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the queues that take no more messages (QueueLimits.h). The queue state learns of a delayed message
// only when a take passes over it, which is too late to refuse it, so delayed messages are counted here as
// they are applied. The count is not replicated: those from before the start are counted once their recipient
// gets another one. Belongs to the apply thread.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/messaging/StateMachine.h"
#include "core/replica/QueueLimits.h"

namespace dsmsg::replica {

/// A queue that takes no further delayed message.
struct FullQueue
{
    std::size_t waiting = 0; ///< delayed or leased messages, and busy keys
    std::size_t dead = 0;
    bool ofDead = false;             ///< dead messages alone fill it: it takes no message at all
    std::optional<UnixTime> until{}; ///< a delayed message is due then, and the queue is to be counted again
};
using FullQueues = std::map<std::string, FullQueue, std::less<>>;

class QueueFill
{
public:
    /// The queue state outlives this object.
    QueueFill(const messaging::QueueState& queues, const SharedBound& accepted)
        : queues_(queues)
        , accepted_(accepted)
    {
    }

    /// The state had the messages up to `last` when it was loaded.
    void loaded(Seq last) { loaded_ = last; }
    void applied(const messaging::AppliedEntry& entry);
    /// Counts some more of the messages from before the start: far more than were applied since the last
    /// call.
    Result<void> countEarlier(messaging::MessageReader& reader, UnixTime now);
    /// Messages that are due at `now` are no longer counted as delayed.
    void advance(UnixTime now);
    FullQueues full() const;

private:
    struct Delayed
    {
        std::size_t messages = 0;
        std::map<UnixTime, std::size_t> bySecond; ///< never empty
    };
    using Counts = std::map<std::string, Delayed, std::less<>>;

    /// The messages of one recipient that are still to be counted, newest first.
    struct Uncounted
    {
        Seq after;
        Seq before;
        std::size_t pagesLeft = 0;
    };

    void add(const messaging::DelayedMessage& message);
    void beginCount(const std::string& recipient);
    /// Stops counting the messages that are due at `now` or before.
    void drop(Counts::iterator queue, UnixTime now);

    const messaging::QueueState& queues_;
    const SharedBound accepted_;
    Counts delayed_;                                    ///< by recipient; at most messaging::queuesMax
    std::set<std::pair<UnixTime, std::string>> firsts_; ///< when the first message of each is due
    std::size_t total_ = 0;
    Seq loaded_;
    std::set<std::string, std::less<>>
        met_; ///< recipients whose count has begun; at most messaging::queuesMax
    std::map<std::string, Uncounted, std::less<>> uncounted_;
    std::size_t fresh_ = 0; ///< delayed messages applied since the last countEarlier()
};

} // namespace dsmsg::replica

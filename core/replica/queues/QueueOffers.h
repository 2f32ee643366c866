// SPDX-License-Identifier: GPL-3.0-or-later
//
// Offers: a plain job for a waiting take is stored and leased by one entry, without a batch of the
// dispatcher. That is right only while the queue is as the dispatcher saw it when it let the take wait:
// empty, and without limits. So a job that is stored without an offer, and any change by an operator, ends
// the offers until the dispatcher has seen the take again.
#pragma once

#include <array>

#include "core/replica/Leadership.h"
#include "core/replica/queues/Offering.h"
#include "core/replica/queues/UnansweredRequests.h"

namespace dsmsg::replica {

class QueueOffers final : public Offering
{
public:
    QueueOffers(Engine& engine, Leadership& leadership, UnansweredRequests& requests)
        : engine_(engine)
        , leadership_(leadership)
        , requests_(requests)
    {
    }

    std::vector<messaging::Order> offer(std::span<const messaging::Message> messages) override;
    void proposed(const raft::Proposed* at) override;
    void bypass(std::span<const messaging::Message> messages, LogIndex at) override;
    void bypassAll(LogIndex at) override { outdated_.fill(at); }
    /// The takes of the queue get no offer until the dispatcher has seen them after that entry.
    void outdate(std::string_view queue, LogIndex at);

    bool isEmpty() const { return offered_.empty(); }
    /// Whether the dispatcher must know all offers before it decides on the request.
    bool awaitsOffers(const queues::QueueRequest& request) const;
    /// Pauses the offers if a ready request awaitsOffers(). False: the next batch must wait for those in the
    /// log.
    bool prepareBatch();
    /// Ends the pause, because the dispatcher has decided.
    void resume() { isPaused_ = false; }

    /// Answers the takes whose leases are in the entry. False: the entry is later than all offers.
    bool applied(const messaging::AppliedEntry& entry);
    /// Fails the takes whose offers were made by `time`.
    void expireUpTo(Instant time);
    /// Ends all offers, and appends their takes.
    void takeAll(std::vector<PendingRequest>& takes);

private:
    /// A take whose leases are in the entry of their messages.
    struct Offered
    {
        PendingRequest pending;
        std::vector<messaging::StoredMessage> messages; ///< numbered as in a messaging::JobOffer
        Instant since;                                  ///< when the offer was made
        UnixTime expires;                               ///< the end of its leases
        LogIndex index{};                               ///< of its entry; 0 between offer() and proposed()
    };

    /// Offers the queue's messages, at `positions` in `messages`, to waiting takes. False: some are left.
    bool offerTo(const std::string& queue, std::span<const std::size_t> positions,
                 std::span<const messaging::Message> messages, std::vector<messaging::Order>& operations);
    /// Takes out the first waiting take, if it can get an offer.
    std::optional<PendingRequest> takeStandby(const std::string& queue);
    LogIndex& outdatedBefore(std::string_view queue);

    Engine& engine_;
    Leadership& leadership_;
    UnansweredRequests& requests_;
    /// The offers whose takes have no answer yet, in the order of the log.
    std::deque<Offered> offered_;
    /// The last entry that may have given a queue a ready job or a limit, by a hash of its name. A take gets
    /// an offer only if its Standby::seen is at least that. So a collision only costs an offer.
    std::array<LogIndex, 256> outdated_{};
    /// The places in `outdated_` that get the index of the entry being proposed. proposed() empties it.
    std::vector<LogIndex*> bypassed_;
    /// The last entry with an offer in this leadership, also if its takes have timed out.
    LogIndex lastOffer_;
    /// True from prepareBatch() to resume() if a request awaitsOffers(), so that the offers in the log drain.
    bool isPaused_ = false;
};

} // namespace dsmsg::replica

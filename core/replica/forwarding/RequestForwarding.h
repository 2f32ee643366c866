// SPDX-License-Identifier: GPL-3.0-or-later
//
// Brings the requests of this node's clients to the leader, whichever node that is, and repeats them through
// an election. A request whose outcome is unknown is repeated only if carrying it out twice does no harm.
//
// Links may lose messages. So this node tells the leader twice a second which answers it still awaits, and at
// once when a client has left (RequestServing.h).
#pragma once

#include <map>
#include <memory>

#include "core/replica/Leadership.h"
#include "core/replica/forwarding/RequestServing.h"

namespace dsmsg::replica {

class RequestForwarding final : public Part
{
public:
    /// Ids are counted from `first`, another number in each run: a leader may still answer an earlier run.
    RequestForwarding(Engine& engine, const Leadership& leadership, RequestServing& serving, ServerId self,
                      CorrelationId first)
        : engine_(engine)
        , leadership_(leadership)
        , serving_(serving)
        , self_(self)
        , nextId_(first)
    {
    }

    void handle(const ToLeader& call, AnswerTo<ToLeader> answer);

    void received(ServerId from, ForwardedAnswer forwarded);
    void received(ServerId from, const UnknownRequests& unknown);
    void lost(ServerId peer);

    void applied(const StateReport&) override { releaseDelayed(); }
    bool waits() const override { return !open_.empty(); }
    void expire(Instant now) override;
    void stop(const std::string& why) override;

private:
    /// A request without an answer.
    struct Open
    {
        CorrelationId id = 0;
        LeaderRequest request;
        Requester requester;
        AnswerTo<ToLeader> answer; ///< empty once it is called
        Instant waitEnds;          ///< of a take that waits for messages
        Instant retriesEnd;
        ServerId holder{}; ///< this node, or the leader that it was sent to; none: it waits for `due`
        Instant given{};   ///< when it was given to the holder
        Instant due{};     ///< the next attempt; with a holder, the timeout
        bool cancelled = false;
        bool hasOwnTakeId = false; ///< the client gave none
    };
    using OpenPtr = std::shared_ptr<Open>;

    /// An answer that the front completes from this node's state, which must first be as new as the leader's.
    struct Delayed
    {
        OpenPtr open;
        LeaderAnswer answer;
        LogIndex applied;
    };

    void attempt(const OpenPtr& open);
    void answered(const OpenPtr& open, LeaderAnswer answer);
    /// Schedules another attempt, or answers with `why` if no time is left.
    void retry(const OpenPtr& open, Error why);
    void outcomeUnknown(const OpenPtr& open, const char* why);
    void finish(const OpenPtr& open, LeaderAnswer answer);
    void giveBack(const queues::TakeJobs& take, const queues::TakenJobs& taken);
    void watchHolder(const OpenPtr& open, Instant now);
    void releaseDelayed();
    void remind(ServerId leader);
    /// The open requests that meet the condition. It is a copy, because handling one may finish others.
    template <class Condition>
    std::vector<OpenPtr> openWhere(const Condition& condition) const;
    bool isAway(const Open& open) const { return open.holder && open.holder != self_; }

    Engine& engine_;
    const Leadership& leadership_;
    RequestServing& serving_;
    const ServerId self_;
    CorrelationId nextId_;
    std::map<CorrelationId, OpenPtr> open_;
    std::vector<Delayed> delayed_;
    Instant reminded_;
};

} // namespace dsmsg::replica

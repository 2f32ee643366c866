// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tracks all submissions until they are answered. Those marked `forward` are forwarded to the leader, and
// repeated under the same ids until their outcome is known; a leader also does so with those that it could
// not complete. Submissions that peers forward go to the log like those of this node's own clients.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/replica/Leadership.h"
#include "core/replica/forwarding/PeerMessage.h"

namespace dsmsg::replica {

class Forwarding final : public Part
{
public:
    /// `toLog` receives the submissions for this node's log; their outcomes come back by settled().
    /// Correlation ids count from `first`, which differs in each run: a leader may still answer submissions
    /// of an earlier run.
    Forwarding(Engine& engine, const Leadership& leadership, ServerId self, Duration timeout,
               CorrelationId first, std::function<void(std::vector<Submission>)> toLog);

    void submit(std::vector<Submission> submissions) { accept({false, std::move(submissions)}, {}); }
    void settled(std::vector<Outcome> outcomes) { told(self_, std::move(outcomes)); }
    void received(ServerId from, Forwarded forwarded);
    void received(ServerId from, Returned returned) { told(from, std::move(returned.outcomes)); }
    void lost(ServerId peer);

    void endTurn() override;
    bool waits() const override { return away_ > 0; }
    void expire(Instant now) override;
    void stop(const std::string& why) override;

private:
    /// A submission without an answer.
    struct Open
    {
        ServerId client;                  ///< the peer that forwarded it; none: this node's front
        CorrelationId token = 0;          ///< as the client knows it
        std::unique_ptr<Submission> kept; ///< a copy to forward; null: it must stay here
        Instant since;
        ServerId holder;              ///< this node or a leader; none: it waits for a leader
        std::optional<Instant> given; ///< when it was last sent to a leader
        bool maybeStored = false;     ///< an earlier holder may have stored it
        bool answered = false;
    };

    void accept(Forwarded forwarded, ServerId client);
    void passOn(const raft::Member& leader, std::vector<CorrelationId> tokens);
    void told(ServerId by, std::vector<Outcome> outcomes);
    /// `maybeStored`: the holder has not ruled out that it stored the message.
    void takeBack(CorrelationId token, Open& open, bool maybeStored);
    void answer(Open& open, SendResult&& result);
    void giveUp(Open& open, SendResult result);
    void answerAll(const std::vector<CorrelationId>& tokens, const SendResult& result);
    void deliver();
    SendResult whatIsKnown(const Open& open) const;
    bool isAway(const Open& open) const { return !open.answered && open.holder != self_; }
    Open* find(CorrelationId token);
    template <class Visit>
    void eachAway(const Visit& visit);

    Engine& engine_;
    const Leadership& leadership_;
    const ServerId self_;
    const Duration timeout_;
    const std::function<void(std::vector<Submission>)> toLog_;
    std::deque<Open> open_;                            ///< by consecutive correlation ids
    CorrelationId first_;                              ///< the id of the first in `open_`
    std::vector<CorrelationId> waiting_;               ///< for a leader
    Instant pausedUntil_;                              ///< after a temporary refusal
    std::size_t away_ = 0;                             ///< submissions that this node's log does not hold
    std::map<ServerId, std::vector<Outcome>> answers_; ///< by client
};

} // namespace dsmsg::replica

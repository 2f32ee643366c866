// SPDX-License-Identifier: GPL-3.0-or-later
//
// Everybody's messages until they are answered. Those whose clients do not ask who leads are passed on to the
// leader, and repeated under the same ids until it is known what became of them; a leader does so, too, with
// those that it could not bring to an end. What peers pass on goes to the log like the messages of this
// node's own clients.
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
    /// `toLog` takes what is for this node's log; settled() hears what became of it. Tokens are counted from
    /// `first`, another number in each run: a leader may still answer what an earlier one passed on.
    Forwarding(Engine& engine, const Leadership& leadership, ServerId self, Duration patience,
               CorrelationId first, std::function<void(std::vector<Submission>)> toLog);

    void submit(std::vector<Submission> submissions) { take({false, std::move(submissions), true}, {}); }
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
        ServerId client;                  ///< the peer that passed it on; none: this node's front
        CorrelationId token = 0;          ///< as the client knows it
        std::unique_ptr<Submission> kept; ///< to be passed on; null: it may only stay here
        Instant since;
        ServerId holder;              ///< who has it: this node's log, or a leader; none: it waits for one
        std::optional<Instant> given; ///< to a leader, the last time
        bool maybeStored = false;     ///< a holder before this one did not say that it is not
        bool readsDenied = true;      ///< false: the client is a node of an earlier version
        bool answered = false;
    };

    void take(Forwarded forwarded, ServerId client);
    void passOn(const raft::Member& leader, std::vector<CorrelationId> tokens);
    void told(ServerId by, std::vector<Outcome> outcomes);
    /// `maybeStored`: whoever had it has not said that nothing came of it.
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
    const Duration patience_;
    const std::function<void(std::vector<Submission>)> toLog_;
    std::deque<Open> open_;                            ///< by token, one after the other
    CorrelationId first_;                              ///< of the first of them
    std::vector<CorrelationId> waiting_;               ///< for a leader
    Instant pausedUntil_;                              ///< a leader took nothing
    std::size_t away_ = 0;                             ///< not with this node's log
    std::map<ServerId, std::vector<Outcome>> answers_; ///< by client
};

} // namespace dsmsg::replica

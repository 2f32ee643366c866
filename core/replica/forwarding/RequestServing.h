// SPDX-License-Identifier: GPL-3.0-or-later
//
// The leader's half of forwarded requests. It checks the client's right by its own tokens, carries the
// request out, and sends the answer back. A take that waits for messages is cancelled when its client has
// left, when its token is revoked, or when its node is no longer heard.
#pragma once

#include <map>

#include "core/replica/Reads.h"
#include "core/replica/Screening.h"
#include "core/replica/forwarding/PeerMessage.h"

namespace dsmsg::replica {

class RequestServing final : public Part
{
public:
    /// Gives a request to the part that handles it.
    using Execute = std::function<void(const LeaderRequest&, AnswerTo<ToLeader>)>;

    /// The interval at which a node reminds the leader of the answers that it awaits.
    static constexpr Milliseconds reminderInterval{500};

    RequestServing(Engine& engine, const Screening& screening, Reads& reads, const Settings& settings,
                   Execute execute)
        : engine_(engine)
        , screening_(screening)
        , reads_(reads)
        , settings_(settings)
        , execute_(std::move(execute))
    {
    }

    /// Serves a request of this node's own client. If the node does not lead, it answers Redirected or Busy.
    void serve(LeaderRequest request, const Requester& requester, AnswerTo<ToLeader> answer);

    void received(ServerId from, ForwardedRequest forwarded);
    void received(ServerId from, AwaitedRequests awaited);
    void lost(ServerId peer);

    void applied(const StateReport& report) override;
    bool waits() const override { return !peers_.empty(); }
    void expire(Instant now) override;

private:
    struct Served
    {
        Requester requester;
        std::shared_ptr<std::atomic<bool>> cancelled; ///< null unless the request may wait
    };
    struct Peer
    {
        std::map<CorrelationId, Served> served; ///< never empty
        Instant heard;
    };

    void readWhenFresh(LeaderRequest request, AnswerTo<ToLeader> answer);
    void reply(ServerId to, CorrelationId id, LeaderAnswer answer);

    Engine& engine_;
    const Screening& screening_;
    Reads& reads_;
    const Settings& settings_;
    const Execute execute_;
    std::map<ServerId, Peer> peers_;
    std::shared_ptr<const messaging::Access> access_; ///< the tokens of the last check of the takes
};

} // namespace dsmsg::replica

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Carries whole HTTP requests to the leader's front and its answers back, while a member runs a version that
// takes no typed requests (api/LegacyRelay.h). In the Raft thread.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "core/base/Clock.h"
#include "core/net/PeerHub.h"
#include "core/node/Requests.h"

namespace dsmsg::node {

/// net::OpaqueFrame::kind
enum class FrameContent : std::uint64_t
{
    Messages = 1, ///< replica::PeerMessage
    Request = 2,
    Answer = 3,
};

class RelayedRequests
{
public:
    using Answer = std::function<void(std::string)>;
    /// Answers requests of other nodes' fronts, later and from any thread; `answer` may be dropped.
    using Front = std::function<void(std::string request, Answer answer)>;

    /// Both outlive it. `post` runs a function in this thread, unless it has ended.
    RelayedRequests(net::PeerHub& hub, const Clock& clock, std::function<void(std::function<void()>)> post)
        : hub_(hub)
        , clock_(clock)
        , post_(std::move(post))
    {
    }

    void setFront(Front front) { front_ = std::move(front); }
    void run(ServerId leader, std::string_view request, const replica::AnswerTo<RelayToLeader>& answer);
    void received(ServerId from, const net::OpaqueFrame& frame);
    /// Fails the requests that were sent to that node: their outcome is unknown.
    void lost(ServerId leader);
    /// Fails the requests that have timed out: their outcome is unknown.
    void expire();
    void stop();

private:
    struct Open
    {
        ServerId leader;
        Instant deadline;
        replica::AnswerTo<RelayToLeader> answer;
    };
    template <class Condition>
    void giveUp(const Condition& condition, const char* why);
    void serve(ServerId from, std::uint64_t number, std::string request);

    net::PeerHub& hub_;
    const Clock& clock_;
    const std::function<void(std::function<void()>)> post_;
    Front front_;
    std::map<std::uint64_t, Open> open_;
    std::uint64_t lastNumber_ = 0;
};

} // namespace dsmsg::node

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shares the deliverers' requests and bytes among the owners of endpoints, by the rule of messaging::Stock.
// An endpoint without an owner counts as its own. The endpoints of an owner that has its share wait here, and
// cost a take nothing.
//
// A backlog that is handed out at once keeps the leader and a deliverer busy for up to a second. So while
// others have events, too, the load of an owner grows along a ramp. Replacing a request that has ended is not
// growth.
#pragma once

#include <deque>

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class DelivererShares
{
public:
    explicit DelivererShares(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Counts the requests of an endpoint anew.
    void recount(const std::string& queue);
    /// Learns from a take how many requests the deliverers can make at once.
    void offered(std::size_t free);
    /// How many of `wanted` further requests the endpoint's owner may have. With fewer the endpoint waits
    /// here.
    std::size_t grant(const std::string& queue, std::size_t wanted);
    void handedOut(const Decision& decision, Seq seq);
    /// A waiting endpoint whose owner may have more requests again; none: there is no such one.
    std::optional<std::string> nextToGoOn();
    /// When nextToGoOn() may have more, although no request has ended.
    UnixTime nextStep() const;

private:
    struct Load
    {
        std::size_t requests = 0;
        std::size_t bytes = 0;
        // Of a party: the weight that its ramp has reached, and when.
        double ceiling = 0;
        Instant raised{};
    };
    struct Endpoint
    {
        std::string party{};
        std::size_t requests = 0;
        /// The sizes of the large events among the requests. A new leader does not know earlier ones.
        std::vector<std::pair<Seq, std::size_t>> large{};
    };
    struct Line
    {
        std::deque<std::string> order{};
        std::set<std::string> queues{};
    };

    std::string partyOf(const std::string& queue) const;
    std::size_t allowance(const std::string& party);
    /// How many more requests the ramp of a party admits.
    std::size_t climb(const std::string& party);
    /// Adds the load of an endpoint to its party and to the total, or with -1 subtracts it.
    void count(const Endpoint& endpoint, int sign);

    OpenBatch& batch_;
    std::map<std::string, Endpoint, std::less<>> busy_; ///< the endpoints with requests, by their queues
    std::map<std::string, Load> parties_;               ///< the sums of `busy_`
    Load total_;
    std::map<std::string, Line> waiting_; ///< by party
    /// The most requests that deliverers have offered to make, in this period and in the one before. A take
    /// that has waited names too few, and a deliverer may be gone.
    std::array<std::size_t, 2> capacity_{};
    Instant periodEnds_{};
    /// The last two parties that have got a request, the later first, and when.
    std::array<std::pair<std::string, Instant>, 2> served_{};
    bool isClimbing_ = false; ///< a ramp has held back a request of this take
};

} // namespace dsmsg::queues

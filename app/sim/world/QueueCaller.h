// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks any node about queues, follows redirects, and repeats a request that fails or gets no answer.
#pragma once

#include <functional>

#include "app/sim/world/Lab.h"
#include "app/sim/world/SimProcess.h"
#include "core/base/Random.h"

namespace dsmsg::sim {

class QueueCaller
{
public:
    /// Carries a request to a node and the answer back; either may be lost.
    using Call = std::function<void(int slot, const replica::LeaderRequest&, const JobsAnswer&)>;

    QueueCaller(Lab& lab, int nodes, Call call)
        : lab_(lab)
        , nodes_(nodes)
        , call_(std::move(call))
        , random_(lab.dice())
    {
    }

    /// Calls `then` with the result, unless the request fails and so do all `repeats`.
    template <class Request, class Then>
    void ask(const Request& request, int repeats, Then then)
    {
        send(request, leader_, repeats,
             [then](const replica::LeaderAnswer& told) { then(std::get<replica::ResultOf<Request>>(told)); });
    }

    /// Counts the tries to settle jobs that were given up, and may yet reach a leader.
    std::uint64_t abandoned() const { return abandoned_; }

private:
    using Told = std::function<void(const replica::LeaderAnswer&)>;
    void send(const replica::LeaderRequest& asked, int slot, int repeats, const Told& answer);

    Lab& lab_;
    const int nodes_;
    const Call call_;
    Random random_;
    std::uint64_t abandoned_ = 0;
    int leader_ = -1; ///< the node that answered last; -1: none
};

} // namespace dsmsg::sim

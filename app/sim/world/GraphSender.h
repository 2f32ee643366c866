// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client that sends graphs of jobs, some of which wait for jobs of its earlier graphs. It repeats
// unanswered requests, and now and then sends a graph that can never run.
#pragma once

#include "app/sim/world/QueueCaller.h"

namespace dsmsg::sim {

class GraphSender
{
public:
    GraphSender(Lab& lab, int nodes, QueueCaller::Call call);

    void start();
    void finish() { finishing_ = true; }

private:
    void sendOne();
    void sendUnsound(replica::SendGraph request);

    Lab& lab_;
    QueueCaller caller_;
    Random random_;
    const Duration pause_;             ///< mean time between two graphs
    std::vector<std::string> earlier_; ///< the ids that were acknowledged last
    std::uint64_t sent_ = 0;
    bool finishing_ = false;
};

} // namespace dsmsg::sim

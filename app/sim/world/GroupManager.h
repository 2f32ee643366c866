// SPDX-License-Identifier: GPL-3.0-or-later
//
// An operator who limits the groups of queues, gives some of them exceptions, and pauses them. In the end it
// lifts all limits. It lifts a pause only when no other job of the queue is ready, so a run does not end if a
// paused group holds up another one.
#pragma once

#include "app/sim/world/QueueCaller.h"

namespace dsmsg::sim {

class GroupManager
{
public:
    GroupManager(Lab& lab, int nodes, QueueCaller::Call call);

    void start();
    void finish() { finishing_ = true; }

private:
    std::uint32_t drawLimit();
    void changeLimits(const std::string& queue);
    void changeException(const std::string& queue);
    void windUp(const queues::QueueSummary& queue, UnixTime now);
    void change(const std::string& queue, const messaging::Patch<messaging::Group>& group);

    Lab& lab_;
    QueueCaller caller_;
    Random random_;
    const Duration pause_; ///< mean time between two changes
    bool finishing_ = false;
};

} // namespace dsmsg::sim

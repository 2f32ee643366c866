// SPDX-License-Identifier: GPL-3.0-or-later
//
// An operator of queues: looks at them, changes their settings and schedules, cancels, stops, reruns and
// reschedules jobs, and purges or revives the dead, and now and then purges or forgets a whole queue. In the
// end it lifts all limits, revives all dead jobs, runs the held ones, and removes each schedule once that has
// caught up.
#pragma once

#include "app/sim/world/QueueCaller.h"

namespace dsmsg::sim {

class QueueManager
{
public:
    QueueManager(Lab& lab, int nodes, QueueCaller::Call call);

    void start();
    void finish() { finishing_ = true; }

private:
    void act();
    void showQueues();
    void showJobs(const queues::ShowJobs& request);
    void changeJob(const std::string& queue, const queues::JobName& job);
    void changeRule(const std::string& queue);
    void changeLimits(const std::string& queue);
    void changeSchedule(const std::string& queue);
    void sweep(const std::string& queue);
    void runHeld(const queues::ShowJobs& request);
    void windUp(const queues::QueueSummary& queue, UnixTime now);

    Lab& lab_;
    QueueCaller caller_;
    Random random_;
    const Duration pause_; ///< mean time between two acts
    const bool limits_;    ///< it pauses and limits queues
    const bool drops_;     ///< whether queues drop done jobs in this seed
    bool finishing_ = false;
    UnixTime finishedAt_ = UnixTime::max(); ///< in the cluster's time
};

} // namespace dsmsg::sim

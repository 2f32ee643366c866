// SPDX-License-Identifier: GPL-3.0-or-later
//
// An operator of flows: lists them, and cancels or retries one by any of its jobs, at any moment.
#pragma once

#include "app/sim/world/QueueCaller.h"

namespace dsmsg::sim {

class FlowOperator
{
public:
    FlowOperator(Lab& lab, int nodes, QueueCaller::Call call);
    void start();
    void finish() { finishing_ = true; }

private:
    void act();
    void change(Seq job, bool cancels);

    Lab& lab_;
    QueueCaller caller_;
    Random random_;
    const Duration pause_; ///< mean time between two acts
    bool finishing_ = false;
};

} // namespace dsmsg::sim

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells a backlog that grows from a burst. A backlog grows if it has risen in both halves of the last minute.
#pragma once

#include <deque>
#include <optional>

#include "app/monitor/work/WorkView.h"

namespace dsmsg::monitor::work {

class Growth
{
public:
    /// Queues that are not listed are forgotten.
    void note(const QList<QueueLoad>& queues, double nowS);
    /// Jobs a minute, of the backlogs that grow.
    QHash<QString, double> perMinute() const;
    /// Whether a backlog is large enough to have grown, but was not observed long enough to decide.
    bool isEarly() const { return early_; }
    /// Restarts the observation period. The recorded depths are kept.
    void watchAnew() { sinceS_.reset(); }

private:
    struct Depth
    {
        double atS = 0;
        double waiting = 0;
    };
    QHash<QString, std::deque<Depth>> depths_; ///< the oldest first
    std::optional<double> sinceS_;
    bool early_ = false;
};

} // namespace dsmsg::monitor::work

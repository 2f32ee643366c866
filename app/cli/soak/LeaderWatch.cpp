// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/soak/LeaderWatch.h"

#include <algorithm>

#include "core/client/Answers.h"
#include "core/client/Route.h"

namespace dsmsg::cli {

LeaderWatch::LeaderWatch(const client::Client::Options& options)
    : client_(options)
    , poller_(client_, client::Route("showStatus").request(), interval)
{
    poller_.onChange = [this](const PolledNode& node) {
        if (!node.answered)
            return;
        if (const auto status = client::readStatus(node.body))
            heard(*status);
    };
}

Milliseconds LeaderWatch::slowest() const
{
    Milliseconds slowest{0};
    for (const Change& change : changes_)
        slowest = std::max(slowest, change.without);
    return slowest;
}

void LeaderWatch::heard(const client::NodeStatus& status)
{
    if (status.role != QLatin1String("Leader") || status.term < term_)
        return;
    const Milliseconds now(poller_.now());
    if (status.term > term_) {
        const bool isFirst = term_ == 0;
        const Change change{leader_, status.nodeId, status.term, now - lastSeenLeading_};
        leader_ = status.nodeId;
        term_ = status.term;
        if (!isFirst) {
            changes_.push_back(change);
            if (onChange)
                onChange(change);
        }
    }
    lastSeenLeading_ = now;
}

} // namespace dsmsg::cli

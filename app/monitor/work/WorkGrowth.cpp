// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/work/WorkGrowth.h"

#include <algorithm>

namespace dsmsg::monitor::work {

namespace {

constexpr double watchedS = 60;
constexpr double watchedLeastS = 20;
constexpr double riseLeast = 10; ///< jobs, in each half

} // namespace

void Growth::note(const QList<QueueLoad>& queues, double nowS)
{
    sinceS_ = sinceS_.value_or(nowS);
    early_ = nowS - *sinceS_ < watchedLeastS && std::ranges::any_of(queues, [](const QueueLoad& queue) {
                 return queue.waiting >= 2 * riseLeast;
             });
    QHash<QString, std::deque<Depth>> kept;
    for (const QueueLoad& queue : queues) {
        // While the leader is still counting a backlog, the number rises without any new job.
        if (!queue.counted)
            continue;
        std::deque<Depth> depths = depths_.take(queue.name);
        depths.push_back({nowS, queue.waiting});
        while (depths.size() > 3 && nowS - depths.front().atS > watchedS)
            depths.pop_front();
        kept.emplace(queue.name, std::move(depths));
    }
    depths_ = std::move(kept);
}

QHash<QString, double> Growth::perMinute() const
{
    QHash<QString, double> growing;
    for (auto queue = depths_.begin(); queue != depths_.end(); ++queue) {
        const Depth& first = queue->front();
        const Depth& middle = (*queue)[queue->size() / 2];
        const Depth& last = queue->back();
        if (last.atS - first.atS >= watchedLeastS && middle.waiting - first.waiting >= riseLeast &&
            last.waiting - middle.waiting >= riseLeast)
            growing.insert(queue.key(), (last.waiting - first.waiting) * 60 / (last.atS - first.atS));
    }
    return growing;
}

} // namespace dsmsg::monitor::work

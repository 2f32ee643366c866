// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Wakeups.h"

#include <algorithm>

#include "core/queues/QueueTraits.h"

namespace dsmsg::queues {

void Wakeups::wakeAll()
{
    for (const auto& [name, at] : awaited_)
        wake(name);
}

UnixTime Wakeups::wakeDue(UnixTime now)
{
    UnixTime next = UnixTime::max();
    for (const auto& [name, at] : awaited_) {
        if (at <= now)
            wake(name);
        else
            next = std::min(next, at);
    }
    return next;
}

std::vector<std::string> Wakeups::takeNews()
{
    std::vector<std::string> news(woken_.begin(), woken_.end());
    for (const std::string& name : std::exchange(woken_, {}))
        awaited_.erase(name);
    return news;
}

std::vector<std::string> Wakeups::takeNews(std::vector<std::string> changed, JobIndex& index)
{
    std::ranges::copy(std::exchange(woken_, {}), std::back_inserter(changed));
    std::erase_if(changed, [&](const std::string& name) { return !endsWait(name, index); });
    return changed;
}

bool Wakeups::endsWait(const std::string& queue, JobIndex& index)
{
    const auto awaited = awaited_.find(queue);
    if (awaited == awaited_.end())
        return false;
    if (TrackedQueue* tracked = isPool(queue) ? nullptr : index.find(queue)) {
        index.refresh(*tracked);
        if (tracked->isExact() && tracked->count(JobStatus::Ready) == 0 &&
            tracked->nextDue.value_or(UnixTime::max()) >= awaited->second)
            return false;
    }
    awaited_.erase(awaited);
    return true;
}

} // namespace dsmsg::queues

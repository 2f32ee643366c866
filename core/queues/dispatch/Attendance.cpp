// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Attendance.h"

#include <algorithm>

namespace dsmsg::queues {

void Attendance::note(const std::string& queue, const std::string& worker, Instant now, Duration wait)
{
    Visits& visits = queues_[queue];
    visits.until = now + wait;
    const std::size_t known = visits.asked.size();
    if (const auto found = visits.asked.find(worker); found != visits.asked.end()) {
        found->second = now;
    } else if (known < workersGranted || (known < workersMax && workers_ < allWorkersMax)) {
        visits.asked.emplace(worker, now);
        ++workers_;
    }
}

void Attendance::noteWithheld(const std::string& queue, Instant now)
{
    Visits& visits = queues_.try_emplace(queue, Visits{.until = now, .asked = {}}).first->second;
    visits.withheld = withheld(queue, now) + 1;
    visits.withheldUntil = now + withheldTime;
}

std::uint64_t Attendance::withheld(const std::string& queue, Instant now) const
{
    const auto known = queues_.find(queue);
    return known != queues_.end() && now < known->second.withheldUntil ? known->second.withheld : 0;
}

void Attendance::tidy(const JobLedger& ledger, Instant now)
{
    const bool hasManyForgotten = queues_.size() > 2 * ledger.all().size() + 64;
    if (now < nextTidying_ && !hasManyForgotten)
        return;
    nextTidying_ = now + workerTime / 10;
    if (hasManyForgotten)
        std::erase_if(queues_, [&](const auto& one) {
            return !isPool(one.first) && ledger.find(one.first) == nullptr;
        });
    workers_ = 0;
    for (auto& [queue, visits] : queues_) {
        std::erase_if(visits.asked, [&](const auto& worker) { return now - worker.second > workerTime; });
        workers_ += visits.asked.size();
    }
}

Duration Attendance::idle(const std::string& queue, Instant now) const
{
    const auto known = queues_.find(queue);
    const Instant last = known != queues_.end() ? known->second.until : since_.value_or(now);
    return std::max<Duration>(now - last, Duration::zero());
}

} // namespace dsmsg::queues

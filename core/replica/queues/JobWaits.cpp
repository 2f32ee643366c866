// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/JobWaits.h"

#include <algorithm>

namespace dsmsg::replica {

void JobWaits::add(const std::string& queue, Seq seq, Instant end, queues::Cancellation cancelled, Wake wake)
{
    waits_.emplace(seq, Wait{queue, end, std::move(cancelled), std::move(wake)});
    firstEnd_ = std::min(firstEnd_, end);
}

void JobWaits::wakeFor(Seq seq)
{
    for (std::size_t left = waits_.count(seq); left > 0; --left)
        waits_.extract(waits_.lower_bound(seq)).mapped().wake();
}

void JobWaits::wakeWhere(const std::function<bool(const Wait&)>& condition)
{
    firstEnd_ = Instant::max();
    for (auto& [seq, wait] : std::exchange(waits_, {}))
        condition(wait) ? wait.wake()
                        : add(wait.queue, seq, wait.end, std::move(wait.cancelled), std::move(wait.wake));
}

void JobWaits::wakeAll()
{
    wakeWhere([](const Wait&) { return true; });
}

void JobWaits::applied(const messaging::AppliedEntry& entry)
{
    if (waits_.empty())
        return;
    for (const messaging::RemovedMessage& message : entry.removed)
        wakeFor(message.seq);
    for (const Seq flow : entry.endedFlows)
        wakeFor(flow);
    for (const messaging::JobChange& change : entry.jobs) {
        if (change.anew)
            wakeWhere([&](const Wait& wait) { return wait.queue == change.queue; });
        for (const std::vector<Seq>* seqs : {&change.settled, &change.dropped})
            std::ranges::for_each(*seqs, [this](Seq seq) { wakeFor(seq); });
        for (const messaging::Job& job : change.jobs) {
            if (job.state == messaging::JobState::Dead || job.state == messaging::JobState::Cancelled)
                wakeFor(job.seq);
        }
    }
}

void JobWaits::expire(Instant now)
{
    const auto isOver = [now](const Wait& wait) {
        return wait.end <= now || (wait.cancelled && wait.cancelled->load());
    };
    if (firstEnd_ > now && nextCheck_ > now)
        return;
    nextCheck_ = now + Milliseconds(100);
    if (firstEnd_ <= now || std::ranges::any_of(waits_, isOver, &decltype(waits_)::value_type::second))
        wakeWhere(isOver);
}

} // namespace dsmsg::replica

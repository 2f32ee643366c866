// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/LeaseClock.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t placesToSpare = 1000;

} // namespace

void LeaseClock::begin(const Running& running, Instant end, std::uint64_t take)
{
    this->end(running);
    leases_[running] = {end, take};
    if (take != 0)
        takes_.insert({running.queue, take, running.seq});
    if (places_ > 2 * leases_.size() + placesToSpare) {
        ends_.clear();
        places_ = 0;
        for (const auto& [other, lease] : leases_) {
            ends_[lease.end].push_back(other);
            ++places_;
        }
        return;
    }
    ends_[end].push_back(running);
    ++places_;
}

void LeaseClock::end(const Running& running)
{
    const auto lease = leases_.find(running);
    if (lease == leases_.end())
        return;
    if (lease->second.take != 0)
        takes_.erase({running.queue, lease->second.take, running.seq});
    leases_.erase(lease);
}

void LeaseClock::endAll(std::size_t queue)
{
    leases_.erase(leases_.lower_bound({queue, Seq()}), leases_.lower_bound({queue + 1, Seq()}));
    takes_.erase(takes_.lower_bound({queue, 0, Seq()}), takes_.lower_bound({queue + 1, 0, Seq()}));
}

std::optional<Instant> LeaseClock::endOf(const Running& running) const
{
    const auto lease = leases_.find(running);
    return lease != leases_.end() ? std::optional(lease->second.end) : std::nullopt;
}

std::vector<Seq> LeaseClock::takenBy(std::size_t queue, std::uint64_t take) const
{
    std::vector<Seq> seqs;
    for (auto next = takes_.lower_bound({queue, take, Seq()}); next != takes_.end(); ++next) {
        const auto& [ofQueue, ofTake, seq] = *next;
        if (ofQueue != queue || ofTake != take)
            break;
        seqs.push_back(seq);
    }
    return seqs;
}

bool LeaseClock::isOver(const Running& running, Instant end) const
{
    const auto lease = leases_.find(running);
    return lease == leases_.end() || lease->second.end != end;
}

std::optional<Instant> LeaseClock::next()
{
    while (!ends_.empty()) {
        const auto first = ends_.begin();
        std::vector<Running>& places = first->second;
        while (!places.empty() && isOver(places.back(), first->first)) {
            places.pop_back();
            --places_;
        }
        if (!places.empty())
            return first->first;
        ends_.erase(first);
    }
    return std::nullopt;
}

std::optional<LeaseClock::Running> LeaseClock::takeEnded(Instant now)
{
    const auto first = next();
    if (!first || *first > now)
        return std::nullopt;
    const Running running = ends_.begin()->second.back();
    end(running);
    return running;
}

} // namespace dsmsg::queues

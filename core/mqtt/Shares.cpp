// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Shares.h"

#include "core/base/Utf8Prefix.h"

namespace dsmsg::mqtt {

namespace {

constexpr std::size_t jobsPerTake = 32;
constexpr std::chrono::seconds takeWait{30};

} // namespace

std::vector<std::string> Shares::names() const
{
    std::vector<std::string> names;
    names.reserve(shares_.size());
    for (const auto& [name, share] : shares_)
        names.push_back(name);
    return names;
}

void Shares::subscribe(const messaging::Subscription& subscription)
{
    shares_[subscription.name].subscription = subscription;
}

void Shares::confirm(const std::string& name)
{
    if (const auto found = shares_.find(name); found != shares_.end())
        found->second.isConfirmed = true;
}

void Shares::unsubscribe(const std::string& name)
{
    if (const auto share = shares_.extract(name))
        share.mapped().cancelled->store(true);
}

void Shares::end()
{
    while (!shares_.empty())
        unsubscribe(std::string(shares_.begin()->first));
}

std::vector<Job> Shares::jobs() const
{
    std::vector<Job> jobs;
    for (const Outgoing& outgoing : jobs_)
        jobs.push_back(outgoing.job.value_or(Job()));
    return jobs;
}

std::vector<queues::TakeJobs> Shares::takes(std::size_t room, const std::string& worker)
{
    std::vector<queues::TakeJobs> takes;
    for (auto& [name, share] : shares_) {
        if (room == 0 || !jobs_.empty() || !share.isConfirmed || share.hasFailed ||
            std::exchange(share.isTaking, true))
            continue;
        takes.push_back({name,
                         static_cast<std::uint32_t>(std::min(room, jobsPerTake)),
                         std::nullopt,
                         {},
                         std::string(utf8Prefix(worker, messaging::workerBytesMax)),
                         takeWait,
                         share.cancelled});
    }
    return takes;
}

bool Shares::taken(const queues::TakeJobs& take, const queues::TakenJobs* jobs)
{
    const auto found = shares_.find(take.queue);
    if (found == shares_.end() || take.isCancelled())
        return false;
    Share& share = found->second;
    share.isTaking = false;
    share.hasFailed = jobs == nullptr;
    if (jobs == nullptr)
        return true;
    for (const queues::LeasedMessage& leased : jobs->messages) {
        const auto item = std::make_shared<const Item>(*leased.message);
        Outgoing& outgoing = jobs_.emplace_back(Outgoing{item,
                                                         std::min(item->qos, share.subscription.qos),
                                                         item->retain && share.subscription.keepsRetain,
                                                         {},
                                                         Job{take.queue, leased.lease}});
        if (share.subscription.id != 0)
            outgoing.ids.push_back(share.subscription.id);
    }
    return true;
}

bool Shares::retry()
{
    bool any = false;
    for (auto& [name, share] : shares_)
        any = std::exchange(share.hasFailed, false) || any;
    return any;
}

} // namespace dsmsg::mqtt

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/kinds/DelivererShares.h"

#include <cmath>
#include <limits>

namespace dsmsg::queues {

namespace {

/// Of all deliverers together, because any one of them may get all of it. Each has room for 64 MiB.
constexpr std::size_t deliveredBytesMax = std::size_t{48} << 20;
/// Smaller events are bounded by the number of requests.
constexpr std::size_t largeEventBytes = 4096;
/// An owner with so few bytes in flight may always have more.
constexpr std::size_t freeBytesOfOwner = std::size_t{256} * 1024;
constexpr std::chrono::seconds capacityPeriod{20};
constexpr char withoutOwner = '\xff'; ///< begins the name of a party that is one endpoint

// A request weighs 1, and more if it is large.
constexpr double bytesPerWeight = 32 * 1024;
constexpr double firstWeight = 16;
constexpr double weightPerSecond = 200;
constexpr Milliseconds rampStep{20};
/// For so long after its last request, another party counts as having events.
constexpr std::chrono::seconds companyLasts{5};

} // namespace

std::string DelivererShares::partyOf(const std::string& queue) const
{
    if (const auto known = busy_.find(queue); known != busy_.end())
        return known->second.party;
    const QueueHead* head = batch_.ledger().find(queue);
    std::string owner =
        head != nullptr ? messaging::Endpoint::decoded(head->rule.endpoint).owner : std::string();
    return owner.empty() ? withoutOwner + queue : owner;
}

void DelivererShares::count(const Endpoint& endpoint, int sign)
{
    std::size_t bytes = 0;
    for (const auto& [seq, size] : endpoint.large)
        bytes += size;
    Load& party = parties_[endpoint.party];
    for (Load* load : {&party, &total_}) {
        load->requests = sign > 0 ? load->requests + endpoint.requests : load->requests - endpoint.requests;
        load->bytes = sign > 0 ? load->bytes + bytes : load->bytes - bytes;
    }
}

void DelivererShares::recount(const std::string& queue)
{
    const Decision* unapplied = batch_.lastDecision(queue);
    const TrackedQueue* tracked = batch_.state().index().find(queue);
    std::size_t requests = tracked != nullptr ? tracked->count(JobStatus::Leased) : 0;
    for (const Decision* decision = unapplied; decision != nullptr; decision = decision->previous)
        requests += decision->handedOut;
    auto known = busy_.find(queue);
    if (known == busy_.end() && requests == 0)
        return;
    if (known == busy_.end())
        known = busy_.emplace(queue, Endpoint{partyOf(queue)}).first;
    Endpoint& endpoint = known->second;
    count(endpoint, -1);
    if (requests == 0) {
        if (parties_[endpoint.party].requests == 0)
            parties_.erase(endpoint.party);
        busy_.erase(known);
        return;
    }
    endpoint.requests = requests;
    std::erase_if(endpoint.large, [&](const auto& one) {
        const auto job = tracked != nullptr ? batch_.index().job(*tracked, one.first) : std::nullopt;
        return !job || (job->status != JobStatus::Leased &&
                        (unapplied == nullptr || !unapplied->isTouched(one.first)));
    });
    count(endpoint, 1);
}

void DelivererShares::handedOut(const Decision& decision, Seq seq)
{
    const auto [known, isNew] = busy_.try_emplace(decision.queue(), Endpoint{partyOf(decision.queue())});
    Endpoint added{known->second.party, 1};
    ++known->second.requests;
    if (const auto job = batch_.index().job(*decision.tracked, seq); job && job->bytes >= largeEventBytes)
        known->second.large.push_back(added.large.emplace_back(seq, job->bytes));
    count(added, 1);
    if (served_.front().first != added.party)
        served_.back() = std::exchange(served_.front(), {added.party, {}});
    served_.front().second = batch_.time().now;
}

void DelivererShares::offered(std::size_t free)
{
    if (batch_.time().now >= periodEnds_) {
        periodEnds_ = batch_.time().now + capacityPeriod;
        capacity_ = {0, capacity_.front()};
    }
    capacity_.front() = std::max(capacity_.front(), total_.requests + free);
    isClimbing_ = false;
}

std::size_t DelivererShares::climb(const std::string& party)
{
    const Instant now = batch_.time().now;
    const auto& [other, lastServed] = served_.front().first != party ? served_.front() : served_.back();
    if (party.front() == withoutOwner || other.empty() || lastServed + companyLasts < now)
        return std::numeric_limits<std::size_t>::max();
    const auto known = parties_.find(party);
    if (known == parties_.end())
        return 1; // which shows how large its events are
    Load& held = known->second;
    const double weight = double(held.requests) + double(held.bytes) / bytesPerWeight;
    const double gained = weightPerSecond * toSeconds(now - std::exchange(held.raised, now));
    held.ceiling = std::max(held.ceiling, std::min(held.ceiling + gained, weight + firstWeight));
    if (held.ceiling > weight)
        return static_cast<std::size_t>(std::ceil((held.ceiling - weight) * double(held.requests) / weight));
    isClimbing_ = true;
    return 0;
}

UnixTime DelivererShares::nextStep() const
{
    return isClimbing_ ? batch_.time().stamp + rampStep : UnixTime::max();
}

std::size_t DelivererShares::allowance(const std::string& party)
{
    const auto known = parties_.find(party);
    const Load held = known != parties_.end() ? known->second : Load();
    const messaging::Stock requests{total_.requests, std::ranges::max(capacity_)};
    const messaging::Stock bytes{total_.bytes, deliveredBytesMax};
    if (requests.refuses(held.requests) || (held.bytes > freeBytesOfOwner && bytes.refuses(held.bytes)))
        return 0;
    return std::min(climb(party),
                    requests.isScarce() || bytes.isScarce() ? 1 : requests.free() - requests.max / 10);
}

std::size_t DelivererShares::grant(const std::string& queue, std::size_t wanted)
{
    const std::string party = partyOf(queue);
    const std::size_t allowed = allowance(party);
    if (allowed < wanted) {
        if (Line& line = waiting_[party]; line.queues.insert(queue).second)
            line.order.push_back(queue);
    }
    return std::min(allowed, wanted);
}

std::optional<std::string> DelivererShares::nextToGoOn()
{
    const auto load = [this](const auto& line) {
        const auto known = parties_.find(line.first);
        return known != parties_.end() ? known->second.requests : 0;
    };
    auto least = waiting_.end();
    for (auto line = waiting_.begin(); line != waiting_.end(); ++line) {
        if ((least == waiting_.end() || load(*line) < load(*least)) && allowance(line->first) > 0)
            least = line;
    }
    if (least == waiting_.end())
        return std::nullopt;
    std::string queue = std::move(least->second.order.front());
    least->second.order.pop_front();
    least->second.queues.erase(queue);
    if (least->second.order.empty())
        waiting_.erase(least);
    return queue;
}

} // namespace dsmsg::queues

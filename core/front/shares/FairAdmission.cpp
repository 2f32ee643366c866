// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/shares/FairAdmission.h"

#include <algorithm>
#include <vector>

namespace dsmsg::front {

namespace {

/// The least work in flight for all parties together. With less, a cluster on a local network loses
/// throughput.
constexpr std::size_t sharedMin = 256;
constexpr std::size_t aloneMax = 8192;

} // namespace

FairAdmission::FairAdmission()
    : window_(sharedMin)
{
}

std::size_t FairAdmission::share(Party party)
{
    const std::size_t parties = addresses_.size() * addresses_.at(party.account);
    return window_.share(parties, waiting_ >= shares_.size(), std::chrono::steady_clock::now())
        .value_or(aloneMax);
}

void FairAdmission::forget(std::map<Party, Share>::iterator idle)
{
    if (--addresses_.at(idle->first.account) == 0)
        addresses_.erase(idle->first.account);
    shares_.erase(idle);
}

bool FairAdmission::begin(Party from, std::size_t cost, Admittee& connection)
{
    if (cost == 0)
        return true;
    const auto [entry, isNew] = shares_.try_emplace(from);
    if (isNew)
        ++addresses_[from.account];
    Share& own = entry->second;
    if (own.inFlight >= share(from) || (!own.waiting.empty() && !calls_)) {
        if (own.waiting.empty())
            ++waiting_;
        own.waiting.emplace_back(&connection);
        return false;
    }
    own.inFlight += cost;
    return true;
}

void FairAdmission::end(Party from, std::size_t cost, std::chrono::steady_clock::time_point since)
{
    if (cost != 0)
        window_.answered(cost, since, std::chrono::steady_clock::now(), waiting_ > 0);
    drop(from, cost);
}

void FairAdmission::drop(Party from, std::size_t cost)
{
    const auto own = shares_.find(from);
    if (cost == 0 || own == shares_.end())
        return;
    own->second.inFlight -= cost;
    if (!own->second.waiting.empty() && !callPosted_) {
        callPosted_ = true;
        QMetaObject::invokeMethod(this, &FairAdmission::callNext, Qt::QueuedConnection);
    } else if (own->second.inFlight == 0 && own->second.waiting.empty()) {
        forget(own);
    }
}

void FairAdmission::callNext()
{
    callPosted_ = false;
    std::vector<QPointer<Admittee>> next;
    for (auto& [party, own] : shares_) {
        const std::size_t most = share(party);
        const bool waited = !own.waiting.empty();
        for (std::size_t free = most - std::min(most, own.inFlight); free > 0 && !own.waiting.empty();
             own.waiting.pop_front()) {
            if (own.waiting.front() == nullptr)
                continue;
            next.push_back(std::move(own.waiting.front()));
            --free;
        }
        if (waited && own.waiting.empty())
            --waiting_;
    }
    for (auto own = shares_.begin(); own != shares_.end();) {
        const auto one = own++;
        if (one->second.inFlight == 0 && one->second.waiting.empty())
            forget(one);
    }
    calls_ = true;
    for (const auto& connection : next) {
        if (connection != nullptr)
            connection->enter();
    }
    calls_ = false;
}

} // namespace dsmsg::front

#include "moc_FairAdmission.cpp"

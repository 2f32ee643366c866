// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/FairAdmission.h"

#include <algorithm>
#include <vector>

namespace dsmsg::front {

namespace {

/// The least work in flight for all addresses together, when each has more to send. With less, a cluster on a
/// local network loses throughput. The bound is halved while an address asks for little, so that it is served
/// soon.
constexpr std::size_t sharedMin = 256;
constexpr std::size_t aloneMax = 8192;
/// A client that waits for each answer before it sends again has nothing in flight for a moment.
constexpr std::chrono::seconds companyLasts{1};

} // namespace

FairAdmission::FairAdmission()
    : window_(sharedMin)
{
}

std::size_t FairAdmission::share()
{
    const auto now = std::chrono::steady_clock::now();
    if (shares_.size() > 1)
        alone_ = now + companyLasts;
    if (now >= alone_)
        return aloneMax;
    const std::size_t shared = waiting_ < shares_.size() ? window_.holds() / 2 : window_.holds();
    return shared / std::clamp<std::size_t>(shares_.size(), 2, shared);
}

bool FairAdmission::begin(Address from, std::size_t cost, Admittee& connection)
{
    if (cost == 0)
        return true;
    Share& own = shares_[from];
    if (own.underWay >= share() || (!own.waiting.empty() && !calls_)) {
        if (own.waiting.empty())
            ++waiting_;
        own.waiting.emplace_back(&connection);
        return false;
    }
    own.underWay += cost;
    return true;
}

void FairAdmission::end(Address from, std::size_t cost, std::chrono::steady_clock::time_point since)
{
    if (cost != 0)
        window_.answered(cost, since, std::chrono::steady_clock::now(), waiting_ > 0);
    drop(from, cost);
}

void FairAdmission::drop(Address from, std::size_t cost)
{
    const auto own = shares_.find(from);
    if (cost == 0 || own == shares_.end())
        return;
    own->second.underWay -= cost;
    if (!own->second.waiting.empty() && !callPosted_) {
        callPosted_ = true;
        QMetaObject::invokeMethod(this, &FairAdmission::callNext, Qt::QueuedConnection);
    } else if (own->second.underWay == 0 && own->second.waiting.empty()) {
        shares_.erase(own);
    }
}

void FairAdmission::callNext()
{
    callPosted_ = false;
    const std::size_t most = share();
    std::vector<QPointer<Admittee>> next;
    for (auto& [address, own] : shares_) {
        const bool waited = !own.waiting.empty();
        for (std::size_t free = most - std::min(most, own.underWay); free > 0 && !own.waiting.empty();
             own.waiting.pop_front()) {
            if (own.waiting.front() == nullptr)
                continue;
            next.push_back(std::move(own.waiting.front()));
            --free;
        }
        if (waited && own.waiting.empty())
            --waiting_;
    }
    std::erase_if(shares_,
                  [](const auto& own) { return own.second.underWay == 0 && own.second.waiting.empty(); });
    calls_ = true;
    for (const auto& connection : next) {
        if (connection != nullptr)
            connection->enter();
    }
    calls_ = false;
}

} // namespace dsmsg::front

#include "moc_FairAdmission.cpp"

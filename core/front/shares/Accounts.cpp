// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/shares/Accounts.h"

#include <cmath>

#include "core/messaging/Allowance.h"

namespace dsmsg::front {

namespace {

/// A token's limit on Resource::Orders at one node. It is low because the token may ask at every node, and
/// the leader has room for 64 (replica::Settings::ordersInFlightMax).
constexpr std::size_t ordersMax = 12;

struct Kind
{
    std::string_view noun; ///< also the name of `limit`
    std::string_view remedy;
    std::uint32_t messaging::TokenLimits::*limit = nullptr;
};

constexpr std::array<Kind, resourceCount> kinds{{
    {"connections", "close some", &messaging::TokenLimits::connections},
    {"subscriptions", "end some streams or long polls", &messaging::TokenLimits::subscriptions},
    {"long polls", "retry later, or at another node"},
    {"subscriptions", "end some streams or long polls"},
    {"subscriptions", "unsubscribe from some filters", &messaging::TokenLimits::subscriptions},
    {"waiting queries", "retry later"},
    {"waiting reads", "retry later"},
    {"waiting commands", "retry later"},
    {"waiting changes", "retry later"},
}};

} // namespace

Claim::Claim(AccountPtr account, Resource resource)
    : account_(std::move(account))
    , resource_(static_cast<std::size_t>(resource))
{
    account_->held[resource_] += 1;
    (*account_->ofAll)[resource_] += 1;
}

void Claim::release()
{
    if (const AccountPtr account = std::exchange(account_, nullptr)) {
        account->held[resource_] -= 1;
        (*account->ofAll)[resource_] -= 1;
    }
}

Accounts::Accounts(const Clock& clock, const Limits& limits)
    : clock_(clock)
    , max_{SIZE_MAX, limits.subscribersMax,    limits.waitersMax,        limits.subscribersMax,
           SIZE_MAX, limits.pendingQueriesMax, limits.waitingReadsMax(), limits.leaderRequestsMax(),
           ordersMax}
{
}

AccountPtr Accounts::of(const messaging::TokenPtr& token)
{
    if (!token)
        return nullptr;
    AccountPtr& account = byName_[token->name];
    if (!account) {
        account = std::make_shared<Account>();
        account->number = ++lastNumber_;
        account->token = token;
        account->ofAll = ofAll_;
    }
    return account;
}

TokenUse Accounts::useOf(const std::string& name) const
{
    const auto found = byName_.find(name);
    if (found == byName_.end())
        return {};
    const Account& account = *found->second;
    const auto held = [&](Resource one) { return account.held[static_cast<std::size_t>(one)].load(); };
    return {account.requests, account.refused, held(Resource::Connections),
            held(Resource::Subscriptions) + held(Resource::SessionFilters)};
}

void Accounts::tokensChanged(const messaging::Access& access)
{
    std::erase_if(byName_, [&](const auto& entry) { return !access.named(entry.first); });
    for (const auto& [name, account] : byName_) {
        const messaging::TokenPtr before = std::exchange(account->token, access.named(name));
        if (account->token->limits.rate != before->limits.rate)
            account->credit.refilled = {};
    }
}

Outcome<ClaimPtr> Accounts::claim(const AccountPtr& account, Resource resource, Bound bound) const
{
    if (!account)
        return ClaimPtr();
    if (bound == Bound::Waived)
        return std::make_shared<Claim>(account, resource);
    const auto index = static_cast<std::size_t>(resource);
    const Kind& kind = kinds[index];
    const messaging::Token& token = *account->token;
    std::size_t held = 0; // of all resources with the same limit
    for (std::size_t other = 0; other < resourceCount; ++other)
        held += kinds[other].limit == kind.limit ? account->held[other].load() : 0;
    if (const std::uint32_t limit = kind.limit != nullptr ? token.limits.*kind.limit : 0;
        limit > 0 && held >= limit)
        return Failure{Code::OverLimit, messaging::overLimit(token.name, kind.noun, limit, kind.remedy)};
    const auto used = [&](const Usage& usage) {
        const auto of = [&](Resource one) { return usage[static_cast<std::size_t>(one)].load(); };
        const bool subscribes = resource == Resource::Subscriptions || resource == Resource::FurtherFeeds;
        return subscribes ? of(Resource::Subscriptions) + of(Resource::FurtherFeeds) : of(resource);
    };
    if (messaging::Stock{used(*ofAll_), max_[index]}.refuses(used(account->held)) && !token.administers())
        return Failure{
            Code::Unavailable,
            messaging::overShare(token.name, std::string(kind.noun) + " of this node", kind.remedy)};
    return std::make_shared<Claim>(account, resource);
}

std::optional<Failure> Accounts::connect(const AccountPtr& account, std::uint64_t connection, Bound bound)
{
    ClaimPtr& counted = connections_[connection];
    const std::uint32_t limit = account->token->limits.connections; // which may have been lowered
    if (counted && counted->account() == account &&
        (limit == 0 || account->held[static_cast<std::size_t>(Resource::Connections)] <= limit))
        return std::nullopt;
    counted.reset();
    Outcome<ClaimPtr> claimed = claim(account, Resource::Connections, bound);
    if (auto* failure = std::get_if<Failure>(&claimed)) {
        failure->endsConnection = true;
        return std::move(*failure);
    }
    counted = std::get<ClaimPtr>(std::move(claimed));
    return std::nullopt;
}

std::optional<Failure> Accounts::chargeRequest(Account& account, Bound bound) const
{
    ++account.requests;
    const std::uint32_t limit = account.token->limits.rate;
    if (limit == 0)
        return std::nullopt;
    const double rate = limit;
    account.credit.refill(rate, clock_.now());
    account.prepaid = account.credit.balance >= (bound == Bound::Waived ? 1 - rate : 1);
    if (account.prepaid) {
        account.credit.balance -= 1;
        return std::nullopt;
    }
    const std::chrono::seconds wait(
        static_cast<std::int64_t>(std::ceil((1 - account.credit.balance) / rate)));
    return Failure{Code::OverLimit,
                   messaging::overLimit(account.token->name, "rate", limit,
                                        "wait " + std::to_string(wait.count()) + " s"),
                   wait};
}

void Accounts::chargeMessage(Account& account)
{
    if (account.token->limits.rate > 0 && !std::exchange(account.prepaid, false))
        account.credit.balance -= 1;
}

} // namespace dsmsg::front

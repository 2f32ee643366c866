// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/RuleMatch.h"

#include <algorithm>

namespace dsmsg::messaging {

namespace {

/// For a rule with a prefix or a filter.
bool mayCoverSomeOf(const RetentionRule& rule, std::string_view pattern, std::string_view account)
{
    if (rule.covers(account))
        return true;
    if (!account.ends_with('#'))
        return false;
    const std::string_view firstLevel = account.substr(0, account.find('/') + 1);
    return pattern.starts_with(firstLevel) || (rule.isFilter && pattern.starts_with('+'));
}

} // namespace

bool matchesNothing(const RetentionRule& rule, const StateMachine& machine, MessageReader& reader)
{
    if (!rule.recipient || rule.limits.unstored)
        return false;
    const std::string& pattern = *rule.recipient;
    const auto isItsQueue = [&](const auto& named) { return rule.covers(named.first); };
    const auto isItsHook = [&](const auto& named) { return rule.covers(named.second->grants.front().names); };
    if (std::ranges::any_of(machine.queues().ledger().all(), isItsQueue) ||
        std::ranges::any_of(machine.access()->hooks(), isItsHook))
        return false;
    // Prefixes have no index, so a page sees only the oldest messages.
    const auto mayMatch = [&](const auto& named) { return mayCoverSomeOf(rule, pattern, named.first); };
    if (!rule.namesOneRecipient() && machine.accounts().isCounted() &&
        std::ranges::none_of(machine.accounts().byName(), mayMatch))
        return true;
    PageQuery query;
    query.after = machine.applied().kept.first.previous();
    query.limit = 1;
    rule.select(query);
    const auto page = reader.page(query);
    return page && page->messages.empty() && !page->more;
}

} // namespace dsmsg::messaging

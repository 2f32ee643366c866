// SPDX-License-Identifier: GPL-3.0-or-later
//
// The quotas as a leader's Raft thread knows them. Each search for removals brings their counts. In between
// the gate adds every accepted message, so that a fast sender cannot overshoot.
#pragma once

#include <map>
#include <span>

#include "core/messaging/Orders.h"

namespace dsmsg::replica {

class QuotaGate
{
public:
    bool empty() const { return quotas_.empty(); }
    /// Why a message to `recipient` is refused; empty: it is taken.
    std::string refusal(std::string_view recipient) const;
    void accepted(std::string_view recipient, std::uint64_t bytes);
    /// Replaces all quotas.
    void counted(std::span<const messaging::QuotaUse> uses);
    /// Call this when any rule was set or cleared.
    void ruleSet(const messaging::RetentionRule& rule);
    std::vector<messaging::QuotaUse> full() const;

private:
    struct Quota
    {
        messaging::QuotaUse use{};
        // Accepted since the last count, so the next one may still lack them.
        std::uint64_t recentMessages = 0;
        std::uint64_t recentBytes = 0;
    };

    std::map<std::string, Quota> quotas_; ///< by RetentionRule::scope()
};

} // namespace dsmsg::replica

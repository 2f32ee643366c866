// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/LogThrottle.h"

#include <algorithm>

namespace dsmsg {

bool LogThrottle::met(const std::string& what, Instant now)
{
    const auto known = conditions_.find(what);
    if (known != conditions_.end()) {
        known->second.lastMet = now;
        if (now - known->second.said < sayAgainAfter)
            return false;
        known->second.said = now;
        return true;
    }
    if (conditions_.size() == conditionsMax)
        conditions_.erase(std::ranges::min_element(
            conditions_, {}, [](const auto& condition) { return condition.second.lastMet; }));
    conditions_.emplace(what, Condition{now, now});
    return true;
}

bool LogThrottle::over(const std::string& what, Instant now)
{
    if (conditions_.empty())
        return false;
    const auto known = conditions_.find(what);
    if (known == conditions_.end() || now - known->second.lastMet < calm)
        return false;
    conditions_.erase(known);
    return true;
}

} // namespace dsmsg

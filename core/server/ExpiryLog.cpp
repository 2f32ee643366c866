// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/ExpiryLog.h"

#include <QLoggingCategory>

Q_LOGGING_CATEGORY(lcExpiry, "dsmsg.expiry")

namespace dsmsg::server {

void ExpiryLog::note(const std::vector<net::Expiry>& expiries, Instant now)
{
    std::map<std::string, Instant> current;
    for (const net::Expiry& expiry : expiries) {
        if (expiry.warning.empty())
            continue;
        const auto last = logged_.find(expiry.warning);
        const bool due = last == logged_.end() || now - last->second >= std::chrono::days(1);
        if (due)
            qCWarning(lcExpiry, "Needs attention: %s.", expiry.warning.c_str());
        current[expiry.warning] = due ? now : last->second;
    }
    logged_ = std::move(current);
}

} // namespace dsmsg::server

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/RefusalPacer.h"

#include <utility>

namespace dsmsg::front {

namespace {

constexpr int refusalsAtOnce = 10;
constexpr std::chrono::minutes refusalInterval{1};

} // namespace

std::optional<AuditEntry> RefusalPacer::takeIfDue(Pace& pace, Instant now)
{
    if (!pace.unrecorded || pace.paidUntil > now + (refusalsAtOnce - 1) * refusalInterval)
        return std::nullopt;
    pace.paidUntil = std::max(pace.paidUntil, now) + refusalInterval;
    return std::exchange(pace.unrecorded, std::nullopt);
}

std::optional<AuditEntry> RefusalPacer::admit(AuditEntry refusal, Instant now)
{
    Pace& pace = paces_[refusal.principal];
    refusal.skipped = pace.unrecorded ? pace.unrecorded->skipped + 1 : 0;
    pace.unrecorded = std::move(refusal);
    return takeIfDue(pace, now);
}

std::vector<AuditEntry> RefusalPacer::takeDue(Instant now)
{
    std::vector<AuditEntry> due;
    for (auto& [principal, pace] : paces_) {
        if (auto entry = takeIfDue(pace, now))
            due.push_back(std::move(*entry));
    }
    std::erase_if(paces_, [now](const auto& entry) { return entry.second.paidUntil <= now; });
    return due;
}

} // namespace dsmsg::front

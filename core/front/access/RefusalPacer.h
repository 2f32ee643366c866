// SPDX-License-Identifier: GPL-3.0-or-later
//
// Rate-limits the refusals in the audit, so that an unauthenticated client cannot fill the disk. Each
// principal gets a burst of a few entries, and then one a minute, which says how many were left out.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/Clock.h"

namespace dsmsg::front {

/// A request, as its protocol writes it.
struct AuditEntry
{
    std::string principal;
    std::string address;
    std::string did;           ///< "POST /faults"
    std::string body;          ///< JSON
    int status = 0;            ///< the protocol's number for the outcome
    std::string reason{};      ///< why it was refused, if the text quotes only names
    std::uint64_t skipped = 0; ///< earlier refusals of the principal that have no entry
};

class RefusalPacer
{
public:
    /// The entry to record now; none: it is counted, and a later entry stands for it.
    std::optional<AuditEntry> admit(AuditEntry refusal, Instant now);
    /// The last refusal of each principal that has unrecorded ones, and may have an entry again.
    std::vector<AuditEntry> takeDue(Instant now);
    bool isIdle() const { return paces_.empty(); }

private:
    struct Pace
    {
        Instant paidUntil{}; ///< each recorded entry adds one interval
        std::optional<AuditEntry> unrecorded;
    };

    static std::optional<AuditEntry> takeIfDue(Pace& pace, Instant now);

    std::map<std::string, Pace> paces_; ///< by principal
};

} // namespace dsmsg::front

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ticks of a cron expression in a time zone. CronFields.h has the syntax.
//
// When the zone's offset changes, local times that are skipped give one tick at the end of the gap, and a
// local time that is repeated fires only the first time. An expression whose hour field covers all hours
// follows real time instead: it fires in both repeated hours, and has no extra tick for a gap.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "core/base/Clock.h"
#include "core/base/Result.h"

namespace dsmsg {

/// Immutable and cheap to copy. Ticks are whole seconds of the years 1 to 9999, in UTC.
class Cron
{
public:
    /// Fails with Invalid, whose text says which field or zone is wrong, and gives an example.
    static Result<Cron> parse(std::string_view expression, std::string_view timezone);
    /// The first tick strictly after `time`; none: there is none.
    std::optional<UnixTime> after(UnixTime time) const;

private:
    struct Rule;
    explicit Cron(std::shared_ptr<const Rule> rule);

    std::shared_ptr<const Rule> rule_;
};

} // namespace dsmsg

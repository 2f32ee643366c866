// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each tick of a schedule is sent exactly once, not before its time, and in the entry that moves the schedule
// past it. Only ticks that are more than 60 s late are left out, and one of them stands for all unless the
// schedule skips them.
//
// It computes the ticks itself. So a schedule must fire every N seconds, where N is a divisor of 60, and its
// message must name it as the sender.
#pragma once

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class Ticks final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "Ticks"; }

    static std::string cronOf(int seconds) { return text("*/", seconds, " * * * * *"); }
    static constexpr std::string_view namePrefix = "schedule";
    std::uint64_t sent() const { return sent_; }

private:
    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void check(const raft::Entry& entry, const messaging::SetSchedule& order,
               const std::vector<UnixTime>& sent);

    std::uint64_t sent_ = 0;
    bool retimed_ = false; ///< a schedule was retimed, or was set by a wrong clock
};

} // namespace dsmsg::sim

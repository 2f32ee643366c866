// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is known of a flow as a whole. Its size does not grow with the number of jobs.
#pragma once

#include <array>
#include <string>
#include <utility>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/Ids.h"

namespace dsmsg::queues {

/// The state of a job as its flow counts it. No time changes it.
enum class MemberState : std::uint8_t
{
    Waiting,  ///< for a worker, a time, or an earlier job of its key
    Awaiting, ///< for its predecessors
    Held,
    Leased,
    Dead,
    Failed,
    Cancelled, ///< or purged, or removed while it was open
    Replaced,  ///< another job does its work
    Done
};

inline constexpr std::array<std::string_view, 9> memberStateNames{
    "waiting", "awaiting", "held", "leased", "dead", "failed", "cancelled", "replaced", "done"};

inline bool isLive(MemberState state)
{
    return state <= MemberState::Leased;
}

inline bool isUnsuccessful(MemberState state)
{
    return state >= MemberState::Dead && state <= MemberState::Cancelled;
}

enum class FlowState : std::uint8_t
{
    Running,
    Stopping, ///< it is cancelled or has failed fast, and some jobs have not ended yet
    Failed,
    Cancelled,
    Done
};

inline constexpr std::array<std::string_view, 5> flowStateNames{"running", "stopping", "failed", "cancelled",
                                                                "done"};

/// The jobs of a flow that have one queue and one name.
struct FlowCounts
{
    std::string queue; ///< empty: several
    std::string name;
    std::array<std::uint64_t, memberStateNames.size()> jobs{}; ///< by MemberState

    std::uint64_t& of(MemberState state) { return jobs[std::to_underlying(state)]; }
    std::uint64_t of(MemberState state) const { return jobs[std::to_underlying(state)]; }
};

struct Flow
{
    /// Why no job of it may begin.
    enum class Stop : std::uint8_t
    {
        None,
        Failure, ///< until a job is run again
        Cancellation
    };

    // Of its first job.
    Seq seq{};
    std::string id{};
    std::string queue{};
    std::string name{};
    std::string ref{};
    std::string group{};

    UnixTime began{};
    UnixTime changed{};
    bool failsFast = false;
    Stop stop = Stop::None;
    std::uint64_t kept = 0;    ///< members whose messages are kept. The flow goes with the last one
    std::uint64_t outputs = 0; ///< that are committed, and not yet stored in full
    std::vector<FlowCounts> counts{};

    std::uint64_t count(MemberState state) const
    {
        std::uint64_t sum = 0;
        for (const FlowCounts& some : counts)
            sum += some.of(state);
        return sum;
    }

    FlowState state() const
    {
        using enum MemberState;
        const bool moves = count(Waiting) + count(Leased) + outputs > 0;
        if (stop != Stop::None && (moves || count(Awaiting) + count(Held) > 0))
            return FlowState::Stopping;
        if (stop == Stop::Cancellation)
            return count(Dead) > 0 ? FlowState::Stopping : FlowState::Cancelled;
        if (!moves && count(Held) + count(Dead) + count(Failed) + count(Cancelled) > 0)
            return FlowState::Failed;
        return moves || count(Awaiting) > 0 ? FlowState::Running : FlowState::Done;
    }
    bool hasEnded() const { return state() > FlowState::Stopping; }
};

} // namespace dsmsg::queues

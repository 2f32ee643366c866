// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is kept of a job besides its state: its attempts, its progress and its result. A job that succeeds at
// once and reports nothing has no history.
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

inline constexpr std::size_t resultBytesMax = std::size_t{64} * 1024;
inline constexpr std::size_t progressBytesMax = 4096;
inline constexpr std::size_t attemptReasonBytesMax = 512;
inline constexpr std::size_t historyMax = 20; ///< attempts: the first one and the latest

/// The values of Attempt::outcome.
namespace outcomes {
inline constexpr std::string_view done = "done";
inline constexpr std::string_view failed = "failed";
inline constexpr std::string_view timedOut = "timed_out";
inline constexpr std::string_view leaseEnded = "lease_ended";
inline constexpr std::string_view postponed = "postponed";
inline constexpr std::string_view cancelled = "cancelled";
} // namespace outcomes

/// What a receiver has answered to a job that its worker posted.
struct HttpAnswer
{
    std::uint32_t status = 0; ///< 0: there was no answer
    Duration duration{};      ///< 0: the worker has posted nothing
    std::string body{};       ///< the beginning of the answer's body
    Duration retryAfter{};    ///< the least wait before the job's next attempt
    Duration pause{};         ///< how long the whole endpoint is throttled

    bool isGiven() const { return duration > Duration::zero(); }
    bool operator==(const HttpAnswer&) const = default;
    static const Table table;
};

/// A lease that has ended.
struct Attempt
{
    std::uint32_t number = 0;
    std::string worker{};
    UnixTime began{};
    UnixTime ended{};
    std::string outcome{};
    std::string reason{};
    HttpAnswer answer{};

    /// Whether its times are those of work on the job.
    bool hasRun() const { return outcome != outcomes::leaseEnded && outcome != outcomes::postponed; }
    bool operator==(const Attempt&) const = default;
    static const Table table;
};

struct JobHistory
{
    std::vector<Attempt> attempts{}; ///< the oldest first
    std::string progress{};         ///< one JSON value; empty: none
    std::string result{};           ///< one JSON value; empty: none

    bool operator==(const JobHistory&) const = default;
};

/// An addition to the history of a job.
struct JobNote
{
    Seq seq;
    std::optional<Attempt> attempt{};
    std::string progress{}; ///< empty: it stays as it is
    std::string result{};   ///< of an attempt that is done

    bool operator==(const JobNote&) const = default;
};

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which workers have asked for a job of each queue, or have settled one, and when. A leader knows this only
// for the time since its election.
#pragma once

#include <map>
#include <string>

#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

class Attendance
{
public:
    /// A worker that has not asked for so long is forgotten.
    static constexpr Duration workerTime = std::chrono::minutes(5);
    /// A withheld job counts until none has followed it for so long.
    static constexpr Duration withheldTime = std::chrono::minutes(10);
    /// Further workers are served, but not noted. A queue may have `workersGranted` in any case.
    static constexpr std::size_t workersMax = 10'000;
    static constexpr std::size_t workersGranted = 10;
    static constexpr std::size_t allWorkersMax = 100'000;

    struct Visits
    {
        Instant until{}; ///< until when a worker was last present; in the future if a take waits
        std::map<std::string, Instant> asked; ///< by worker
        std::uint64_t withheld = 0;           ///< jobs that no worker got, because of isKeptFromWorkers()
        Instant withheldUntil{};              ///< until when they count
    };
    using Queues = std::map<std::string, Visits>;

    /// The first call marks the beginning of the leadership.
    void begin(Instant now) { since_ = since_.value_or(now); }
    /// Records that a worker asks at the queue, and stays for `wait`.
    void note(const std::string& queue, const std::string& worker, Instant now, Duration wait = {});
    /// As note(), for a request that names no worker.
    void note(const std::string& queue, Instant now) { queues_[queue].until = now; }
    void noteWithheld(const std::string& queue, Instant now);
    /// Drops what it knows of forgotten queues and workers, now and then.
    void tidy(const JobLedger& ledger, Instant now);
    Duration idle(const std::string& queue, Instant now) const;
    std::uint64_t withheld(const std::string& queue, Instant now) const;
    /// May still have workers that are older than `workerTime`.
    const Queues& all() const { return queues_; }

private:
    /// The first batch or read since the election, or since a refused batch. A queue that is not in `queues_`
    /// has been idle since then.
    std::optional<Instant> since_;
    /// tidy() bounds it by the number of queues.
    Queues queues_;
    std::size_t workers_ = 0; ///< in all of `queues_`
    Instant nextTidying_ = Instant::min();
};

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The leases of a leader's queues, by its own clock. A lease runs from the batch after it was applied there,
// and a new leader begins all of them afresh. So a lease may last longer than its holder was told, and never
// shorter: the holder's time counts from before the lease was put into the log.
#pragma once

#include <string>

#include "core/queues/JobTypes.h"
#include "core/queues/dispatch/LeaseClock.h"

namespace dsmsg::queues {

class RunningLeases
{
public:
    /// Records the new state of a job. The next begin() starts or ends the timer of its lease.
    void note(const std::string& queue, const Job& job);
    void noteSettled(const std::string& queue, Seq seq);
    void begin(Instant now);
    /// The queue was purged or forgotten.
    void drop(const std::string& queue);

    std::size_t count() const { return clock_.count(); }
    /// The time that the holder of a leased job has left.
    Duration left(const std::string& queue, const Job& job, Instant now) const;
    /// The jobs that a take with that id has, ascending.
    std::vector<Seq> takenBy(const std::string& queue, std::uint64_t take) const;
    /// The jobs of Suspicion::Apart that a worker has.
    std::vector<Seq> suspectsOf(const std::string& queue, const std::string& worker) const;
    /// When the next lease ends; none: nothing is leased.
    std::optional<Instant> next() { return clock_.next(); }
    /// Removes a lease that has ended by `now`, and returns its queue and its seq. A suspect stays with its
    /// worker until the log says otherwise: an extension may be in flight.
    std::optional<std::pair<std::string, Seq>> takeEnded(Instant now);

private:
    struct Noted
    {
        LeaseClock::Running running;
        std::optional<Duration> time{}; ///< none: it is not leased
        std::uint64_t take = 0;
        std::uint64_t suspectAt = 0; ///< hashOf() its worker; 0: it is not kept apart
    };

    std::size_t numberOf(const std::string& queue);
    /// The number of the queue; for an unknown queue, a number that no queue has.
    std::size_t find(const std::string& queue) const;

    /// A short number for each queue that has had a lease. `names_` is its inverse, and no number is reused.
    std::map<std::string, std::size_t, std::less<>> numbers_;
    std::vector<std::string> names_; ///< by number
    /// When each lease ends, as of the last begin().
    LeaseClock clock_;
    /// The leased jobs of Suspicion::Apart, under the hash of their worker as take id. The times are unused.
    LeaseClock suspects_;
    /// The changes since the last begin(), in the order of the log. Applying has no clock, so they wait here.
    std::vector<Noted> noted_;
};

} // namespace dsmsg::queues

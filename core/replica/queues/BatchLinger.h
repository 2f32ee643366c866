// SPDX-License-Identifier: GPL-3.0-or-later
//
// Batch linger: delays the next batch of a leader's queues until most workers have asked again. Workers that
// were answered together ask again together, a moment later. A batch that begins without them serves only the
// few that missed the last one. From then on two groups of workers alternate, and the log takes twice as many
// entries. Two groups are better only for batches that settle hundreds of jobs: one group is answered while
// the log writes the entry of the other.
#pragma once

#include <cstddef>
#include <optional>

#include "core/base/Clock.h"

namespace dsmsg::replica {

class BatchLinger
{
public:
    /// May start a linger. `answered`: the workers that the batch has answered, which may ask again.
    /// `waiting`: the requests that already wait for the next batch.
    void batchEnded(std::size_t answered, std::size_t waiting, std::size_t settled, Instant now)
    {
        expected_ = answered + waiting;
        until_.reset();
        if (settled >= settledLarge)
            return;
        if (skipsLeft_ == 0)
            until_ = now + timeout;
        else
            --skipsLeft_;
    }
    /// A worker has found no job, so the workers keep up, and a wait would only delay the next job.
    void ranDry() { until_.reset(); }
    /// Until when the next batch waits if `ready` requests have arrived; none: it may begin.
    std::optional<Instant> waitsUntil(std::size_t ready, Instant now)
    {
        if (!until_ || ready * 4 >= expected_ * 3)
            return std::nullopt;
        if (now >= *until_) { // the missing workers have longer jobs
            until_.reset();
            skipsLeft_ = skipsAfterTimeout;
        }
        return until_;
    }

    /// Whether `ready` requests are enough for a batch while the last one is still being committed.
    bool isWorthABatch(std::size_t ready) const { return ready > 0 && ready * 6 >= expected_; }

private:
    static constexpr Duration timeout{2000};
    static constexpr std::size_t skipsAfterTimeout = 4;
    static constexpr std::size_t settledLarge = 300;

    std::size_t expected_ = 0;     ///< the requests that the next batch has if all workers ask again
    std::optional<Instant> until_; ///< the end of the linger; none: the next batch does not linger
    std::size_t skipsLeft_ = 0;    ///< batches left that do not linger, after a linger timed out
};

} // namespace dsmsg::replica

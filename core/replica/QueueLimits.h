// SPDX-License-Identifier: GPL-3.0-or-later
//
// How queues share the memory that every node spends on them. Each bound is a dynamic threshold (Choudhury
// and Hahne 1998): a queue may hold a multiple of what is still free. So one queue alone gets most of a
// bound, and a queue that has reached its share always leaves room for the others.
#pragma once

#include <algorithm>
#include <cstddef>

namespace dsmsg::replica {

struct SharedBound
{
    std::size_t capacity = 0; ///< of all queues together
    std::size_t factor = 1;   ///< a queue may hold so many times what is free
    std::size_t floor = 0;    ///< and this much in any case

    /// How much a queue may add that holds `own` of `total`.
    constexpr std::size_t room(std::size_t own, std::size_t total) const
    {
        const std::size_t share = factor * (capacity - std::min(capacity, total));
        return std::max((share - std::min(share, own) + factor) / (factor + 1), floor - std::min(floor, own));
    }
};

/// Senders are refused first. The bounds of workers are wider, so that what was accepted can be worked off.
/// Together they keep the last piece of a snapshot within one frame.
struct QueueLimits
{
    /// Delayed, dead and leased messages, and busy keys, beyond which a sender is refused: 500 000 for one
    /// queue.
    SharedBound accepted{750'000, 2, 1000};
    /// The same count, beyond which a take passes over no further delayed message or busy key.
    SharedBound passed{1'000'000, 3, 10};
    /// The same count, beyond which a take hands out only messages that have had a lease or a delay.
    SharedBound leased{1'050'000, 3, 20};
    /// Bytes of the names of workers and the reasons of failures; further ones are not kept.
    SharedBound noteBytes{24u << 20, 2, 0};
    std::size_t passedPerTurn = 16'384; ///< so that no entry of the log takes long to apply
};

} // namespace dsmsg::replica

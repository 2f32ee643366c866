// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is shown of the predecessors and the successors of a job.
#pragma once

#include "core/queues/QueueQueries.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

inline constexpr std::size_t relativesMax = 1000; ///< in one page

Awaited awaitedBy(const JobGraph& graph, const JobReport& job, Seq seq);
/// A page of the predecessors from the place `from` on. Subtracts its size from `bytesLeft`, and ends when
/// that is used up.
Relatives predecessorsOf(const QueueState& queues, Seq seq, std::uint64_t from, std::size_t limit,
                         std::size_t& bytesLeft);
/// A page of the successors after that seq, without those that the principal may not follow.
Relatives successorsOf(const QueueState& queues, Seq seq, Seq after, std::size_t limit,
                       const messaging::TokenPtr& principal);

} // namespace dsmsg::queues

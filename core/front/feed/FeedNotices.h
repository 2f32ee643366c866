// SPDX-License-Identifier: GPL-3.0-or-later
//
// The notices that a reader gets besides messages when it resumes from a position (API.md, Positions): that
// some were removed, that the numbers begin again because the cluster was restored, that its position is
// beyond the end. Written alike in pages, streams and frames.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/Ids.h"
#include "core/front/feed/FeedRing.h"
#include "core/messaging/Store.h"

namespace dsmsg::front {

/// A range of messages that retention or their ttl has removed. Positions are in the reader's FeedOrder.
struct Gap
{
    std::uint64_t after = 0;     ///< the last position before the first of them
    std::uint64_t firstKept = 0; ///< the first position after the last of them
    std::uint64_t removed = 0;   ///< how many
    bool filtered = false;       ///< the reader has a filter; how many of them matched is unknown

    /// Merges `later`, which follows this gap, into it.
    void append(const Gap& later)
    {
        firstKept = later.firstKept;
        removed += later.removed;
    }
    bool operator==(const Gap&) const = default;
};

/// The reader's position comes from another cluster, whose numbers this cluster reuses.
struct Renumbered
{
    ClusterId former;
    ClusterId cluster;
    std::uint64_t after = 0; ///< the reader resumes after this; it has seen all earlier messages
    bool operator==(const Renumbered&) const = default;
};

/// The reader's position is beyond the cluster's last one, as the leader has confirmed.
struct BeyondEnd
{
    std::uint64_t position = 0;
    std::uint64_t last = 0; ///< the cluster's last position
    bool operator==(const BeyondEnd&) const = default;
};

/// Maps `position`, which the cluster `of` issued, to the one at which a reader of `cluster` resumes. None:
/// it is the same cluster, there is no position yet, or `cluster` is not known.
std::optional<Renumbered> renumber(const std::optional<ClusterId>& of, const ClusterId& cluster,
                                   FeedOrder order, std::optional<std::uint64_t>& position);

/// Skips removed messages: all positions between `position` and the result, both excluded, were removed.
Result<std::uint64_t> firstKeptAfter(messaging::MessageReader& reader, FeedOrder order,
                                     std::uint64_t position);

/// Finds the gaps between messages that come in order.
class GapFinder
{
public:
    void meet(std::uint64_t position);
    /// The gaps up to the last message seen, for a reader that resumes from `after`.
    std::optional<Gap> since(std::uint64_t after) const;

private:
    std::uint64_t first_ = 0;
    std::uint64_t last_ = 0;
    std::uint64_t met_ = 0;
    Gap within_; ///< the gaps after `first_`
};

} // namespace dsmsg::front

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/PieceSizes.h"

#include <algorithm>
#include <utility>

#include "core/state/snapshots/Snapshot.h"

namespace dsmsg::node {

std::size_t PieceSizes::next(ServerId follower, Instant now)
{
    static constexpr Duration forgottenAfter = std::chrono::seconds(30);
    constexpr Duration tooSlow = std::chrono::seconds(2); // the link would soon count as down
    constexpr std::size_t bytesLeast = std::size_t{4} << 10;
    constexpr std::size_t bytesMax = std::size_t{4} << 20;
    // The time that sending one piece may take. A longer piece would hold up the heartbeats behind it.
    constexpr Duration longest = std::chrono::milliseconds(500);
    std::erase_if(transfers_,
                  [now](const auto& known) { return now - known.second.askedAt > forgottenAfter; });
    const auto [place, isNew] = transfers_.try_emplace(follower, Transfer{now, messaging::chunkBytes});
    Transfer& transfer = place->second;
    if (isNew)
        return transfer.bytes;
    const Duration took = now - std::exchange(transfer.askedAt, now);
    if (took > tooSlow) {
        transfer = {now, std::max(transfer.bytes / 4, bytesLeast)};
        return transfer.bytes;
    }
    transfer.quickest = std::min(transfer.quickest, took);
    const Duration sending = took - transfer.quickest;
    const bool isSmall = transfer.bytes < messaging::chunkBytes;
    if (sending < (isSmall ? longest / 2 : std::min(transfer.quickest, longest / 2)) && took < tooSlow / 2)
        transfer.bytes = std::min(2 * transfer.bytes, bytesMax);
    else if (sending > std::min(3 * transfer.quickest, longest) && transfer.bytes > messaging::chunkBytes)
        transfer.bytes /= 2;
    return transfer.bytes;
}

} // namespace dsmsg::node

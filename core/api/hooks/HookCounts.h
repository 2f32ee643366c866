// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts the requests to each hook on this node. The counts are not replicated, because
// unauthenticated clients could then make the cluster write.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/messaging/Access.h"

namespace dsmsg::api {

struct HookCount
{
    struct Refused
    {
        UnixTime at{};
        std::string address;
        std::string reason;
        std::uint64_t times = 1; ///< refusals with this address and reason; `at` is the time of the last
    };
    static constexpr std::size_t recentMax = 20;

    void noteRefusal(Refused refusal);

    /// The refusals since the last accepted request. A streak is kept only in memory.
    struct Streak
    {
        std::uint64_t refusals = 0;
        messaging::TokenPtr by{}; ///< the hook's settings during these refusals
        Instant last{};
        Seq lastSeq{}; ///< this node's last seq at the last refusal
    };

    /// The counts that HookCounts::restore() found.
    struct Earlier
    {
        std::uint64_t stored = 0;
        std::uint64_t repeated = 0;
        std::uint64_t refused = 0;
    };

    std::uint64_t stored = 0;
    std::uint64_t repeated = 0;
    std::uint64_t refused = 0;
    std::uint64_t withoutId = 0; ///< deliveries with nothing at Hook::idFrom
    std::uint64_t withoutKey = 0;
    std::optional<UnixTime> lastStored;
    std::optional<Refused> lastRefusal;
    Streak streak;
    Earlier earlier;
    std::vector<Refused> recent; ///< the newest first; only lastRefusal outlasts a restart
};

class HookCounts
{
public:
    /// The counts of `hook`. `access` tells which other counts belong to deleted hooks.
    HookCount& of(const messaging::Token& hook, const messaging::Access& access)
    {
        if (byCredential_.size() >= 2 * messaging::hooksMax)
            std::erase_if(byCredential_, [&](const auto& entry) { return !access.withHash(entry.first); });
        return byCredential_[hook.secretHash];
    }

    /// All counts as bytes, with a version and a checksum. Empty: nothing is counted.
    std::string encoded() const;
    /// Takes the counts of encoded(). False, and no change: the bytes are damaged, or of another version.
    bool restore(std::string_view bytes);

private:
    /// Keyed by credential, so that a hook that is created again under its name begins with new counts.
    std::map<std::string, HookCount> byCredential_;
};

} // namespace dsmsg::api

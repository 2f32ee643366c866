// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bridge registry: the last status that each bridge to another engine has reported. The cluster only
// shows it, and retains messages for a bridge that is marked `needed`.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/messaging/StatePart.h"
#include "core/messaging/records/Record.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::messaging {

/// A limit of the replicated state. It must be equal on every node, so it is not an option.
inline constexpr std::size_t bridgesMax = 100;

struct Bridge
{
    std::string engine; ///< such as "postgresql"
    bool outgoing = true;
    bool needed = false;         ///< retention keeps messages until the bridge has moved them
    Seq through;                 ///< outgoing: all messages up to here were moved or filtered out
    std::uint64_t waiting = 0;   ///< incoming: messages that wait on the other side
    std::uint64_t moved = 0;     ///< messages in all
    std::uint64_t perMinute = 0; ///< the recent rate
    std::uint64_t failures = 0;  ///< in all
    std::string trouble;         ///< why it is stuck; empty: it works, or is idle
    UnixTime at{};               ///< the time of the report
    std::uint64_t setAside = 0;  ///< refused messages that are kept at the other side
    /// The recipient patterns that its token may read. A needed bridge holds back only the messages to these
    /// recipients. Empty: all.
    std::vector<std::string> holds{};
    std::uint64_t lost = 0;   ///< messages that will never be moved; kept until an operator accepts the loss
    std::string loss{};       ///< the latest loss, in words
    bool acceptsLoss = false; ///< only in a command, which then just clears `lost` and `loss`
    // What an outgoing bridge selects. An empty one of these selects all.
    std::string recipient{};
    std::optional<TopicFilter> filter{};
    std::string sender{};

    /// Whether such a message must be kept until the bridge has passed it. No `from`: any sender.
    bool needs(std::string_view to, std::optional<std::string_view> from) const;

    /// Whether progress is measured by `through` instead of `waiting`. The engines of webhooks use queues.
    bool hasPosition() const { return outgoing && engine != "webhook" && engine != "endpoints"; }
    /// The number of messages not yet moved, if the cluster's last seq is `last`.
    std::uint64_t lag(Seq last) const { return hasPosition() ? last - std::min(through, last) : waiting; }
    /// Whether the bridge has reported recently, and without trouble. Bridges report at least every 30 s.
    bool works(UnixTime now) const
    {
        return trouble.empty() && std::chrono::abs(now - at) < std::chrono::seconds(90);
    }
    bool operator==(const Bridge&) const = default;
    static const Table table;
};

/// Replaces the status of a bridge; without a status, removes the bridge. `moved`, `failures` and `lost` are
/// added to the previous values, since several programs may run the bridge one after another.
struct SetBridge
{
    std::string name;
    std::optional<Bridge> bridge;
    std::string by{}; ///< see MoveCursor
    bool operator==(const SetBridge&) const = default;
};

class BridgeRegistry
{
public:
    using Bridges = std::map<std::string, Bridge, std::less<>>;

    /// Whether a part belongs to this registry.
    static bool owns(const StatePart& part);
    /// Loads the bridges from the registry's own parts. Corrupt: one is not in the format that set() writes.
    Result<void> load(const std::vector<StatePart>& parts);

    /// A report without `through` keeps the previous position, and one with `trouble` but no `setAside` keeps
    /// the previous count. Returns the part to store; none: the limit of bridges is reached.
    std::optional<StatePart> set(const SetBridge& order);

    /// All bridges, behind a shared pointer because other threads read them.
    const std::shared_ptr<const Bridges>& all() const { return bridges_; }

private:
    std::shared_ptr<const Bridges> bridges_ = std::make_shared<const Bridges>();
};

/// Of the bridges that retention waits for, the one furthest behind; null: there is none.
const BridgeRegistry::Bridges::value_type* furthestBehind(const BridgeRegistry::Bridges& bridges);

} // namespace dsmsg::messaging

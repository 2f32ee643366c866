// SPDX-License-Identifier: GPL-3.0-or-later
//
// What bridges to other engines have said of themselves last. The cluster does nothing with it but show it,
// and keep messages for a bridge that is needed.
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

namespace dsmsg::messaging {

/// Bounds of the applied state, as those in Orders.h.
inline constexpr std::size_t bridgesMax = 100;
inline constexpr std::size_t bridgeTextBytesMax = 1000; ///< of each text

struct Bridge
{
    std::string engine; ///< such as "postgresql"
    bool outgoing = true;
    bool needed = false;         ///< retention waits for it
    Seq through;                 ///< outgoing: all messages up to here have crossed, or were not wanted
    std::uint64_t waiting = 0;   ///< incoming: messages that wait on the other side
    std::uint64_t moved = 0;     ///< messages in all
    std::uint64_t perMinute = 0; ///< lately
    std::uint64_t failures = 0;  ///< in all
    std::string trouble;         ///< why it does not move; empty: it does, or has nothing to
    UnixTime at{};               ///< when it said so
    std::uint64_t setAside = 0;  ///< refused messages that are kept at the other side

    /// Messages that have not crossed, when the cluster's last one is that.
    std::uint64_t lag(Seq last) const { return outgoing ? last - std::min(through, last) : waiting; }
    /// It has said so lately, and has no trouble. Bridges speak every 30 s at least.
    bool works(UnixTime now) const { return trouble.empty() && now - at < std::chrono::seconds(90); }
    bool operator==(const Bridge&) const = default;
};

/// Replaces what is known of a bridge; without one, it is forgotten. `moved` and `failures` are added to
/// those before, since several programs may run the bridge in turn.
struct SetBridge
{
    std::string name;
    std::optional<Bridge> bridge;
    bool operator==(const SetBridge&) const = default;
};

void writeBridge(CborWriter& writer, const Bridge& bridge);
/// Fails the reader when it is none.
Bridge readBridge(CborReader& reader);

class BridgeRegistry
{
public:
    using Bridges = std::map<std::string, Bridge, std::less<>>;

    /// Whether a part is one of this book.
    static bool owns(const StatePart& part);
    /// Takes its own of these. Corrupt: they are not what set() gave.
    Result<void> load(const std::vector<StatePart>& parts);

    /// An outgoing bridge that does not know how far it is stays where it was, and a bridge in trouble that
    /// names no `setAside` keeps its count. What the store has to write; none: there are as many bridges as
    /// there may be.
    std::optional<StatePart> set(const SetBridge& order);

    /// Shared, since it is read in other threads.
    const std::shared_ptr<const Bridges>& all() const { return bridges_; }

private:
    std::shared_ptr<const Bridges> bridges_ = std::make_shared<const Bridges>();
};

/// The bridge that retention waits for, the furthest behind of them; null: for none.
const BridgeRegistry::Bridges::value_type* furthestBehind(const BridgeRegistry::Bridges& bridges);

} // namespace dsmsg::messaging

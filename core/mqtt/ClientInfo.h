// SPDX-License-Identifier: GPL-3.0-or-later
//
// The client at the other end of a connection: its identity, and the terms that its CONNECT has negotiated.
#pragma once

#include <string>

#include "core/base/Clock.h"
#include "core/mqtt/codec/Packets.h"

namespace dsmsg::mqtt {

/// The Receive Maximum that the node announces. A burst of QoS 1 is read more slowly, and never reaches it.
/// One of QoS 2 cannot be slowed, because its PUBRELs come behind it. So this is high, and a client beyond it
/// is closed.
inline constexpr std::uint16_t nodeReceiveMax = 32'767;
inline constexpr std::uint16_t nodeAliasesMax = 64; ///< in each direction

struct ClientInfo
{
    Version version = Version::Unknown;
    std::string clientId;
    std::string user;
    std::string address; ///< kept here, because a closed socket has none
    bool hasAssignedId = false;

    // Set by negotiate(). The three maxima limit what the node sends.
    bool isBridge = false;
    bool wantsReasons = true;
    std::uint16_t askedKeepAlive = 0;
    std::uint16_t keepAlive = 0;
    std::uint16_t aliasesMax = 0;
    std::uint32_t receiveMax = UINT16_MAX;
    std::uint32_t packetMax = UINT32_MAX;
    Duration expiry{};

    /// Sets the terms from CONNECT; `version` must be set before. `keepAliveMax` is in seconds; 0: no limit.
    void negotiate(const Connect& packet, std::uint16_t keepAliveMax);
    /// The encoded properties of CONNACK. `keep`: the longest session expiry that the cluster grants.
    std::string connAckProperties(std::size_t packetBytesMax, Duration keep) const;
    /// The properties that carry a reason string, if the client can take them. `always`: even if it has
    /// declined problem information.
    std::string reasonProperties(const std::string& why, bool always) const;
    /// Whether the session outlives the connection.
    bool isLasting() const { return expiry > Duration::zero(); }
    /// The subject of a sentence in the log.
    std::string name() const;
};

} // namespace dsmsg::mqtt

// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a request has reached this node. Without credentials, a node trusts only programs of its own machine. A
// proxy or tunnel on that machine connects through loopback too, but gives itself away by a header.
#pragma once

#include <cstdint>
#include <string_view>

namespace dsmsg::net {

enum class Arrival : std::uint8_t
{
    Network,  ///< straight from an address that is not loopback
    Loopback, ///< straight from a program of this machine
    Proxied,  ///< with a forwarding header or a PROXY header, from any address
};

/// Whether proxies, tunnels or CDNs add this header to a request that they pass on. `name` is in lower case.
bool isForwardingHeader(std::string_view name);

} // namespace dsmsg::net

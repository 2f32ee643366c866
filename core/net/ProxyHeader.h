// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the header by which a TCP proxy names its client: versions 1 and 2 of HAProxy's PROXY protocol.
#pragma once

#include <QHostAddress>
#include <cstdint>
#include <string_view>

namespace dsmsg::net {

struct ProxyHeader
{
    enum class State : std::uint8_t
    {
        Absent,
        Undecided, ///< the bytes so far may become a signature
        Incomplete,
        Malformed,
        Complete,
    };

    State state = State::Absent;
    std::size_t size = 0;  ///< of a complete header, in bytes
    QHostAddress client{}; ///< null: the header names no TCP client, as in a health check
};

/// Parses the PROXY header, if any, in the first bytes of a connection.
ProxyHeader readProxyHeader(std::string_view bytes);

} // namespace dsmsg::net

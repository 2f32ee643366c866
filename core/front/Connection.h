// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client's connection as the front knows it, whatever its protocol.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/Constant.h"
#include "core/net/Arrival.h"

namespace dsmsg::front {

/// Assigned by Front::connected(), and never reused. 0: the client is connected to another node.
using ConnectionId = std::uint64_t;

/// The owner of connections. It ignores an id that it no longer has.
class Transport
{
public:
    virtual ~Transport() = default;
    /// The client's address; empty when the client has left.
    virtual std::string addressOf(ConnectionId connection) const = 0;
    /// Closes at once: the client has lost the right to receive the answers that it waits for.
    virtual void disconnect(ConnectionId connection) = 0;
};

/// A connection in the list of a node's clients.
struct ConnectionView
{
    ConnectionId id = 0;
    std::string_view protocol;
    std::string address;
    bool secure = false;
};

struct Connection
{
    Transport& transport;
    ConnectionId id = 0;
    Constant<std::string> forwardedFor{}; ///< the client's address, as a trusted proxy has told it
    bool isPooled = false;                ///< a proxy sends the requests of other clients over it, too
    /// The common name of an MQTT client's verified certificate; empty: none. A cross-origin page has none.
    Constant<std::string> certifiedName{};
    /// An MQTT WebSocket from an origin that may not use this node. Only a password or token may admit it.
    bool isForeignPage = false;
    net::Arrival arrival = net::Arrival::Network;

    std::string address() const { return forwardedFor->empty() ? transport.addressOf(id) : *forwardedFor; }
};

} // namespace dsmsg::front

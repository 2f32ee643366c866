// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a request of messages reaches a cluster, and a pool of clients for more requests than one can carry.
#pragma once

#include "core/client/Client.h"

namespace dsmsg::load {

/// Sends one request, as Client::sendBatch() does: the receiver is called once, later.
using Transport = std::function<void(QList<client::Draft>, std::function<void(QList<client::SendResult>)>)>;

enum class Spread
{
    LeastBusy,  ///< the client with the fewest requests sends; only the first client measures the clock
    RoundRobin, ///< the clients alternate, and each begins at another node, which exercises redirects
};

/// Enough clients for `requests` in flight. They live in the calling thread, as long as the transport.
Transport clientPool(client::Client::Options options, int requests, Spread spread);

} // namespace dsmsg::load

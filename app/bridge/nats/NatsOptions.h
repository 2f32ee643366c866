// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a bridge connects to servers of NATS: the settings `servers`, `credentials`, `ca`, `cert` and `key`,
// with the meaning that they have for the program `nats`. libnats reads a URL differently: it ignores tls://,
// and takes %40 in a password as it stands. So it is given one server at a time, and everything else as
// options.
#pragma once

#include "app/bridge/nats/Nats.h"

namespace dsmsg::bridge {

/// Reads the files that the settings name, and makes no connection. No error quotes a password.
Result<void> checkNatsOptions(const BridgeSettings& settings);
/// Connects to one of the servers, which it tries in random order.
Result<NatsConnection> connectToNats(const BridgeSettings& settings, QDeadlineTimer deadline);

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The recipients that are not everybody's to send to, whatever the protocol and the rights: those under which
// the cluster itself speaks, and those of exclusive hooks.
#pragma once

#include "core/messaging/Access.h"

namespace dsmsg::messaging {

/// The topics at which an MQTT broker tells of itself.
inline constexpr std::string_view systemPrefix = "$SYS/";
/// The topics at which bridges publish their state. Although under $SYS, they are ordinary topics.
inline constexpr std::string_view bridgeStates = "$SYS/broker/connection/+/state";

/// Why that client may not send to `recipient`; empty: its rights decide. `token`: null if it has none.
std::string whyReserved(const Access& access, const Token* token, std::string_view recipient);

} // namespace dsmsg::messaging

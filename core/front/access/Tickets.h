// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tickets stand for a token where no header can be set: in an EventSource or a WebSocket of a browser. A
// ticket is signed with a key that is derived from the token. Every node knows the public key, and verifies a
// ticket by itself, even without a leader.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/Clock.h"

namespace dsmsg::front {

std::string secretHashOf(std::string_view token);
std::string ticketKeyOf(std::string_view token);

struct TicketClaim
{
    std::string name; ///< of the token
    UnixTime ends{};
};
std::string signTicket(const TicketClaim& claim, std::string_view token);
/// The claim of a ticket; none: it is malformed. Nothing is proved before isSignedBy().
std::optional<TicketClaim> readTicket(std::string_view ticket);
bool isSignedBy(std::string_view ticket, std::string_view ticketKey);

} // namespace dsmsg::front

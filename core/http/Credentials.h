// SPDX-License-Identifier: GPL-3.0-or-later
//
// The credentials in an HTTP request.
#pragma once

#include "core/front/access/Authenticator.h"
#include "core/http/Request.h"

namespace dsmsg::http {

/// Moves the parameter `ticket` from the query to Request::ticket.
void takeTicket(Request& request);

/// The token in the header Authorization; empty: there is none.
std::string tokenShownIn(const Request& request);

front::Proof proofIn(const Request& request);
/// Whether the client may be a program that sends its password only after a 401 offers Basic (RFC 7617).
bool awaitsChallenge(const Request& request);

} // namespace dsmsg::http

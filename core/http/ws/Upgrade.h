// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a request may become a WebSocket, and on which terms (RFC 6455 section 4.2).
#pragma once

#include <initializer_list>
#include <variant>

#include "core/http/Refusal.h"
#include "core/http/Request.h"
#include "core/http/Response.h"

namespace dsmsg::http {

inline constexpr std::string_view jsonSubprotocol = "dsmsg.json";
inline constexpr std::string_view cborSubprotocol = "dsmsg.cbor";
inline constexpr std::string_view mqttSubprotocol = "mqtt";
inline constexpr std::string_view mqtt31Subprotocol = "mqttv3.1";

bool offersMqtt(const Request& request);

/// Checks a WebSocket handshake, and chooses the subprotocol. A refusal is a 400 or a 426, with its reason.
std::variant<WebSocketTerms, Refusal> upgradeTerms(const Request& request,
                                                   std::initializer_list<std::string_view> subprotocols = {
                                                       jsonSubprotocol, cborSubprotocol});

} // namespace dsmsg::http

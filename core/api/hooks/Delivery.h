// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the metadata of a webhook request: its headers, its delivery id, and whether it only verifies the
// address.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/api/Names.h"
#include "core/messaging/Hook.h"
#include "core/messaging/Properties.h"

namespace dsmsg::api {

/// As Request::header(). Svix, where Standard Webhooks come from, has svix- in place of webhook-.
std::string_view deliveryHeader(const Request& request, std::string_view lowerName);

/// `text`, or its SHA-256 if it cannot be an id or a key.
std::string asName(std::string text, const HttpLimits& limits);
/// The text at a place of messaging::HookKind, as a name; empty: there is none.
std::string nameAt(std::string_view place, const Request& request, const HttpLimits& limits);

/// The id of a delivery from any known kind of source; empty: there is none.
std::string deliveryIdOf(const Request& request, const HttpLimits& limits);

/// The answer to Slack's check of the address; none: the request is no such check.
std::optional<Response> challengeAnswer(const Request& request, const HttpLimits& limits);

bool hasFormBody(const Request& request);
/// The names and values of a form, decoded, in their order.
messaging::Headers formFieldsOf(std::string_view form);

/// Appends the request's headers, without credentials, cookies and those of the connection, as far as the
/// limits of a message allow. A name that `headers` has already is left out.
void keepHeaders(const Request& request, const HttpLimits& limits, messaging::Headers& headers);

} // namespace dsmsg::api

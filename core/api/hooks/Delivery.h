// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the metadata of a webhook request: its headers, its delivery id, and whether it only verifies the
// address.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/api/Names.h"
#include "core/messaging/Properties.h"
#include "core/signing/Patterns.h"

namespace dsmsg::api {

signing::Parts partsOf(const Request& request);

/// `text`, or its SHA-256 if it cannot be an id or a key.
std::string asName(std::string text, const HttpLimits& limits);

/// The HTTP form of the `reply` that a source expects. `key`: the key that has signed the request, if any.
Response responseFor(const signing::Reply& reply, const signing::Kind& kind, const signing::Parts& request,
                     std::string_view key = {});

/// For /in: the id of a delivery from a source that it recognises; empty: there is none.
std::string deliveryIdOf(const Request& request, const HttpLimits& limits);
/// For /in: the answer to such a source's check of the address; none: the request is no check.
std::optional<Response> challengeAnswer(const Request& request);

/// Appends the request's headers, without credentials, cookies and those of the connection, as far as the
/// limits of a message allow. A name that `headers` has already is left out.
void keepHeaders(const Request& request, const HttpLimits& limits, messaging::Headers& headers);

} // namespace dsmsg::api

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the arguments of administrative requests. A name that its route does not know is refused and never
// ignored, because without it the request means something else: a rule of retention for "recipent" would be
// one for all recipients.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "core/api/Names.h"
#include "core/base/Json.h"

namespace dsmsg::api {

using Names = std::span<const std::string_view>;

/// As readMembers(), and no other member may be there.
std::optional<Refusal> readArguments(std::string_view body, const HttpLimits& limits, Names names,
                                     std::span<JsonValue> values);
/// Refuses a parameter that is not in `names`. Also refuses a DELETE with no query but members in its body,
/// because they would be ignored.
std::optional<Refusal> checkParameters(const Request& request, const HttpLimits& limits, Names names);
/// For a request that takes no arguments: no parameter, and no member where the body is an object. Any other
/// body is ignored.
std::optional<Refusal> checkNoArguments(const Request& request, const HttpLimits& limits);

/// Leaves `text` as it is when the value is missing.
std::optional<Refusal> readText(std::string_view name, const JsonValue& value, std::size_t bytesMax,
                                std::string& text);

/// Refuses a name for a hook or an endpoint that would need encoding in a URL. A source that signs its URL
/// then signs exactly what the node sees.
std::optional<Refusal> checkPlainName(std::string_view name);

} // namespace dsmsg::api

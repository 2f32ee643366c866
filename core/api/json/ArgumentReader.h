// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the members of a request. A name that its route does not know is refused and never ignored, because
// without it the request means something else: a rule of retention for "recipent" would be one for all
// recipients.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/api/Names.h"
#include "core/base/Json.h"

namespace dsmsg::api {

using Names = std::span<const std::string_view>;

/// The refusal of an unknown name. It suggests `meant`, or else the nearest of `names`. `what`: "member" or
/// "parameter".
Refusal unknownName(const char* what, std::string_view name, Names names, std::string_view meant = {});
/// Refuses a member that is none of `names`, and one that is given twice.
std::optional<Refusal> checkMembers(const OtherMembers& others, Names names);
/// As readMembers(), with checkMembers().
std::optional<Refusal> readArguments(std::string_view body, const HttpLimits& limits, Names names,
                                     std::span<JsonValue> values, const ArrayReader* array = nullptr);

/// Leaves `text` as it is when the value is missing.
std::optional<Refusal> readText(std::string_view name, const JsonValue& value, std::size_t bytesMax,
                                std::string& text);

/// Refuses a name for a hook or an endpoint that would need encoding in a URL. A source that signs its URL
/// then signs exactly what the node sees.
std::optional<Refusal> checkPlainName(std::string_view name);

/// Joins names for a sentence, as in "GET, POST or DELETE".
std::string inWords(const std::vector<std::string_view>& names, std::string_view quote = {});

} // namespace dsmsg::api

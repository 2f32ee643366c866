// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decodes request bodies. Clients may compress a body, or send a file as an editor saved it, in UTF-16 or
// with a byte-order mark.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/http/Refusal.h"

namespace dsmsg::http {

/// Decompresses `body`, which then points into `room`. `contentEncoding` is the value of that header. A
/// result over `bytesMax` is refused, like a plain body of that size.
std::optional<Refusal> decodeBody(std::string_view contentEncoding, std::size_t bytesMax,
                                  std::string_view& body, std::string& room);
/// Converts a text that an editor saved to UTF-8 without a byte-order mark. `room` is as in decodeBody().
std::optional<Refusal> decodeText(std::string_view& body, std::string& room);

} // namespace dsmsg::http

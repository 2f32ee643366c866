// SPDX-License-Identifier: GPL-3.0-or-later
//
// A payload is one JSON value, or bytes with a content type. In JSON, bytes appear in their JSON form:
//
//   {"content_type": T, "json": value}    JSON of a type of its own, such as application/cloudevents+json
//   {"content_type": T, "text": string}   bytes that are UTF-8
//   {"content_type": T, "base64": string}
//
// Earlier versions stored that form instead of the bytes. contentMark() is computed from it, so that both
// count as the same message. Therefore the form must never change.
#pragma once

#include <string>
#include <string_view>

namespace dsmsg::messaging {

/// The largest payload that the links between nodes carry.
inline constexpr std::size_t payloadBytesMax = std::size_t{64} << 20;

struct Body
{
    std::string contentType;
    std::string bytes;

    bool operator==(const Body&) const = default;
};

/// How a body that came with `contentType` is stored. The type is empty when the body is plain JSON.
Body storedFormOf(std::string_view contentType, std::string_view bytes);
/// How a JSON value is stored: as bytes only when jsonFormOf() gives the same text back.
Body storedFormOf(std::string_view json);

/// The stored payload as one JSON value.
std::string jsonFormOf(std::string_view contentType, std::string_view payload);

/// The body that was sent, from what is stored. Its type is never empty.
Body bodyOf(std::string_view contentType, std::string_view payload);

} // namespace dsmsg::messaging

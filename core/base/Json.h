// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads request bodies without changing them. A payload must come back to the digit (API.md), so values stay
// slices of the text they came in and only the members a route asks for are looked at. The whole text is
// validated (RFC 8259, UTF-8, depth). Not QJsonDocument: it rewrites numbers and sorts keys. Not simdjson's
// DOM: it refuses 1E400 and integers above 64 bits, which a payload may hold; its on-demand side does not
// validate what it skips, so every value would have to be walked by hand all the same. tests/http compares
// this reader with simdjson.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/JsonScanner.h"
#include "core/base/Result.h"

namespace dsmsg {

/// The members of an object that the caller did not ask for. A member's name is a valid JSON string with its
/// quotes, or empty if there is no such member.
struct OtherMembers
{
    std::string_view first;
    std::string_view repeated; ///< a wanted member that the object has twice
};

/// Reads a member that is a large array while its object is validated, so that it is scanned only once.
struct ArrayReader
{
    std::size_t member = 0; ///< its position among the wanted names
    /// Gets the text from the array's bracket on, for each occurrence of the member. Returns the length of
    /// the array if it has validated it, and else 0.
    std::function<std::size_t(std::string_view)> read;
};

bool isUtf8(std::string_view text);

/// Validates `text` as one JSON object and sets values[i] to the last member called names[i]. Both spans have
/// the same length. `others` may be null. Invalid: the text says at which byte and why.
Result<void> readMembers(std::string_view text, std::uint32_t depthMax,
                         std::span<const std::string_view> names, std::span<JsonValue> values,
                         OtherMembers* others = nullptr, const ArrayReader* array = nullptr);

/// Validates `text` as one JSON value; that value without the spaces around it.
Result<std::string_view> readValue(std::string_view text, std::uint32_t depthMax);

/// Calls `element` for each element of a valid array until it returns false.
void forEachElement(std::string_view validArray, const std::function<bool(const JsonValue&)>& element);

/// Calls `member` for each member of a valid object, in their order, until it returns false. The name is a
/// valid string.
void forEachMember(std::string_view validObject,
                   const std::function<bool(std::string_view name, const JsonValue&)>& member);

/// The text of a valid string; none when it holds half of a surrogate pair, which no UTF-8 can express.
std::optional<std::string> decodeString(std::string_view validString);
/// The text of a JSON number, also of one in quotes; else empty.
std::string_view numberIn(const JsonValue& value);
/// None when the number is infinite as a double.
std::optional<double> decodeDouble(std::string_view validNumber);
/// numberIn() as a double; none when there is no number.
std::optional<double> doubleIn(const JsonValue& value);
/// None unless written as a whole number without point or exponent, within 64 bits and not negative.
std::optional<std::uint64_t> decodeCounter(std::string_view text);

} // namespace dsmsg

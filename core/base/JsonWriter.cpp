// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/JsonWriter.h"

#include <array>
#include <charconv>
#include <cmath>

#include "core/base/JsonScanner.h"

namespace dsmsg {

namespace {

constexpr std::string_view hexDigits = "0123456789abcdef";

void appendEscaped(std::string& out, unsigned char c)
{
    switch (c) {
    case '"':
        out += "\\\"";
        return;
    case '\\':
        out += "\\\\";
        return;
    case '\n':
        out += "\\n";
        return;
    case '\r':
        out += "\\r";
        return;
    case '\t':
        out += "\\t";
        return;
    default:
        out += "\\u00";
        out += hexDigits[c >> 4];
        out += hexDigits[c & 15];
    }
}

/// The 16 bits of an escape that begins at `at`; 0 when none does.
std::uint32_t escapedUnit(std::string_view json, std::size_t at)
{
    std::uint32_t unit = 0;
    if (json.substr(at, 2) == "\\u" && json.size() >= at + 6)
        std::from_chars(json.data() + at + 2, json.data() + at + 6, unit, 16);
    return unit;
}

/// Replaces each escaped lone surrogate by U+FFFD. Starts at `at`, from where `json` must be valid JSON.
void replaceHalfPairs(std::string& json, std::size_t at)
{
    constexpr std::size_t escapeSize = 6;
    while ((at = json.find('\\', at)) != std::string::npos) {
        const std::uint32_t unit = escapedUnit(json, at);
        const bool isFirst = unit >= 0xD800 && unit < 0xDC00;
        const bool isSecond = unit >= 0xDC00 && unit < 0xE000;
        const std::uint32_t next = isFirst ? escapedUnit(json, at + escapeSize) : 0;
        if (next >= 0xDC00 && next < 0xE000) {
            at += 2 * escapeSize;
            continue;
        }
        if (isFirst || isSecond)
            json.replace(at + 2, 4, "fffd");
        at += 2; // what is escaped may be a backslash
    }
}

template <class Number>
void appendNumber(std::string& out, Number number)
{
    std::array<char, 32> digits;
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
    out.append(digits.data(), static_cast<std::size_t>(end - digits.data()));
}

} // namespace

void JsonWriter::separate()
{
    if (needComma_)
        out_ += ',';
    needComma_ = true;
}

JsonWriter& JsonWriter::beginObject()
{
    separate();
    out_ += '{';
    needComma_ = false;
    return *this;
}

JsonWriter& JsonWriter::endObject()
{
    out_ += '}';
    needComma_ = true;
    return *this;
}

JsonWriter& JsonWriter::beginArray()
{
    separate();
    out_ += '[';
    needComma_ = false;
    return *this;
}

JsonWriter& JsonWriter::endArray()
{
    out_ += ']';
    needComma_ = true;
    return *this;
}

JsonWriter& JsonWriter::key(std::string_view name)
{
    value(name);
    out_ += ':';
    needComma_ = false;
    return *this;
}

JsonWriter& JsonWriter::value(std::string_view text)
{
    separate();
    out_ += '"';
    std::size_t plain = 0;
    for (std::size_t at = findSpecial(text, 0); at < text.size(); at = findSpecial(text, plain)) {
        out_.append(text, plain, at - plain);
        appendEscaped(out_, static_cast<unsigned char>(text[at]));
        plain = at + 1;
    }
    out_.append(text, plain);
    out_ += '"';
    return *this;
}

JsonWriter& JsonWriter::value(double number)
{
    if (!std::isfinite(number))
        return null();
    separate();
    appendNumber(out_, number);
    return *this;
}

JsonWriter& JsonWriter::raw(std::string_view json)
{
    separate();
    out_ += json;
    return *this;
}

JsonWriter& JsonWriter::payload(std::string_view json)
{
    const std::size_t begin = out_.size();
    raw(json);
    replaceHalfPairs(out_, begin);
    return *this;
}

JsonWriter& JsonWriter::integer(std::int64_t number)
{
    separate();
    appendNumber(out_, number);
    return *this;
}

JsonWriter& JsonWriter::counter(std::uint64_t number)
{
    separate();
    appendNumber(out_, number);
    return *this;
}

JsonWriter& JsonWriter::seconds(Duration duration)
{
    // Through the integer: a double of today's time no longer shows every microsecond exactly.
    separate();
    std::uint64_t micros = static_cast<std::uint64_t>(duration.count());
    if (duration.count() < 0) {
        out_ += '-';
        micros = 0 - micros;
    }
    appendNumber(out_, micros / 1'000'000);
    std::array<char, 6> fraction;
    std::uint64_t rest = micros % 1'000'000;
    for (std::size_t i = fraction.size(); i-- > 0; rest /= 10)
        fraction[i] = static_cast<char>('0' + rest % 10);
    std::size_t length = fraction.size();
    while (length > 1 && fraction[length - 1] == '0')
        --length;
    out_ += '.';
    out_.append(fraction.data(), length);
    return *this;
}

} // namespace dsmsg

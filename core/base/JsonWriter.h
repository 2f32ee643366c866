// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes JSON straight into the bytes that go to the client. By hand, because QJsonDocument changes numbers
// and sorts keys, and because a page of messages is spliced from payloads that are JSON already.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/Clock.h"
#include "core/base/Ids.h"

namespace dsmsg {

class JsonWriter
{
public:
    /// Appends to `out`, which must outlive the writer.
    explicit JsonWriter(std::string& out)
        : out_(out)
    {
    }

    JsonWriter& beginObject();
    JsonWriter& endObject();
    JsonWriter& beginArray();
    JsonWriter& endArray();
    JsonWriter& key(std::string_view name);
    /// A fast path for literal keys, which need no escaping. A page of messages has thousands of them.
    template <std::size_t Size>
    JsonWriter& key(const char (&name)[Size])
    {
        std::array<char, Size + 3> text;
        text[0] = ',';
        text[1] = '"';
        std::memcpy(&text[2], name, Size - 1);
        text[Size + 1] = '"';
        text[Size + 2] = ':';
        const std::size_t begin = needComma_ ? 0 : 1;
        out_.append(text.data() + begin, text.size() - begin);
        needComma_ = false;
        return *this;
    }

    JsonWriter& value(std::string_view text);
    JsonWriter& value(const char* text) { return value(std::string_view(text)); }
    JsonWriter& value(const std::string& text) { return value(std::string_view(text)); }
    JsonWriter& value(double number); ///< shortest form that reads back the same; not finite: null
    /// Exactly `bool`, or every pointer would be one.
    template <std::same_as<bool> B>
    JsonWriter& value(B truth)
    {
        return raw(truth ? "true" : "false");
    }
    template <std::integral I>
    requires(!std::same_as<I, bool>) JsonWriter& value(I number)
    {
        if constexpr (std::signed_integral<I>)
            return integer(static_cast<std::int64_t>(number));
        else
            return counter(static_cast<std::uint64_t>(number));
    }
    template <class Tag>
    JsonWriter& value(Counter<Tag> number)
    {
        return counter(number.value);
    }
    JsonWriter& value(UnixTime time)
    {
        return seconds(time.time_since_epoch());
    }                                                                  ///< seconds, to the microsecond
    JsonWriter& value(Duration duration) { return seconds(duration); } ///< same
    template <class T>
    JsonWriter& value(const std::optional<T>& maybe)
    {
        return maybe ? value(*maybe) : null();
    }
    JsonWriter& null() { return raw("null"); }
    /// `json` is one valid JSON value and is copied byte for byte.
    JsonWriter& raw(std::string_view json);
    /// Writes a payload as it was sent, except that a lone surrogate becomes U+FFFD: it would make the whole
    /// page unreadable to strict parsers.
    JsonWriter& payload(std::string_view json);
    /// One or more elements of an array that are written already, with commas between them.
    JsonWriter& elements(std::string_view json) { return raw(json); }

    template <std::size_t Size, class T>
    JsonWriter& field(const char (&name)[Size], const T& content)
    {
        return key(name).value(content);
    }
    template <class T>
    JsonWriter& field(std::string_view name, const T& content)
    {
        return key(name).value(content);
    }

private:
    void separate();
    JsonWriter& integer(std::int64_t number);
    JsonWriter& counter(std::uint64_t number);
    JsonWriter& seconds(Duration duration);

    std::string& out_;
    bool needComma_ = false;
};

} // namespace dsmsg

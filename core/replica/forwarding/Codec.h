// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes and reads values for other nodes, as CBOR. Each type has one function parts(), which names its
// members for both directions; each enumeration is in `lastValues` (ValueCodec.h).
#pragma once

#include <concepts>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Code.h"
#include "core/base/Constant.h"
#include "core/base/Ids.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::replica::wire {

class Out
{
public:
    explicit Out(std::size_t bytes)
        : writer_(bytes)
    {
    }
    CborWriter& cbor() { return writer_; }
    std::string take() { return writer_.take(); }

    void item(bool value) { writer_.boolean(value); }
    void item(std::uint64_t value) { writer_.unsignedInteger(value); }
    void item(std::uint32_t value) { writer_.unsignedInteger(value); }
    void item(Milliseconds value) { item(Duration(value)); }
    void item(Instant value) { item(value.time_since_epoch()); }
    void item(Duration value) { writer_.integer(value.count()); }
    void item(UnixTime value) { item(value.time_since_epoch()); }
    void item(const std::string& value) { writer_.bytes(value); }
    void item(Code value) { writer_.bytes(nameOf(value)); } // by name, because later releases add codes
    void item(const std::optional<messaging::TopicFilter>& value) { messaging::writeFilter(writer_, value); }
    template <class Tag>
    void item(Counter<Tag> value)
    {
        item(value.value);
    }
    template <class T>
    void item(const std::optional<T>& value)
    {
        if (value)
            item(*value);
        else
            writer_.null();
    }
    template <class T>
    void item(const Constant<T>& value)
    {
        item(*value);
    }
    template <class T>
    void item(const std::vector<T>& values)
    {
        writer_.array(values.size());
        for (const T& value : values)
            item(value);
    }
    template <class... Types>
    void item(const std::variant<Types...>& value)
    {
        item(std::uint64_t{value.index()});
        std::visit([&](const auto& one) { item(one); }, value);
    }
    template <class T>
    void item(const T& value)
    {
        if constexpr (std::is_enum_v<T>)
            item(static_cast<std::uint64_t>(value));
        else
            parts(*this, value);
    }

private:
    CborWriter writer_;
};

/// The decoder. It reads nothing more after the first value that is out of range.
class In
{
public:
    explicit In(std::string_view data)
        : reader_(data)
    {
    }
    bool finished() const { return reader_.finished(); }
    CborReader& cbor() { return reader_; }
    void fail() { reader_.fail(); }

    void item(bool& value) { value = reader_.boolean(); }
    void item(std::uint64_t& value) { value = reader_.unsignedInteger(); }
    void item(Duration& value)
    {
        // The bound is so low that sums of a few times still fit 64 bits.
        constexpr std::int64_t most = std::int64_t{1} << 61;
        const std::int64_t microseconds = reader_.integer();
        if (microseconds < -most || microseconds > most)
            return reader_.fail();
        value = Duration(microseconds);
    }
    void item(std::uint32_t& value)
    {
        const std::uint64_t number = reader_.unsignedInteger();
        if (number > UINT32_MAX)
            reader_.fail();
        value = static_cast<std::uint32_t>(number);
    }
    void item(Milliseconds& value) { value = std::chrono::duration_cast<Milliseconds>(duration()); }
    void item(Instant& value) { value = Instant(duration()); }
    void item(UnixTime& value) { value = UnixTime(duration()); }
    void item(std::string& value) { value = reader_.bytes(); }
    void item(Code& value) { value = codeOfAnswer(0, reader_.bytes()); }
    void item(std::optional<messaging::TopicFilter>& value) { value = messaging::readFilter(reader_); }
    template <class Tag>
    void item(Counter<Tag>& value)
    {
        item(value.value);
    }
    template <class T>
    void item(std::optional<T>& value)
    {
        if (!reader_.skipNull())
            item(value.emplace());
    }
    template <class T>
    void item(Constant<T>& value)
    {
        T read;
        item(read);
        value = std::move(read);
    }
    template <class T>
    void item(std::vector<T>& values)
    {
        values.clear(); // drops a default value
        // The vector grows only as items are read, because the count is not trusted.
        for (std::uint64_t left = reader_.array(); left > 0 && reader_.ok(); --left)
            item(values.emplace_back());
    }
    template <class... Types>
    void item(std::variant<Types...>& value)
    {
        const std::uint64_t index = reader_.unsignedInteger();
        std::uint64_t at = 0;
        const bool known = ((at++ == index && (item(value.template emplace<Types>()), true)) || ...);
        if (!known)
            reader_.fail();
    }
    template <class T>
    void item(T& value)
    {
        if constexpr (std::is_enum_v<T>) {
            const std::uint64_t number = reader_.unsignedInteger();
            if (number > static_cast<std::uint64_t>(lastOf(*this, value)))
                return reader_.fail();
            value = static_cast<T>(number);
        } else {
            parts(*this, value);
        }
    }

private:
    Duration duration()
    {
        Duration value{};
        item(value);
        return value;
    }

    CborReader reader_;
};

template <class T, class Meant>
concept A = std::same_as<std::remove_const_t<T>, Meant>;

void items(auto& io, auto&... values)
{
    (io.item(values), ...);
}

/// A member that a record lacks keeps its default. Types without a valid default overload this.
void missing(In&, const auto&)
{
}

/// Members in an array, so that a later version can add some: a reader passes over those that it does not
/// know, and calls missing() for those that are not there. A member that is added must be one CBOR item,
/// which a variant is not.
void record(Out& out, const auto&... values)
{
    out.cbor().array(sizeof...(values));
    items(out, values...);
}

void record(In& in, auto&&... values)
{
    constexpr std::uint32_t depthMax = 16;
    std::uint64_t left = in.cbor().array();
    ((left > 0 ? (--left, in.item(values)) : missing(in, values)), ...);
    for (; left > 0 && in.cbor().ok(); --left)
        in.cbor().skip(depthMax);
}

} // namespace dsmsg::replica::wire

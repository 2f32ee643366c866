// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/MemberScanner.h"

#include <algorithm>
#include <utility>

namespace dsmsg {

namespace {

/// The index of the name in `names`; names.size() if it is not there.
std::size_t positionOf(std::string_view rawName, std::span<const std::string_view> names)
{
    const auto find = [names](std::string_view name) {
        // Most names of the same length differ in their first letter, which spares a call of memcmp.
        const auto isIt = [name](std::string_view one) {
            return one.size() == name.size() && (name.empty() || one[0] == name[0]) && one == name;
        };
        return static_cast<std::size_t>(std::ranges::find_if(names, isIt) - names.begin());
    };
    const std::string_view inner = rawName.substr(1, rawName.size() - 2);
    const std::size_t position = find(inner);
    if (position < names.size() || inner.find('\\') == std::string_view::npos)
        return position;
    const auto decoded = decodeString(rawName);
    return decoded ? find(*decoded) : position;
}

} // namespace

bool MemberScanner::object(std::span<const std::string_view> names, std::span<JsonValue> values)
{
    others_ = {};
    if (!take('{'))
        return fail("expected an object");
    if (take('}'))
        return true;
    do {
        std::string_view name;
        JsonValue found;
        if (!memberName(name))
            return false;
        const std::size_t position = positionOf(name, names);
        const bool isOffered = array_ != nullptr && position == array_->member && at('[');
        if (const std::size_t read = isOffered ? array_->read(rest()) : 0; read > 0)
            found = {JsonKind::Array, skip(read)};
        else if (!value(found))
            return false;
        if (position == names.size())
            others_.first = others_.first.empty() ? name : others_.first;
        else if (std::exchange(values[position], found).kind != JsonKind::Absent)
            others_.repeated = name;
    } while (take(','));
    return take('}') || fail("expected ',' or '}'");
}

} // namespace dsmsg

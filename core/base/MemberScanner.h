// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the members of an object that are asked for, and notes whether it has others.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

#include "core/base/Json.h"

namespace dsmsg {

class MemberScanner : public JsonScanner
{
public:
    MemberScanner(std::string_view text, std::uint32_t depthMax, const ArrayReader* array = nullptr)
        : JsonScanner(text, depthMax)
        , array_(array)
    {
    }

    /// Scans the object at the current place, spaces before it included, and sets values[i] to the last
    /// member called names[i]. Both have the same length.
    bool object(std::span<const std::string_view> names, std::span<JsonValue> values);
    /// The members of the last object() that have none of the wanted names.
    const OtherMembers& others() const { return others_; }

private:
    const ArrayReader* array_;
    OtherMembers others_;
};

} // namespace dsmsg

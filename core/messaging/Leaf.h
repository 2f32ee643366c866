// SPDX-License-Identifier: GPL-3.0-or-later
//
// A leaf is a range of keys of a PagedMap, in the form in which the store keeps it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace dsmsg::messaging {

/// The first byte of a key says which map it belongs to.
inline constexpr char sharedSpace = 'L'; ///< replicated: snapshots carry its leaves
inline constexpr char localSpace = 'X';  ///< each node derives it for itself

struct Leaf
{
    std::string first;   ///< it has all keys from this one ...
    std::string end;     ///< ... up to this one, exclusive
    std::string entries; ///< opaque to the store

    bool isShared() const { return first.starts_with(sharedSpace); }
    std::size_t bytes() const { return first.size() + end.size() + entries.size(); }
    bool operator==(const Leaf&) const = default;
};

/// The least key of a space, and the end of its last leaf.
inline std::string spaceBegin(char space)
{
    return {space};
}

inline std::string spaceEnd(char space)
{
    return {static_cast<char>(space + 1)};
}

/// Shared leaves in the order in which they were last written. Each write has a higher stamp than all before.
struct WrittenLeaves
{
    std::vector<Leaf> leaves;
    std::uint64_t stamp = 0; ///< of the last leaf; without leaves, the stamp that was asked for
    bool more = false;

    bool operator==(const WrittenLeaves&) const = default;
};

} // namespace dsmsg::messaging

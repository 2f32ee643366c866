// SPDX-License-Identifier: GPL-3.0-or-later
//
// The releases of dsmsg, and the formats that each of them writes. A cluster writes the formats of the oldest
// release among its members, so that it can be upgraded node by node (replica/Levels.h).
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace dsmsg {

/// The value is the release's level, which nodes tell each other, and which the leader writes into the log.
enum class Release : std::uint8_t
{
    V0_1 = 0,
    V0_2 = 7,
    V1_0 = 16,
    V1_1 = 17,
    V1_2 = 18,
    V2_0 = 19,
};

inline constexpr Release thisRelease = Release::V2_0;
/// The oldest release that can be in one cluster with this one. It rises over time, so a stored format must
/// name a fixed release instead of this constant.
inline constexpr Release oldestMember = Release::V1_1;

constexpr std::uint8_t levelOf(Release release)
{
    return static_cast<std::uint8_t>(release);
}

/// The oldest release that can read a value, and the field that requires this release.
struct Need
{
    Release release = Release::V0_1;
    std::string_view field{};

    Need& add(const Need& other) { return *this = other.release > release ? other : *this; }
};

/// The newest version of each format that a release reads and writes.
struct Formats
{
    Release release;
    std::string_view name;
    std::uint64_t command;
    std::uint64_t snapshot;
    int log;
    int state;
};

// clang-format off
inline constexpr std::array<Formats, 6> releases{{
    // release      name   command snapshot log state
    {Release::V0_1, "0.1", 3,      3,       2,  3},
    {Release::V0_2, "0.2", 8,      5,       2,  5},
    {Release::V1_0, "1.0", 17,     11,      3,  12},
    {Release::V1_1, "1.1", 18,     12,      3,  13},
    {Release::V1_2, "1.2", 19,     13,      4,  14},
    {Release::V2_0, "2.0", 20,     14,      4,  15},
}};
// clang-format on

constexpr const Formats& formatsOf(Release release)
{
    return *std::ranges::find(releases, release, &Formats::release);
}

/// The formats of the newest release whose level is at most `level`.
constexpr const Formats& formatsAt(std::uint8_t level)
{
    return *(std::ranges::upper_bound(releases, static_cast<Release>(level), {}, &Formats::release) - 1);
}

} // namespace dsmsg

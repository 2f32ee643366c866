// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the releases up to 1.0 encode records: as an array of the values in the order of their tags, in the
// shortest of a few lengths that holds all fields that are set. Frozen: the hash of a token, and the leaves
// that nodes of different releases exchange, depend on these bytes.
#pragma once

#include <array>
#include <cstdint>

namespace dsmsg::messaging {

struct ArrayForm
{
    std::array<std::uint8_t, 4> lengths; ///< ascending, and filled up with zeros
    /// The tag of a bool with no array element. It is true if the array is needlessly of the longest form.
    std::uint8_t flag = 0;
};

namespace arrays {

inline constexpr ArrayForm queueRule{{4, 9, 10, 11}};
inline constexpr ArrayForm retentionRule{{4, 5}, 6};
inline constexpr ArrayForm token{{6, 12, 13}};
inline constexpr ArrayForm previousSecret{{3}};
inline constexpr ArrayForm hook{{9}};
inline constexpr ArrayForm schedule{{7}};
inline constexpr ArrayForm bridge{{10, 11, 12}};

} // namespace arrays

} // namespace dsmsg::messaging

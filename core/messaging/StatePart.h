// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "core/base/Releases.h"

namespace dsmsg::messaging {

/// A record that the state machine keeps in its store. It is opaque to the store.
struct StatePart
{
    std::string key;
    std::string value; ///< empty: the part is deleted
    bool operator==(const StatePart&) const = default;
};

/// The key of a marker part, which a state gets when it stores a field that release 1.0 does not know. Its
/// snapshots and backups then have a version that 1.0 refuses with a clear error.
inline constexpr std::string_view laterFieldsMark = "#1.1";
/// The same for a field that release 1.1 does not know. Such a state has both marks.
inline constexpr std::string_view release12Mark = "#1.2";
/// The same for a field that release 1.2 does not know. Such a state has all three marks.
inline constexpr std::string_view release20Mark = "#2.0";

struct ReleaseMark
{
    Release release;
    std::string_view key;
};
inline constexpr std::array<ReleaseMark, 3> releaseMarks{
    {{Release::V1_1, laterFieldsMark}, {Release::V1_2, release12Mark}, {Release::V2_0, release20Mark}}};

/// This prefix plus the name of a hook's token marks a hook whose unprocessed events general rules spare. It
/// is no field of the hook, because `dsmsg backup` of earlier releases decodes tokens, but copies parts
/// unread.
inline constexpr std::string_view keepingHookMark = "#h";

} // namespace dsmsg::messaging

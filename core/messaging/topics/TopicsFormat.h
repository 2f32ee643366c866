// SPDX-License-Identifier: GPL-3.0-or-later
//
// How filters and sessions show in the formats. A state that has any of them has the topicsMark, by which
// earlier programs refuse it, and its snapshots and backups.
#pragma once

#include <cstdint>
#include <string>

#include "core/messaging/StatePart.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::messaging {

inline constexpr std::size_t filteredInboxesMax =
    10'000; ///< not an option, because it must be equal on every node

/// The key of the StatePart that marks such a state. Unlike other parts' keys, it is not a CBOR array.
inline constexpr std::string_view topicsMark = "#";
/// This prefix plus the name of an inbox is the key of the part that holds the inbox's filter.
inline constexpr std::string_view inboxFilterMark = "#i";

inline bool isAboutTopics(const StatePart& part)
{
    return part.key.starts_with(topicsMark);
}

struct InboxFilter
{
    std::string inbox;
    TopicFilter filter;
};

} // namespace dsmsg::messaging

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
    10'000; ///< a bound of the applied state, as those in Orders.h

/// The key of a part. It is no CBOR array, as the keys of other parts are.
inline constexpr std::string_view topicsMark = "#";
/// Before the name of an inbox, it gives the key of the part whose value is the filter.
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

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The retained message of each topic, as rows from the topic to its seq. The message itself stays in the
// store.
#pragma once

#include <optional>
#include <vector>

#include "core/base/Ids.h"
#include "core/messaging/topics/TopicFilter.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::messaging {

/// The seq of the topic's retained message; 0: there is none.
Seq retainedOf(const queues::QueueRows& rows, std::string_view topic);
/// A `seq` of 0 clears the topic's retained message.
void setRetained(queues::QueueRows& rows, std::string_view topic, Seq seq);

/// A topic after `topic`, with none between the two that matches.
std::string nextToTry(const TopicFilter& filter, const std::string& topic);

struct RetainedPage
{
    std::vector<Seq> seqs;           ///< ascending by topic
    std::optional<std::string> next; ///< the topic from which the next page goes on; none: this is the last
};

/// Finds a page of the retained messages that match `filter`. Looks at no more than `rowsMax` rows, from the
/// topic `from` on, and jumps over those that cannot match.
RetainedPage findRetained(const queues::QueueRows& rows, const TopicFilter& filter, std::string from,
                          std::size_t rowsMax);

} // namespace dsmsg::messaging

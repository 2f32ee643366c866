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

/// 0: the topic has none.
Seq retainedOf(const queues::QueueRows& rows, std::string_view topic);
/// `seq` 0 leaves the topic without one.
void setRetained(queues::QueueRows& rows, std::string_view topic, Seq seq);

struct RetainedPage
{
    std::vector<Seq> seqs;           ///< ascending by topic
    std::optional<std::string> next; ///< the topic from which the next page goes on; none: this is the last
};

/// Looks at no more than `rowsMax` rows, from the topic `from` on, and jumps over those that cannot match.
RetainedPage findRetained(const queues::QueueRows& rows, const TopicFilter& filter, std::string from,
                          std::size_t rowsMax);

} // namespace dsmsg::messaging

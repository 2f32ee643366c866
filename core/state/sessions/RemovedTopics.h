// SPDX-License-Identifier: GPL-3.0-or-later
//
// The last removed message of each topic, so that a subscriber that is behind can tell whether it has lost
// one. A tombstone does not know its topic, and an account of the room may have the topics of many devices.
// Each node notes the removals that it applies, in its local rows.
#pragma once

#include "core/messaging/Orders.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::messaging {

/// Beyond so many topics, a new one replaces one with a similar name.
inline constexpr std::uint64_t removedTopicsMax = 50'000;

/// The messages that a subscription has still to read.
struct UnreadTopics
{
    TopicFilter filter;
    Seq after;
};

void noteRemovedTopics(queues::QueueRows& rows, std::span<const RemovedMessage> removed);
/// Some of the topics that have lost an unread message; the search is bounded. A topic of which `rules` keep
/// only the last value has lost nothing.
std::vector<std::string> findRemovedTopics(const queues::QueueRows& rows,
                                           std::span<const UnreadTopics> unread,
                                           std::span<const RetentionRule> rules);

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
//
// What can be asked of a node by those who watch it, as values (API.md, Observe): a picture of this moment
// with what happened since the last one, the life of an entry. Counters only rise while the node runs (`run`
// tells when it was started anew); a rate is the difference of two samples.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/node/EventRing.h"
#include "core/node/NodeStatus.h"

namespace dsmsg::node {

struct Observation;
struct ObserveWish
{
    using Answer = Observation;
    std::uint64_t eventsAfter = 0; ///< see EventRing::after()
    std::size_t eventsMax = 0;
};

struct Observation
{
    Sample sample;
    EventPage events;
};

/// The message that a trace is wanted of, as the store knows it.
struct Trace;
/// Asks for the trace of the entry that holds a message.
struct TraceQuery
{
    using Answer = Trace;
    Term term;
    LogIndex index;
    DeliverySeq delivery; ///< 0: it waits
};

/// Cluster time, all of them as this node sees it.
struct Trace
{
    std::string nodeId;
    std::string leaderUrl; ///< empty: none known
    bool leads = false;    ///< this node leads, and took the entry in its present term
    std::optional<UnixTime> received;
    std::optional<UnixTime> appended;
    std::vector<std::pair<std::string, UnixTime>> durable; ///< by node id
    std::optional<UnixTime> committed;
    std::optional<UnixTime> applied;
    std::optional<UnixTime> delivered;
    std::vector<std::string> heldBy; ///< node ids; on the leader only
};

} // namespace dsmsg::node

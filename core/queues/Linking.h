// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/messaging/jobs/JobLinks.h"

namespace dsmsg::queues {

/// How far the Linker has come with the messages of one request. Only the apply thread changes it.
struct Linking
{
    /// JobOptions::links of each message that is finished.
    std::vector<std::string> links;
    /// The links of the next message so far, and their number.
    std::optional<messaging::LinkWriter> writer;
    std::size_t written = 0;
    /// The earlier messages that they name or come from. Retention spares them as long as this object lives.
    std::set<Seq> stored;
    std::set<std::string> queues; ///< of the successors and the predecessors
};

} // namespace dsmsg::queues

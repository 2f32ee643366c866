// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one node keeps and by which rules, as the retention routes show it.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/messaging/Store.h"

namespace dsmsg::node {

struct RetentionStatus
{
    std::vector<messaging::RetentionRule> rules; ///< ascending by recipient, the cluster's first
    messaging::KeptMessages kept;
    Seq lastSeq;
    std::uint64_t removedMessages = 0; ///< here, since this node was started
    std::uint64_t removedBytes = 0;    ///< same
    std::string waits{};               ///< why removal by age is delayed; empty: it is not
    std::uint64_t removedIds = 0;      ///< ids of removed messages that are known
    std::uint64_t forgottenIds = 0;    ///< total of the ids that are no longer known
    std::set<std::string> unmatched{}; ///< the scopes of rules that match nothing
};

} // namespace dsmsg::node

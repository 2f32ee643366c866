// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages that go to the subscribers on all nodes without the log. A node adds them to its exchange with the
// leader, which passes them to every member before it proposes the steps of that exchange. So they keep their
// place among the stored messages of their publisher. They arrive at most once.
#pragma once

#include <string>
#include <vector>

#include "core/base/Ids.h"

namespace dsmsg::messaging {

struct UnstoredBatch
{
    std::uint64_t run = 0;
    std::uint64_t number = 0; ///< from 1 on, within the run
    Seq after{};              ///< the stored message that they follow
    std::string messages{};   ///< CBOR: topic, client id, properties and payload of each
};

/// The topics that are not stored: those that match one of `filters`, and none of `queued`.
struct UnstoredTopics
{
    std::uint64_t fingerprint = 0; ///< 0: there are none
    std::vector<std::string> filters{};
    std::vector<std::string> queued{}; ///< a queue or a shared subscription needs their messages
};

} // namespace dsmsg::messaging

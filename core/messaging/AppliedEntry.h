// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the state machine reports of an entry that it has applied.
#pragma once

#include <vector>

#include "core/messaging/Store.h"

namespace dsmsg::messaging {

struct AppliedMessage
{
    Seq seq;
    bool duplicate = false;    ///< `seq` is the first copy's
    Marks marks{};             ///< of a duplicate
    bool yielded = false;      ///< a duplicate by its unique name: `seq` is the open job of that name
};

struct AppliedEntry
{
    LogIndex index;
    Term term;
    std::vector<AppliedMessage>
        messages; ///< one per message that a Command entry has for the store, in order; else empty
    Bits128 stateHash{};                  ///< AppliedState::hash once this is applied
    DeliverySeq lastDelivery{};           ///< given out by then
    std::uint64_t delivered = 0;          ///< by this entry: the delivery seqs up to `lastDelivery`
    std::vector<OrderOutcome> orders;     ///< one per order of a Command entry
    std::vector<RemovedMessage> removed;  ///< by this entry
    std::vector<JobChange> jobs{};        ///< its changes to queues
    UnixTime stamp{};                     ///< Batch::stamp
    std::vector<std::pair<std::string, Seq>> voided{}; ///< see QueueState::voided(); with their queues
    std::vector<Seq> endedFlows{};
};

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/messaging/Orders.h"
#include "core/raft/Raft.h"

namespace dsmsg::replica {

/// Lets the entry that stores messages lease them to waiting workers, too (QueueOffers.h).
class Offering
{
public:
    /// The operations for the entry with these messages.
    virtual std::vector<messaging::Order> offer(std::span<const messaging::Message> messages) = 0;
    /// Reports the entry that carries the last offer(), right after that call. Null: the log has refused it.
    virtual void proposed(const raft::Proposed* at) = 0;
    /// The entry `at` stores these messages without an offer. No later offer overtakes them.
    virtual void bypass(std::span<const messaging::Message> messages, LogIndex at) = 0;
    /// As bypass(), for all queues: the recipients of the entry `at` are known only when it is applied.
    virtual void bypassAll(LogIndex at) = 0;

protected:
    ~Offering() = default;
};

} // namespace dsmsg::replica

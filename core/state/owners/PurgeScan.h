// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the messages of an owner that is purged: those to its own names (messaging/owners/OwnerNames.h), up
// to its revocation. No consumer holds them back, but a worker's lease is awaited.
#pragma once

#include "core/state/retention/Holders.h"
#include "core/state/retention/RemovalDraft.h"
#include "core/state/retention/RetentionScan.h"

namespace dsmsg::messaging {

class PurgeScan
{
public:
    /// Both arguments outlive this.
    PurgeScan(const queues::OwnerLedger& owners, MessageReader& reader)
        : owners_(owners)
        , reader_(reader)
    {
    }

    Result<RetentionScan::Found> find(Holders& holders, RemovalQuota quota);

private:
    const queues::OwnerLedger& owners_;
    MessageReader& reader_;
    std::uint64_t leaver_ = 0;
    Seq walked_; ///< that leaver has no message to remove up to here
};

} // namespace dsmsg::messaging

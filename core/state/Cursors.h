// SPDX-License-Identifier: GPL-3.0-or-later
//
// Carries out the Orders for the cursors and filters of inboxes.
#pragma once

#include <set>

#include "core/messaging/Store.h"
#include "core/queues/state/FormerConsumers.h"
#include "core/queues/state/OwnerLedger.h"

namespace dsmsg::messaging {

class Cursors
{
public:
    /// All arguments outlive this. It writes only while the store has a transaction open.
    Cursors(Store& store, queues::OwnerLedger& owners, queues::FormerConsumers& former)
        : store_(store)
        , owners_(owners)
        , former_(former)
    {
    }

    struct Context
    {
        const Access& access;
        Seq lastSeq;
        UnixTime stamp;
    };

    void load(const std::vector<StatePart>& parts);
    Result<OrderOutcome> carryOut(const MoveCursor& order, const Context& context);
    Result<OrderOutcome> carryOut(const SetCursor& order, const Context& context);
    Result<void> remove(const std::string& inbox);

private:
    /// Stores a cursor for the token `by`, unless that would exceed a limit.
    Result<OrderOutcome> place(const InboxCursor& cursor, bool isNew, const std::string& by,
                               const Context& context);
    Result<void> setFilter(const std::string& inbox, const std::optional<TopicFilter>& filter);

    Store& store_;
    queues::OwnerLedger& owners_;
    queues::FormerConsumers& former_;
    std::map<std::string, std::string> filtered_; ///< the filter of each inbox that has one
};

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the messages of MQTT clients that are old enough to be removed. Runs on the leader, like
// RetentionScan. It reads each message once. Those that have a holder are remembered in memory, and
// rechecked round-robin without another read.
#pragma once

#include <map>

#include "core/state/retention/RetentionScan.h"

namespace dsmsg::messaging {

class AgeScan
{
public:
    /// `reader` must outlive this object.
    explicit AgeScan(MessageReader& reader)
        : reader_(reader)
    {
    }

    /// As RetentionScan::find(), for the messages that arrived at `latest` or earlier.
    Result<RetentionScan::Found> find(Holders& holders, UnixTime latest, RemovalQuota quota,
                                      UnixTime stamp = UnixTime::max());

private:
    Result<void> recheck(Holders& holders, UnixTime latest, RemovalDraft& draft);
    /// Adds the page's removable messages to `draft`. False: no later message can be removed now.
    bool goThrough(Holders& holders, const Page& page, UnixTime latest, UnixTime stamp, RemovalDraft& draft);

    MessageReader& reader_;
    Seq walked_;                      ///< up to here only those in `held_` are left
    UnixTime waitsFor_{};             ///< the arrival of the next message
    std::map<Seq, std::string> held_; ///< the old messages that must stay for now, with their topics
    Seq rechecked_;
};

} // namespace dsmsg::messaging

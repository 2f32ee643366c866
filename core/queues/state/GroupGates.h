// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the takes of one queue pass over the groups that are at a limit, however many those are. The ready
// list of the index has one stretch of keys, a lane, for each group. A run is a stretch of that list which
// has only closed lanes, and a search jumps to its end. Whatever may open a group cuts its lanes out of the
// runs, and the next take looks at it again.
//
// Only a leader has this, in memory. It follows from the applied state, so a new leader makes it anew.
#pragma once

#include <map>
#include <set>

#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

class GroupGates
{
public:
    /// All groups are named by Group::key.
    std::uint64_t leased(const std::string& group) const;
    void leaseBegan(const std::string& group) { ++leased_[group]; }
    void leaseEnded(const std::string& group);

    /// Closes the lane of the group under `prefix`, until open() or that time.
    void close(const std::string& prefix, const std::string& group, UnixTime until);
    void open(const std::string& group);
    /// Opens the groups whose time has come. Returns the earliest time of the others.
    UnixTime openDue(UnixTime now);
    /// As QueueRows::first(), without the rows of closed lanes.
    std::optional<QueueRows::Item> first(const QueueRows& rows, const std::string& from,
                                         std::size_t prefixBytes);

private:
    using Runs = std::map<std::string, std::string, std::less<>>;
    /// The run that has the key, or the end.
    Runs::iterator runAt(std::string_view key);

    std::map<std::string, std::uint64_t> leased_; ///< the applied leases of each group that has some
    /// From the first key of a run to the first key after it. They do not overlap, and each has one prefix.
    Runs runs_;
    std::set<std::string> prefixes_; ///< of all lanes that were closed: one for each suspicion and priority
    std::set<std::pair<UnixTime, std::string>> openings_;
};

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the settled jobs that have outlived QueueRule::keepDone. Runs on the leader, like RetentionScan.
// Every call does a bounded amount of reading.
//
// Most such jobs are in DoneTimes. Those that were settled before the setting, or by a purge of the whole
// queue, are not: one walk along the queue finds them, and their time counts from their arrival.
//
// A message may belong to several queues, and stays until none of them needs it. The scan skips ("passes")
// such a message, and returns to it later: the more it has skipped, the later.
#pragma once

#include <map>

#include "core/state/retention/RetentionScan.h"

namespace dsmsg::messaging {

class DoneScan
{
public:
    /// All arguments must outlive this object.
    DoneScan(MessageReader& reader, const queues::JobLedger& ledger)
        : reader_(reader)
        , ledger_(ledger)
    {
    }

    /// As RetentionScan::find(). `oldestHeld`: the time of the first message that waits for its delivery.
    Result<RetentionScan::Found> find(Holders& holders, UnixTime now, std::optional<UnixTime> oldestHeld,
                                      RemovalQuota quota);

private:
    /// The scan's progress in one queue. Valid while the queue's row number and `keepDone` stay the same.
    struct Progress
    {
        std::uint64_t number = 0;
        std::uint64_t keepChanges = 0;
        Seq walkEnd;               ///< the last message that may be settled without a time
        Seq walked{};              ///< no such message is left up to here
        UnixTime walkWaits{};      ///< the next message's arrival; the walk waits until it is old enough
        std::uint64_t settled = 0; ///< the queue's total when DoneTimes had nothing due
        UnixTime oldestDone{};     ///< the oldest time in DoneTimes at that moment
        // The messages that stay for another reader, since the scan last came back to them.
        std::optional<queues::DoneTimes::Done> passed{}; ///< the last of them in DoneTimes
        std::optional<Seq> walkAgainAfter{};     ///< before the first of them on the walk
        std::int64_t passes = 0;
        UnixTime passedAt{}; ///< the first of them

        void pass(UnixTime now, std::size_t messages);
        void comeBackIfRested(UnixTime now);
    };

    bool waitsForBridge(const queues::QueueHead& queue, Seq seq) const;
    bool skips(const StoredMessage& stored) const;
    // These two add the jobs whose time is `latest` or earlier to `draft`.
    Result<void> takeTimed(const queues::QueueHead& queue, Progress& progress, UnixTime latest,
                           RemovalDraft& draft);
    Result<void> takeUntimed(const queues::QueueHead& queue, Progress& progress, UnixTime latest,
                             RemovalDraft& draft);

    MessageReader& reader_;
    const queues::JobLedger& ledger_;
    std::map<std::string, Progress> progress_;
    std::string first_;     ///< the queue that comes first next time
    bool cutShort_ = false; ///< a call of this round over the queues has left work
    Holders* holders_ = nullptr; ///< of this call
    UnixTime now_{};        ///< of this call
    int readsLeft_ = 0;     ///< of this call
};

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs on the leader, and finds the tombstones whose ids are due to be forgotten. The leader then puts a
// Forgetting into the log.
//
// Tombstones do not come due in seq order, and most may never. So the scan keeps an agenda: which seqs to
// read at what time. One pass over the state fills it whenever the rules change, and each removal adds to it.
// The agenda is only a hint: the tombstone and the rules decide. Every call does a bounded amount of reading.
#pragma once

#include <map>

#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class ForgettingScan
{
public:
    struct Found
    {
        std::vector<SeqRange> ranges;
        bool more = false; ///< ask again at once
    };

    /// Reads from `store` outside of transactions. It must outlive this.
    explicit ForgettingScan(Store& store)
        : store_(store)
    {
    }

    /// Finds the tombstones that are due at the cluster time `now`. Do not call it again before the last
    /// result is applied or its proposal is lost. With a `room`, ids that no rule speaks of are forgotten,
    /// too.
    Result<Found> find(UnixTime now, const Room& room = {}, const Access& access = {});
    /// Puts new tombstones on the agenda. Must be called for every removal.
    void removed(std::span<const RemovedMessage> messages, UnixTime at);

private:
    /// The `forgetIdsAfter` delays of the rules.
    struct Delays
    {
        std::optional<Duration> cluster;
        std::map<std::uint32_t, Duration> recipients; ///< by recipientMark()
        std::optional<Duration> unmarked;             ///< for a tombstone that may be any recipient's

        std::optional<Duration> of(std::optional<std::uint32_t> recipient) const;

        bool operator==(const Delays&) const = default;
    };

    static Delays delaysOf(std::span<const RetentionRule> rules, const Room& room, const Access& access);
    void restart(Delays delays);
    /// When the tombstone's id is to be forgotten; none: never.
    std::optional<UnixTime> dueOf(const Tombstone& tombstone, UnixTime since) const;
    void note(const Tombstone& tombstone, UnixTime since);
    Result<void> visitDue(std::vector<Seq>& seqs, std::size_t& bytesLeft);

    Store& store_;
    std::optional<Delays> delays_; ///< none: there is no agenda
    /// Maps a time and a block of seqs to the range in which tombstones are due by that time.
    std::map<std::pair<UnixTime, std::uint64_t>, SeqRange> agenda_;
    SeqRange unread_; ///< the seqs that the pass has not read yet
    UnixTime now_{};  ///< of the last find()
};

} // namespace dsmsg::messaging

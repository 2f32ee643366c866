// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one test of who needs a message. Every scan asks it, and says which holders it respects. An object
// serves one search: it caches cursors and rules, so it must not outlive a change of the state.
#pragma once

#include <map>

#include "core/messaging/room/Holder.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::messaging {

/// How long a message waits for its first consumer, and for an endpoint that is paused or disabled.
inline constexpr Duration unclaimedTime = std::chrono::days(7);
inline constexpr Duration resultTime = std::chrono::minutes(10);

struct Hold : Holder
{
    /// Which later messages are certainly held, too, so that a walk need not read them.
    enum class Later : std::uint8_t
    {
        Unknown,
        OfRecipient,
        All
    };
    Later later = Later::Unknown;
};

/// The holders that a scan respects. All respect a worker's lease.
struct Respect
{
    bool consumers = true; ///< needed bridges, open and dead jobs, and retained values
    /// Before its queue exists, a message counts as a job if it is due after this time.
    UnixTime dueAfter = UnixTime::max();
    bool hooks = false;    ///< the unprocessed events of hooks that keep theirs, for unclaimedTime
    bool keepDone = false; ///< settled jobs that a queue keeps, and test events
    /// Cursors, fresh results and unclaimed messages. But a halted endpoint holds only for unclaimedTime.
    bool room = false;
    bool delays = true; ///< the ordering window, and with `consumers` the bridges; a preview looks past them
};

class StateMachine;

class Holders
{
public:
    /// `now`: the time that has certainly passed. All arguments outlive this.
    Holders(const StateMachine& machine, MessageReader& reader, std::span<const RetentionRule> rules,
            UnixTime now);

    Hold of(const StoredMessage& stored, const Respect& respect);
    /// As of() with the default Respect, for a delivered message without a key that need not be read.
    Hold of(Seq seq, const std::string& recipient) const;
    /// The needed bridge that has not passed this message.
    Hold bridgeOf(Seq seq, std::string_view recipient) const;
    /// The first failed read. What was found since must not be removed.
    const Result<void>& health() const { return health_; }

private:
    /// What the queues or the inboxes of a message say of it.
    struct Claim
    {
        Hold hold{};
        bool isTaken = false; ///< one of them has it, or has had it
    };

    Claim ofQueues(const StoredMessage& stored, const Respect& respect) const;
    Hold ofOpenJob(const queues::QueueHead& queue, const StoredMessage& stored, const Respect& respect) const;
    Hold ofSettledJob(const queues::QueueHead& queue, const StoredMessage& stored,
                      const Respect& respect) const;
    /// The queue of an open job that has this message as a predecessor.
    Hold successorOf(Seq seq) const;
    Claim ofInboxes(const StoredMessage& stored);
    std::vector<InboxCursor> readCursorsOf(const std::string& recipient);
    bool isOrphan(const Thing& thing) const;
    bool isBeyondReach(const queues::QueueHead& queue, const Message& message) const;
    bool isKeptHookEvent(const Message& message) const;
    bool waitsForConsumer(const Message& message) const;
    /// The value of a read. After a failure it is empty, and health() says why.
    template <class Value>
    Value checked(Result<Value> read)
    {
        if (!read && health_)
            health_ = read.error();
        return read ? std::move(*read) : Value();
    }

    const StateMachine& machine_;
    const queues::JobLedger& ledger_;
    MessageReader& reader_;
    const std::span<const RetentionRule> rules_;
    const UnixTime now_;
    std::map<std::string, std::vector<InboxCursor>> cursors_; ///< of the inboxes that get each recipient
    std::optional<FilterTree<std::string>> inboxFilters_;     ///< none: not read yet
    std::set<std::string> filteredInboxes_;                   ///< the names in `inboxFilters_`
    Result<void> health_;
};

} // namespace dsmsg::messaging

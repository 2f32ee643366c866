// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one test of who needs a message. Every scan asks it, and says which holders it respects. An object
// serves one search: it caches cursors and sessions, so it must not outlive a change of the state.
#pragma once

#include <map>

#include "core/messaging/room/Holder.h"
#include "core/queues/state/QueueState.h"
#include "core/state/sessions/SessionHolds.h"

namespace dsmsg::messaging {

/// How long the audit log and the cluster's notices wait for a reader, and a general rule spares hooks'
/// events.
inline constexpr Duration noticeTime = std::chrono::days(7);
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
    bool hooks = false;    ///< the unprocessed events of hooks that keep theirs, for noticeTime
    bool keepDone = false; ///< settled jobs that a queue keeps, and test events
    bool readers = false;  ///< inboxes and MQTT sessions
    bool room = false;     ///< fresh results, and messages that wait for their first consumer
    bool delays = true; ///< the ordering window, and with `consumers` the bridges; a preview looks past them
};

class StateMachine;

class Holders
{
public:
    /// `now`: the time that has certainly passed. All arguments outlive this.
    Holders(const StateMachine& machine, MessageReader& reader, UnixTime now);

    Hold of(const StoredMessage& stored, const Respect& respect);
    /// As of() with Respect::readers, for a delivered message of MQTT that need not be read.
    Hold of(Seq seq, const std::string& recipient);
    /// The needed bridge that has not passed this message. No `sender`: any.
    Hold bridgeOf(Seq seq, std::string_view recipient, std::optional<std::string_view> sender = {}) const;
    /// The first failed read. What was found since must not be removed.
    const Result<void>& health() const { return health_; }

private:
    /// What the consumers of one kind say of a message.
    struct Claim
    {
        Hold hold{};
        bool isTaken = false; ///< it no longer waits for a first consumer
    };

    Claim ofQueues(const StoredMessage& stored, const Respect& respect);
    Hold ofJob(const queues::QueueHead& queue, const StoredMessage& stored, const Respect& respect) const;
    Hold ofSettledJob(const queues::QueueHead& queue, const StoredMessage& stored,
                      const Respect& respect) const;
    /// The queue of an open job that has this message as a predecessor.
    Hold successorOf(Seq seq) const;
    Claim ofInboxes(const StoredMessage& stored);
    std::vector<InboxCursor> readCursorsOf(const std::string& recipient);
    Claim ofSessions(const StoredMessage& stored);
    bool isBeyondReach(const queues::QueueHead& queue, const Message& message) const;
    bool isKeptHookEvent(const Message& message) const;
    bool hadFormerConsumer(const StoredMessage& stored);
    /// For a message that no queue, inbox or session has taken.
    bool waitsForConsumer(const StoredMessage& stored);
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
    const UnixTime now_;
    /// The queue with a filter that held the last message. Of many such queues, it mostly holds the next,
    /// too.
    const queues::QueueHead* laggard_ = nullptr;
    std::map<std::string, std::vector<InboxCursor>> cursors_; ///< of the inboxes that get each recipient
    std::optional<FilterTree<std::string>> inboxFilters_;     ///< none: not read yet
    std::set<std::string> filteredInboxes_;                   ///< the names in `inboxFilters_`
    std::optional<bool> knowsSessions_;                       ///< SessionHolds::read(); none: not called yet
    std::map<std::pair<std::string, bool>, SessionHolds::Behind> sessions_; ///< by topic, and if from MQTT
    using Span = std::pair<Seq, Seq>;                                       ///< after, through
    std::optional<FilterTree<Span>> formerFilters_;                         ///< none: not read yet
    std::multimap<std::string, Span> formerNames_;
    Result<void> health_;
};

} // namespace dsmsg::messaging

// SPDX-License-Identifier: GPL-3.0-or-later
//
// An Order is an operation that a command carries besides its messages: move, set or remove the cursor of an
// inbox, set a retention rule, remove messages, issue or revoke a token, lease jobs of queues, set a
// schedule, or record the status of a bridge. Like a message, it states every value that could differ between
// nodes. In particular a removal lists its messages, because "older than a day" means something else at every
// moment.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Ids.h"
#include "core/messaging/Access.h"
#include "core/messaging/BackupNote.h"
#include "core/messaging/Bridges.h"
#include "core/messaging/SeqSet.h"
#include "core/messaging/jobs/Flows.h"
#include "core/messaging/jobs/Jobs.h"
#include "core/messaging/jobs/Schedule.h"
#include "core/messaging/owners/Owner.h"
#include "core/messaging/records/Record.h"
#include "core/messaging/room/Room.h"
#include "core/messaging/sessions/Steps.h"

namespace dsmsg::messaging {

/// Bounds of the applied state, equal on every node and so no options.
inline constexpr std::size_t cursorsMax = 50'000;       ///< inboxes with a cursor; a snapshot's last piece
                                                        ///< carries them all
inline constexpr std::size_t retentionRulesMax = 1000;  ///< the cluster's included
inline constexpr std::uint64_t removalsMax = 4096;      ///< messages removed by one Order
inline constexpr std::uint64_t forgettingsMax = 32'768; ///< ids forgotten by one entry

/// The consumer of `recipient`'s inbox is done with everything up to `seq`. Cumulative: a lower one than the
/// cursor's does nothing.
struct MoveCursor
{
    std::string recipient;
    Seq seq;
    std::string by{}; ///< the token that is charged for a new cursor, and owns it; empty: none
    bool operator==(const MoveCursor&) const = default;
};

/// Sets the cursor of `recipient`'s inbox, back or ahead, to show messages again or to skip them. Without
/// `seq` the cursor is removed: the inbox then begins with the first message, and counts towards no limit.
struct SetCursor
{
    std::string recipient;
    std::optional<Seq> seq;
    bool setsFilter = false;
    std::optional<TopicFilter> filter{}; ///< the inbox's new filter; none: it gets the messages to its name

    std::string by{}; ///< see MoveCursor
    bool operator==(const SetCursor&) const = default;
};

/// 0: no such limit.
struct RetentionLimits
{
    Duration age{};             ///< since receive_ts
    std::uint64_t messages = 0; ///< kept at most
    std::uint64_t bytes = 0;    ///< kept at most, by contentBytes()
    /// How long the id of a removed message stays known. None: as the cluster's rule says, or for ever.
    std::optional<Duration> forgetIdsAfter{};
    bool lastValue = false; ///< of each recipient only the newest message is kept
    bool unstored = false;  ///< MQTT messages of QoS 0 without retain bypass the log
    bool isQuota = false;   ///< `messages` and `bytes` refuse new messages, and remove none

    bool none() const { return *this == RetentionLimits(); }
    bool operator==(const RetentionLimits&) const = default;
};

/// What is kept of one recipient's messages, or of all. Replaces the rule for the same; without a limit, only
/// removes it.
struct RetentionRule
{
    std::optional<std::string> recipient; ///< none: the whole cluster's messages
    RetentionLimits limits;
    bool isFilter = false; ///< `recipient` is the text of a TopicFilter. Such a rule forgets no ids
    /// The last character of `recipient` is a star as in a right. Such a rule forgets no ids. In a rule from
    /// before release 1.2, a star is part of the name; both have the same scope.
    bool isPrefix = false;

    /// The rule's key: a rule replaces the one with the same scope. The cluster's rule sorts first.
    std::string scope() const
    {
        return recipient ? (isFilter ? '\2' : '\1') + *recipient : std::string(1, '\0');
    }
    bool namesOneRecipient() const { return recipient && !isFilter && !isPrefix; }
    /// Whether the rule is about the messages to `name`. Only a rule with its name covers the audit.
    bool covers(std::string_view name) const;
    /// Restricts a query to the messages of this rule, which must outlive it.
    void select(auto& query) const
    {
        if (isFilter)
            query.filters = {*TopicFilter::parse(recipient.value_or(""))};
        else if (isPrefix)
            query.coveredBy = this;
        else
            query.recipient = recipient;
    }
    bool operator==(const RetentionRule&) const = default;
    static const Table table;
};

/// What the recipients of a quota keep.
struct QuotaUse
{
    RetentionRule rule{};
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0;
    bool isCounted = false; ///< false: the figures are lower bounds

    bool isFull() const
    {
        return (rule.limits.messages > 0 && messages >= rule.limits.messages) ||
               (rule.limits.bytes > 0 && bytes >= rule.limits.bytes);
    }
};

/// Removes the content of messages. Their seqs, ids and times stay known (the tombstones of MessageCodec.h).
/// Only of delivered messages; at most removalsMax of them.
struct Removal
{
    std::vector<SeqRange> ranges; ///< ascending, not overlapping
    bool operator==(const Removal&) const = default;
};

/// Deletes the tombstones among these messages, at most forgettingsMax. Their ids count as new from then on.
struct Forgetting
{
    std::vector<SeqRange> ranges; ///< ascending, not overlapping

    bool operator==(const Forgetting&) const = default;
};

using Order = std::variant<MoveCursor, RetentionRule, Removal, SetCursor, SetToken, SetQueue, JobChange,
                           SetBridge, SetSchedule, Forgetting, SessionSteps, SessionUpkeep, JobOffer, Room,
                           Claim, Departure, OwnerUpkeep, BackupNote, FlowChange, OutputStep>;

/// What came of an order.
struct OrderOutcome
{
    bool done = false; ///< false: `full`, a cursor beyond the last seq, or a rule that would replace a quota
    Seq cursor{};      ///< MoveCursor, SetCursor: the cursor afterwards
    bool full = false; ///< not done, because a bound of the state is reached
    std::optional<Error> refusal{}; ///< why it is not done, where only the state can say that

    static OrderOutcome refused(Error why) { return {.refusal = std::move(why)}; }
    bool operator==(const OrderOutcome& other) const
    {
        return done == other.done && cursor == other.cursor && full == other.full;
    }
};

/// A message that an entry removed.
struct RemovedMessage
{
    Seq seq;
    std::string recipient;
    std::uint64_t bytes = 0; ///< contentBytes()
    std::optional<UnixTime> idNeededUntil{}; ///< set if the message has Properties::briefId
    bool isOwed = false;                     ///< see isOwedToSessions()
    std::uint32_t keyBytes = 0;
    bool operator==(const RemovedMessage&) const = default;
};

/// Whether the order sets `forgetIdsAfter`, `keepDone` or a room.
bool setsForgetting(const Order& order);
/// Whether the order has a filter, sets a room, or is about sessions.
bool needsTopics(const Order& order);
/// The release that the record in `order` needs, if it has a record.
Need needOfRecord(const Order& order);
Need needOf(const Order& order);

/// Whether the next Order is a Removal. Reads only its beginning.
bool readsRemoval(CborReader& reader);

void writeOrder(CborWriter& writer, const Order& order);
/// Fails the reader when it is none of them, or out of bounds.
Order readOrder(CborReader& reader);

/// Ascending, not overlapping. Reading fails the reader when they are not, or when they are more than
/// `messagesMax` messages.
void writeRanges(CborWriter& writer, const std::vector<SeqRange>& ranges);
std::vector<SeqRange> readRanges(CborReader& reader, std::uint64_t messagesMax);

} // namespace dsmsg::messaging

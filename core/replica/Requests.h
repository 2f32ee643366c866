// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests to a replica, apart from submit(). Each request is a value that names the type of its answer.
// A request for the leader whose outcome is unknown is repeated, unless it declares `isUnrepeatable`. One
// that carries a record, or that a release after 1.1 adds, declares the release that it needs by need().
#pragma once

#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Orders.h"
#include "core/messaging/room/Room.h"
#include "core/messaging/room/RoomReport.h"
#include "core/queues/QueueRequests.h"
#include "core/raft/Raft.h"
#include "core/replica/Submission.h"
#include "core/replica/TimeStatus.h"
#include "core/replica/sessions/SessionRequests.h"
#include "core/state/owners/OwnerReport.h"
#include "core/state/retention/RetentionPreview.h"

namespace dsmsg::replica {

template <class Request>
using AnswerTo = std::function<void(typename Request::Answer)>;

struct SentGraph
{
    std::vector<Accepted> messages; ///< in the order of the request
};

/// Stores all messages in one entry, or none. Only this request and a settlement store jobs with
/// predecessors.
struct SendGraph
{
    using Answer = FromLeader<SentGraph>;
    std::vector<Draft> drafts;
    bool isFromJob = false; ///< Draft::fromJob of them all
    messaging::TokenPtr principal{};

    static Need need() { return {Release::V1_2, "a graph of jobs"}; }
};

/// How fresh an answer must be.
struct ReadBarrier
{
    using Answer = Result<void>;          ///< when the applied state satisfies the barrier, or an error
    std::optional<raft::ReadLevel> level; ///< none: as fresh as this node happens to be
    Seq minSeq;                           ///< nor before this is applied here
    Milliseconds timeout{};
};

/// Changes the members, and answers with the new ones when that is complete. Busy: another change is in
/// progress, or this one takes longer than the write timeout; it then continues, and shows in the status.
struct ChangeMembers
{
    using Answer = FromLeader<raft::Configuration>;
    static constexpr bool isUnrepeatable = true;
    std::vector<raft::MemberChange> changes;
    std::vector<std::string>
        replaced{}; ///< for each change, the id of the member that it replaces; empty: none
    bool isForced = false; ///< also if the cluster would stop (MemberGuard.h)

    /// The changes, with the ids in `replaced` looked up in `members`. NotFound: an id is unknown.
    Result<std::vector<raft::MemberChange>> resolved(const raft::Configuration& members) const;
};

/// Hands the leadership over, and is answered when another node leads.
struct TransferLeadership
{
    using Answer = FromLeader<raft::Configuration>;
    static constexpr bool isUnrepeatable = true;
    std::string to; ///< a node id; empty: the most advanced voter
    bool isForced = false; ///< as for ChangeMembers
};

/// Makes the applied state durable and lets the log forget everything before it. The index where the log
/// begins.
struct CompactLog
{
    using Answer = Result<LogIndex>;
};

/// The messages with the delivery seqs up to `last`.
struct ForcedDelivery
{
    DeliverySeq last;
    std::uint64_t count = 0;
};

/// Delivers all undelivered messages, on every node, through the log.
struct ForceDelivery
{
    using Answer = FromLeader<ForcedDelivery>;
};

/// Acknowledges an inbox up to a seq, and answers with the cursor. Invalid: beyond the last message.
/// LimitReached: no more inboxes. Busy: not done, or the outcome is unknown; a retry is safe.
struct AckInbox
{
    using Answer = FromLeader<Seq>;
    messaging::MoveCursor cursor;
};

/// Sets the cursor of an inbox, also back, or removes it. Answer and errors as for AckInbox.
struct SetInbox
{
    using Answer = FromLeader<Seq>;
    static constexpr bool isUnrepeatable = true; ///< a second run could undo an acknowledgement
    messaging::SetCursor order;
    bool toLast = false; ///< to the leader's last message, whatever `order` says
};

/// Replaces the rule for the same recipient, or for the cluster; one without limits clears it.
struct SetRetention
{
    using Answer = FromLeader<messaging::RetentionRule>;
    messaging::RetentionRule rule;

    Need need() const { return needOf(messaging::RecordView(rule)); }
};

/// Asks what a retention rule would remove now. Changes nothing.
struct PreviewRetention
{
    using Answer = FromLeader<messaging::RetentionEffect>;
    messaging::RetentionRule rule;

    Need need() const { return needOf(messaging::RecordView(rule)); }
};

/// Sets the room of the cluster; one without bytes takes it away.
struct SetRoom
{
    using Answer = FromLeader<messaging::Room>;
    messaging::Room room;

    static Need need() { return {Release::V1_2, "room"}; }
};

/// Asks what takes the room. Changes nothing.
struct ShowRoom
{
    using Answer = FromLeader<messaging::RoomReport>;
    std::uint64_t previewed = 0; ///< asks what a room of so many bytes would do; 0: no preview

    static Need need() { return {Release::V1_2, "room"}; }
};

/// Removes one message from all nodes, as if its ttl had ended. NotFound: none has that seq. Refused: it
/// waits for its delivery.
struct RemoveMessage
{
    enum class Outcome : std::uint8_t
    {
        Removed,
        AlreadyRemoved, ///< by whatever cause; a client that has lost the answer may ask again
    };
    using Answer = FromLeader<Outcome>;
    Seq seq;
};

/// Issues or revokes a token. Refused, NotFound, LimitReached: messaging::Access rejects the change.
struct ChangeToken
{
    using Answer = FromLeader<messaging::SetToken>;
    static constexpr bool isUnrepeatable = true;
    messaging::SetToken order;
    std::optional<Duration> lifetime{}; ///< from its creation; none: it ends as `order` says
    bool mayOpen = true;                ///< the last token may be revoked

    Need need() const { return messaging::needOfRecord(order); }
    /// The command with its times counted from `now`, or why it is refused.
    Result<messaging::SetToken> resolved(const messaging::Access& access, UnixTime now) const;
};

/// Revokes a token or takes up its orphans, and hands over or purges what it owns. That work goes on after
/// the answer. Errors as for ChangeToken.
struct RemoveOwner
{
    using Answer = FromLeader<messaging::Departure>;
    static constexpr bool isUnrepeatable = true;
    messaging::Departure order;

    static Need need() { return messaging::needOfOwners; }
};

/// Asks this node what a token owns, or what revoked ones have left. NotFound: there is no such owner.
struct FindOwners
{
    struct Page
    {
        std::vector<messaging::OwnerReport> owners{};
        messaging::TokenPtr token{};
        bool more = false;
    };
    using Answer = Result<Page>;
    std::optional<std::string> token{};
    std::optional<std::uint64_t> leaver{}; ///< by its number
    std::uint64_t after = 0;               ///< without those two: the leavers with higher numbers
    std::size_t limit = 100;               ///< of the things of each kind, or of leavers
};

/// Changes a token, or rotates its secret. What is left out stays as it is. Errors as for ChangeToken.
struct AmendToken
{
    using Answer = FromLeader<messaging::SetToken>;
    struct Secret
    {
        std::string hash;
        std::string ticketKey;
    };

    std::string name;
    messaging::Patch<messaging::Token> terms{};
    std::optional<Duration> lifetime{}; ///< from now; 0: it never ends
    std::optional<Secret> secret{};     ///< a new secret; the present one becomes the previous one
    std::optional<Duration> overlap{};  ///< from now until the previous secret ends

    Need need() const
    {
        Need need = terms.need();
        need.add(messaging::needOf(terms.values.grants));
        return need;
    }
    /// The token with these changes applied, except those to its secrets.
    messaging::Token appliedTo(messaging::Token token, UnixTime now) const;
    /// The command with its times counted from `now`, or why it is refused.
    Result<messaging::SetToken> resolved(const messaging::Access& access, UnixTime now) const;
};

/// Creates, changes and removes MQTT users, in one entry. Errors as for ChangeToken.
struct ChangeUsers
{
    struct Count
    {
        std::uint64_t changed = 0;
    };
    using Answer = FromLeader<Count>;
    static constexpr bool isUnrepeatable = true;
    struct User
    {
        std::string name; ///< of its token
        bool removes = false;
        messaging::Patch<messaging::Token> terms{};
    };
    std::vector<User> users;
    std::string salt; ///< see messaging::userSaltBytes

    Need need() const
    {
        Need need;
        for (const User& user : users)
            need.add(user.terms.need());
        return need;
    }

    /// The commands for the users that differ, or why one of them is refused.
    Result<std::vector<messaging::Order>> resolved(messaging::Access access, UnixTime now) const;
};

/// Creates, changes or removes a hook. What is left out stays as it is. Errors as for ChangeToken, and
/// Invalid: the settings have a flaw.
struct ChangeHook
{
    using Answer = FromLeader<messaging::SetToken>;
    static constexpr bool isUnrepeatable = true;

    std::string name{};
    bool removes = false;
    std::string credential{}; ///< a random hash with no known secret; empty: the hook is not new
    std::string from{};       ///< of a new hook
    std::optional<std::string> to{};
    messaging::Patch<messaging::Hook>
        settings{};                    ///< with a new secret, the present one becomes the previous one
    std::optional<Duration> overlap{}; ///< from now until the previous secret ends

    Need need() const { return messaging::needOfHookFrom(from).add(settings.need()); }
    /// The command with its times counted from `now`, or why it is refused.
    Result<messaging::SetToken> resolved(const messaging::Access& access, UnixTime now) const;
};

/// Records the status of a bridge, or forgets the bridge. LimitReached: no more bridges.
struct NoteBridge
{
    using Answer = FromLeader<messaging::SetBridge>;
    static constexpr bool isUnrepeatable = true; ///< a repeat would add its counts twice
    messaging::SetBridge order;
    messaging::TokenPtr principal{};

    Need need() const { return messaging::needOfRecord(order); }
};

/// Notes that a regular backup was made just now. If the note is not set, no further backup is expected.
struct NoteBackup
{
    using Answer = FromLeader<messaging::BackupNote>;
    messaging::BackupNote note;

    static Need need() { return {Release::V2_0, "warn_after"}; }
};

/// Lists the bridges in this node's applied state.
struct GetBridges
{
    using Answer = std::shared_ptr<const messaging::BridgeRegistry::Bridges>;
};

/// What the node knows of time.
struct GetTime
{
    using Answer = TimeStatus;
};

/// Asks every peer for its time, now; answered within about two seconds.
struct SyncTime
{
    using Answer = TimeRound;
};

/// Forgets the figures of clocks and corrections. The status after that.
struct ResetTimeFigures
{
    using Answer = TimeStatus;
};

/// A client's timestamp as cluster time, counted as a correction. Invalid: it is over 5 s ahead of the node's
/// clock or over 60 s old.
struct CorrectTime
{
    using Answer = Result<timesync::CorrectedTime>;
    UnixTime timestamp{};
};

} // namespace dsmsg::replica

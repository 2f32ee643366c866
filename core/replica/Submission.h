// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message on its way into the log, and its outcome.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Constant.h"
#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/messaging/Access.h"
#include "core/messaging/Draft.h"
#include "core/messaging/FromLeader.h"

namespace dsmsg::replica {

using messaging::Draft;
using messaging::FromLeader;
using messaging::Redirected;

/// Chosen by the front, unique among its pending submissions; echoed in the outcome.
using CorrelationId = std::uint64_t;

enum class AckLevel : std::uint8_t
{
    Default, ///< the leader's replication mode decides
    Leader,  ///< durable on the leader
    Quorum,  ///< durable on the effective quorum, applied on the leader
    All,     ///< durable on every voter, applied on the leader
};

struct Submission
{
    CorrelationId token = 0;
    Draft draft;
    AckLevel ack = AckLevel::Default;
    bool forward = false; ///< this node forwards it to the leader: the client is not redirected
    messaging::Credential credential{};
};

using Holders = Constant<std::vector<std::string>>; ///< node ids

/// Where and on which disks an acknowledged message is.
struct Receipt
{
    Term term;
    LogIndex index;
    Holders durableOn;
};

/// The fields of a message that an answer repeats: neither the payload nor the recipient.
struct Echo
{
    std::string msgId;
    UnixTime originalTs{};
    UnixTime receiveTs{};
    messaging::Correction correction;

    static Echo of(const messaging::Message& m) { return {m.msgId, m.originalTs, m.receiveTs, m.correction}; }
    UnixTime correctedTs() const { return originalTs + correction.appliedOffset; }
    bool operator==(const Echo&) const = default;
};

struct Accepted
{
    Seq seq;
    Echo message;               ///< the first copy's when `duplicate`
    bool committed = false;     ///< false only for an acknowledgement by the leader alone
    bool duplicate = false;
    Receipt receipt; ///< the first copy's when `duplicate`
    Constant<std::string> leaderUrl;
    bool expired = false; ///< a duplicate, and the first copy has been removed
    bool differs = false; ///< a duplicate with other content: see messaging::Difference
    bool yielded = false; ///< a duplicate by its unique name; `message` is the open job of that name
};

/// A refused or undecided write.
struct Unavailable
{
    enum class Fate : std::uint8_t
    {
        Rejected,  ///< nothing was appended
        Unknown,   ///< appended, may still commit; a retry with the same id is safe
        Committed, ///< a majority holds it, the wider quorum asked for does not
    };
    Fate fate = Fate::Rejected;
    std::string reason;             ///< for the answer's `reason`
    bool diskFull = false;          ///< answer 507 instead of 503
    std::optional<Seq> seq;         ///< Committed only
    std::optional<Receipt> receipt; ///< Committed only
    bool passing = false;           ///< another leader, or the same in a moment, may take it
    Code code = Code::Unavailable;  ///< of a rejection by this node; links between nodes do not carry it
};

/// A write that is not stored, and that is useless to repeat now.
struct Denied
{
    enum class Cause : std::uint8_t
    {
        Invalid,
        Unauthenticated,
        Forbidden,
        Conflict, ///< its id belongs to another message
        NoRoom,   ///< the room or a quota is full for its recipient; it can succeed once consumers catch up
    };
    Cause cause = Cause::Invalid;
    std::string reason;
};

using SendResult = std::variant<Accepted, Redirected, Unavailable, Denied>;

struct Outcome
{
    CorrelationId token = 0;
    SendResult result;
};

/// Submissions that this node took as leader and has answered since its start, by what became of them.
struct SubmissionCounts
{
    std::uint64_t accepted = 0;   ///< duplicates included
    std::uint64_t duplicates = 0; ///< of those
    std::uint64_t rejected = 0;
    std::uint64_t unknown = 0;
    std::uint64_t committed = 0; ///< by a majority, but not by as many as were asked for
};

} // namespace dsmsg::replica

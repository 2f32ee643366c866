// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who belongs to the cluster. The shape already carries joint consensus (Raft, section 6) and learners;
// formation uses only plain voters. A member is bound to one incarnation (ServerId) of one data directory:
// the slot of a node that has not been heard from counts towards the size of the quorum but cannot vote until
// a later entry binds it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/raft/Entry.h"

namespace dsmsg::raft {

/// The level of this version: the formats that it can read. Raised when a frame, a message or a command is
/// added that an earlier version refuses; it is sent only to nodes that have reached its level, so that a
/// cluster is upgraded node by node. 0 is every version that does not tell.
inline constexpr std::uint8_t nodeLevel = 17;
/// The first level that reads a configuration with a level.
inline constexpr std::uint8_t leveledSince = 2;
/// The first level that takes submissions which other nodes forward.
inline constexpr std::uint8_t forwardingSince = 3;
/// The first level that reads the orders for queues, and messages with a key or a time.
inline constexpr std::uint8_t queuesSince = 5;
/// The first level that reads the status of bridges.
inline constexpr std::uint8_t bridgesSince = 6;
/// The first level that reads commands of the messaging::summedVersion.
inline constexpr std::uint8_t summedSince = 7;
/// The first level that judges a forwarded request by its client's credential, and tells followers about its
/// tokens.
inline constexpr std::uint8_t credentialsSince = 8;
/// The first level that reads commands of the messaging::markingVersion.
inline constexpr std::uint8_t markingSince = 8;
/// The first level that reads how many messages a bridge has set aside.
inline constexpr std::uint8_t settingAsideSince = 9;
/// The first level that reads messages with tagged properties: headers, and a content type.
inline constexpr std::uint8_t propertiesSince = 10;
/// The first level that takes typed requests for the leader from other nodes.
inline constexpr std::uint8_t requestsSince = 10;
/// The first level that keeps queues in the database, and reads priorities, groups, limits and schedules.
inline constexpr std::uint8_t jobsSince = 11;
/// The first level that reads id spaces, the limits and the rotation of tokens, and what a bridge holds back.
inline constexpr std::uint8_t teamsSince = 12;
/// The first level that forgets ids and drops done jobs.
inline constexpr std::uint8_t forgettingSince = 13;
/// The first level that reads messages with a brief id.
inline constexpr std::uint8_t briefIdsSince = 14;
/// The first level that reads hooks.
inline constexpr std::uint8_t hooksSince = 15;
/// From this level on a node knows filters, and the sessions of MQTT clients.
inline constexpr std::uint8_t topicsSince = 16;
/// The level of release 1.1: pieces of a snapshot name removals, and reads may be ReadLevel::Acknowledged.
inline constexpr std::uint8_t release11Since = 17;

enum class MemberRole : std::uint8_t
{
    Voter = 0,
    Learner = 1, ///< replicated to, never counted
    Joining = 2, ///< a learner that the leader makes a voter as soon as it has caught up (dissertation 4.2.1)
};

struct Member
{
    ServerId server; ///< 0: slot not bound yet
    std::string id;  ///< the operator's node id ("n1"); empty while not bound
    std::string url; ///< normalised base URL, unique in a configuration
    MemberRole role = MemberRole::Voter;
    /// Joining: this voter leaves in the change that makes this one a voter; 0: nobody.
    ServerId replaces{};

    bool bound() const { return static_cast<bool>(server); }
    bool operator==(const Member&) const = default;
};

struct Configuration
{
    ClusterId cluster;           ///< zero: not formed
    std::vector<Member> members; ///< sorted by URL
    /// The outgoing voters while a joint change is under way, else empty. 0 stands for a slot not bound.
    std::vector<ServerId> oldVoters;
    /// The level that every member reads. It rises when all have been met at the next level, and never falls:
    /// a member that is away comes back to the same log. 0 until the first time.
    std::uint8_t level = 0;

    bool formed() const { return !cluster.isZero(); }
    bool joint() const { return !oldVoters.empty(); }
    const Member* find(ServerId server) const; ///< null when not a member; 0 is never found
    const Member* findUrl(std::string_view url) const;
    const Member* findId(std::string_view id) const; ///< by the operator's node id
    bool isVoter(ServerId server) const;             ///< in the incoming or the outgoing set
    std::size_t voterSlots() const;                  ///< voters of the incoming set, bound or not
    /// Every bound member but `self`, each once.
    std::vector<ServerId> others(ServerId self) const;

    bool operator==(const Configuration&) const = default;
};

/// One wish of an administrator (or of the leader itself); several make one step.
struct MemberChange
{
    enum class Kind : std::uint8_t
    {
        Add, ///< `member` with its role; a voter joins first. `member.server` may be 0: bound when heard from
        Remove,  ///< the member with `member.id`
        Promote, ///< the learner with `member.id` becomes a voter once it has caught up
        Demote,  ///< the voter with `member.id` becomes a learner
        Rebind, ///< the slot of `member.url` has lost its disk and is `member.server` now; a voter joins anew
    };
    Kind kind = Kind::Add;
    Member member;
};

/// `now` with all `changes` made, as the last step of a joint change would have it (no oldVoters). Errors say
/// what is wrong with a wish: an unknown or repeated member, no voter left.
Result<Configuration> withChanges(const Configuration& now, const std::vector<MemberChange>& changes);
/// What goes into the log to get from `now` to `target`: `target` itself when the voters stay the same, else
/// the joint configuration of both (Raft, section 6).
Configuration firstStep(const Configuration& now, Configuration target);
/// `now` with every member of `ready` (bound, Joining) made a voter and those that they replace gone.
Configuration withPromoted(const Configuration& now, const std::vector<ServerId>& ready);

/// Where a log begins that does not begin at 1: the last entry before it, compacted or replaced by a
/// snapshot.
struct LogBase
{
    LogIndex index;
    Term term;
    Configuration configuration; ///< in force at `index`
    bool operator==(const LogBase&) const = default;
};

std::string encodeConfiguration(const Configuration& configuration);
Result<Configuration> decodeConfiguration(std::string_view data);

/// Majority of `slots`: slots / 2 + 1.
std::size_t majorityOf(std::size_t slots);
/// min(max(majority, asked), voters): what an acknowledgement needs.
std::size_t effectiveQuorum(std::size_t voters, std::size_t asked);

} // namespace dsmsg::raft

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The changes that a node's MQTT clients make to the replicated state. A node gathers the steps of all its
// clients into batches. Batches are numbered within a run, so each is applied once and in order, even if it
// is resent or the leader changes. A run ends when its node stops, or when no leader has heard from it for a
// while.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Cbor.h"
#include "core/messaging/Message.h"
#include "core/messaging/Token.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::messaging {

/// Limits of the replicated state. They must be equal on every node, so they are not options.
inline constexpr std::uint64_t sessionsMax = 200'000;
inline constexpr std::uint64_t storedFiltersMax = 2'000'000; ///< of all sessions
inline constexpr std::uint64_t sessionFiltersMax = 2000;     ///< stored for one session
inline constexpr std::uint64_t retainedMax = 500'000;

/// A subscription "$share/GROUP/FILTER" takes from the queue of that name.
inline constexpr std::string_view sharePrefix = "$share/";

/// The filter of a subscription, also of a shared one. Invalid: it has none.
Result<TopicFilter> filterOfSubscription(std::string_view name);

struct Subscription
{
    std::string name; ///< as the client wrote it
    std::uint8_t qos = 0;
    bool noLocal = false;
    bool keepsRetain = false;
    std::uint32_t id = 0;      ///< 0: none
    Seq after{};               ///< matches only later messages; set by the state machine
    bool owesRetained = false; ///< not all retained messages up to `after` were sent yet

    bool isShared() const { return name.starts_with(sharePrefix); }
    /// Whether its session is owed the messages that it matches. A shared one has a queue for them.
    bool holdsMessages() const { return qos > 0 && !isShared(); }
    bool operator==(const Subscription&) const = default;
};

/// A message that a client may have got, and has not acknowledged in full.
struct OpenDelivery
{
    Seq seq;
    std::uint16_t packetId = 0;
    std::uint8_t qos = 1;
    bool retain = false;
    bool released = false; ///< QoS 2: the client has it, and only its packet id is still open

    bool operator==(const OpenDelivery&) const = default;
};

struct Will
{
    Message message; ///< gets its times when it is published
    bool retain = false;
    Duration delay{};

    bool operator==(const Will&) const = default;
};

/// The token of a client.
struct SessionOwner
{
    std::string token;    ///< its name; empty: the cluster is open
    bool vouched = false; ///< the node's own token for administration

    bool operator==(const SessionOwner&) const = default;
};

namespace steps {

struct Connect
{
    std::string client;
    SessionOwner owner{};
    bool clean = false;
    Duration expiry{}; ///< of the session, from the end of the connection
    std::optional<Will> will{};

    bool operator==(const Connect&) const = default;
};

/// Stores the next message of the command.
struct Publish
{
    bool retain = false;
    std::uint16_t packetId = 0; ///< for QoS 2 in a persistent session, until its Release; else 0
    bool lacksRoom = false;     ///< the leader has refused the message, and left it out

    bool operator==(const Publish&) const = default;
};

struct Release
{
    std::uint16_t packetId = 0;

    bool operator==(const Release&) const = default;
};

struct Unsubscribe
{
    std::string name;

    bool operator==(const Unsubscribe&) const = default;
};

/// Replaces the stored delivery progress of a persistent session.
struct Progress
{
    Seq cursor{}; ///< all up to here is delivered, except `open`
    std::vector<OpenDelivery> open{};

    bool operator==(const Progress&) const = default;
};

struct Disconnect
{
    bool withWill = true;
    std::optional<Duration> expiry{}; ///< none: as set by Connect

    bool operator==(const Disconnect&) const = default;
};

/// A step without a connection: the node is about to close its clients, which will reconnect elsewhere.
struct Stop
{
    bool operator==(const Stop&) const = default;
};

} // namespace steps

struct Step
{
    std::uint64_t connection = 0; ///< unique within the run
    /// The position of an alternative is its number in the log.
    std::variant<steps::Connect, steps::Publish, steps::Release, Subscription, steps::Unsubscribe,
                 steps::Progress, steps::Disconnect, steps::Stop>
        what;

    /// Whether the step leaves all connections and subscriptions unchanged.
    bool isPlain() const
    {
        return std::holds_alternative<steps::Publish>(what) || std::holds_alternative<steps::Release>(what) ||
               std::holds_alternative<steps::Progress>(what);
    }
    bool lacksRoom() const
    {
        const auto* publish = std::get_if<steps::Publish>(&what);
        return publish != nullptr && publish->lacksRoom;
    }
    bool operator==(const Step&) const = default;
};

/// Carries one batch. It is the only Order of its command, whose messages are those of its steps.
struct SessionSteps
{
    std::uint64_t run = 0;
    std::uint64_t number = 0; ///< 0 opens the run, and has no steps
    std::vector<Step> steps{};
    UnixTime at{};
    bool diskFull = false; ///< the leader has left the messages out
    Duration doubt{};      ///< `at` may be ahead by this much; that margin ends no session
    /// The batch was sent before the previous one was answered. A run remembers only its last refusals, so
    /// this batch is skipped if the previous one had any but NoRoom.
    bool follows = false;
    bool lacksRoom = false; ///< sessions take their whole part of the room, so none may be added or grow

    bool operator==(const SessionSteps&) const = default;
};

/// Ends runs, publishes wills that are due, and ends sessions, a bounded amount at a time. It is the only
/// Order of its command.
struct SessionUpkeep
{
    std::vector<std::uint64_t> silentRuns;
    UnixTime at{};
    Duration doubt{};     ///< as in SessionSteps
    bool retimes = false; ///< resets offline times from a wrong clock to now; reads all sessions

    bool isAboutClocks() const { return doubt != Duration::zero() || retimes; }
    bool operator==(const SessionUpkeep&) const = default;
};

/// Why a step was not carried out. The values are stored.
enum class StepRefusal : std::uint8_t
{
    Superseded, ///< another connection has its session
    Forbidden,
    LimitReached,
    DiskFull,
    Busy,
    OverLimit, ///< the client's token has reached one of its limits
    NoRoom,
    /// As NoRoom, for a step of the batch before. A refused topic may be in every batch for days, so it must
    /// not make the batches that follow go into the log twice.
    NoRoomBefore,
    SessionsFillRoom
};

struct RefusedStep
{
    std::uint32_t position = 0;
    StepRefusal why = StepRefusal::Superseded;

    bool operator==(const RefusedStep&) const = default;
};

/// A session as a new connection finds it.
struct FoundSession
{
    std::uint64_t connection = 0;
    bool resumed = false;
    std::vector<Subscription> subscriptions{};
    steps::Progress progress{};
    std::vector<std::uint32_t> unreleased{}; ///< packet ids

    bool operator==(const FoundSession&) const = default;
};

struct SessionCounts
{
    std::uint64_t sessions = 0;
    std::uint64_t connected = 0;
    std::uint64_t filters = 0; ///< stored subscriptions
    std::uint64_t retained = 0;
    std::uint64_t expired = 0; ///< the total of persistent sessions that have expired

    bool operator==(const SessionCounts&) const = default;
};

/// The applied state of a run, as reported to its node. Repeated queries agree until the node's next batch.
struct RunReport
{
    bool ended = false;       ///< all its connections count as closed
    std::uint64_t number = 0; ///< of the last batch
    Seq base{};               ///< the last message before that batch
    std::vector<RefusedStep> refused{};
    std::vector<std::uint64_t> superseded{}; ///< connections, until their Disconnect; perhaps not all
    std::vector<FoundSession> sessions{};    ///< of the connections that it has asked for; perhaps not all

    bool operator==(const RunReport&) const = default;
};

// Reading fails the reader when a value is out of bounds.
void writeSubscription(CborWriter& writer, const Subscription& subscription);
Subscription readSubscription(CborReader& reader);
void writeProgress(CborWriter& writer, const steps::Progress& progress);
steps::Progress readProgress(CborReader& reader);
void writeWill(CborWriter& writer, const Will& will);
Will readWill(CborReader& reader);
void writeSessionSteps(CborWriter& writer, const SessionSteps& order);
SessionSteps readSessionSteps(CborReader& reader);
void writeSessionUpkeep(CborWriter& writer, const SessionUpkeep& order);
SessionUpkeep readSessionUpkeep(CborReader& reader);

} // namespace dsmsg::messaging

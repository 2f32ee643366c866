// SPDX-License-Identifier: GPL-3.0-or-later
//
// What tokens and users own, and the commands that change it. An owner is known by a number, so a new token
// with an old name is a new owner. queues/state/OwnerLedger.h stores them.
#pragma once

#include <array>

#include "core/base/Ids.h"
#include "core/messaging/Token.h"

namespace dsmsg::messaging {

/// The kinds of things that have an owner. The values are stored. A leaver's things are handled in this
/// order.
enum class Possession : std::uint8_t
{
    Session,
    Schedule,
    Endpoint,
    Queue,
    Cursor,
    Bridge,
    Retained,
    // These two are parts of a session and of a cursor, and only counted.
    Subscription,
    InboxFilter
};
inline constexpr std::size_t possessionCount = 9;
inline constexpr std::size_t namedPossessionCount = 7;
/// In the order of Possession.
inline constexpr std::array<std::string_view, possessionCount> possessionNames{
    "sessions", "schedules", "endpoints",     "queues",       "cursors",
    "bridges",  "retained",  "subscriptions", "inbox_filters"};

constexpr bool isQueue(Possession kind)
{
    return kind == Possession::Endpoint || kind == Possession::Queue;
}
/// Whether TokenLimits::queues bounds the things of that kind.
constexpr bool hasTokenLimit(Possession kind)
{
    return kind >= Possession::Endpoint && kind <= Possession::Bridge;
}

/// The owner of what is made with the token of --admin-token-file. It never leaves.
inline constexpr std::string_view nodeAdministrator = "--admin-token-file";
inline constexpr Need needOfOwners{Release::V1_2, "ownership"};

struct Thing
{
    Possession kind = Possession::Queue;
    std::string name;

    /// The queue of an endpoint is an endpoint.
    static Thing queue(std::string_view name);
    static Thing schedule(std::string_view queue, std::string_view name);
    /// The queue and the name of a schedule.
    std::pair<std::string, std::string> scheduleNames() const;
    /// Whether several tokens can use it without replacing it, so that it can pass to one of them.
    bool isShareable() const { return kind >= Possession::Queue && kind <= Possession::Bridge; }
    bool operator==(const Thing&) const = default;
};

struct Owner
{
    /// What the leader has still to do for an owner that has left.
    enum class Work : std::uint8_t
    {
        None,
        Things,
        Messages
    };

    std::uint64_t number = 0; ///< 0: nobody
    std::string name{};
    std::array<std::uint64_t, possessionCount> owns{};
    std::uint64_t uses = 0; ///< things of others that pass to it when their owner leaves

    std::optional<UnixTime> left{}; ///< when its token was removed. Only then the members below count
    Work work = Work::None;
    std::string heir{}; ///< the token that gets its things; empty: none
    bool isPurged = false;
    std::uint32_t rate = 0;     ///< of its token, which its schedules keep
    std::vector<Grant> names{}; ///< see namesOf(); with `isPurged`, those whose messages are removed
    Seq through{};              ///< the last message that a purge removes: the last before it left

    std::uint64_t count(Possession kind) const { return owns[static_cast<std::size_t>(kind)]; }
    /// Its things that count towards the same limit as one of that kind.
    std::uint64_t charged(Possession kind) const
    {
        return isQueue(kind) ? count(Possession::Queue) + count(Possession::Endpoint) : count(kind);
    }
    bool ownsNothing() const { return owns == decltype(owns)(); }
};

/// Notes that a token has made or used a queue, or has set a schedule.
struct Claim
{
    Thing thing;
    std::string token;
    bool operator==(const Claim&) const = default;
};

/// Hands over or purges all that an owner has. A SetToken alone leaves it orphaned.
struct Departure
{
    std::string token{};      ///< is revoked; empty: the owner has left before
    std::uint64_t number = 0; ///< of an owner that has left before
    std::string heir{};       ///< empty: a purge
    bool operator==(const Departure&) const = default;
};

/// One step of the work for an owner that has left.
struct OwnerUpkeep
{
    std::uint64_t number = 0;
    Owner::Work work = Owner::Work::Things;
    std::vector<Thing> things{};
    bool isLast = false; ///< of that work
    bool operator==(const OwnerUpkeep&) const = default;
};

// Reading fails the reader when a value is out of bounds.
void writeThing(CborWriter& writer, const Thing& thing);
Thing readThing(CborReader& reader);
void writeOwner(CborWriter& writer, const Owner& owner);
Owner readOwner(CborReader& reader);
void writeOwnerUpkeep(CborWriter& writer, const OwnerUpkeep& order);
OwnerUpkeep readOwnerUpkeep(CborReader& reader);

} // namespace dsmsg::messaging

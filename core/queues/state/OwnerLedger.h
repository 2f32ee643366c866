// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who owns each queue, schedule, endpoint, cursor, bridge, session and retained topic, as replicated rows.
// Every path that makes one of them asks refusal() first. Without tokens, nothing has an owner.
//
// A shareable thing also notes one other token that uses it, its deputy, to which it passes when its owner
// leaves. A thing whose owner has left, and that has neither heir nor deputy, is an orphan.
#pragma once

#include "core/messaging/Access.h"
#include "core/messaging/Allowance.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

using messaging::Owner;
using messaging::Possession;
using messaging::Thing;

class OwnerLedger
{
public:
    /// `rows` outlives the ledger.
    OwnerLedger(QueueRows& rows, const messaging::SharedLimits& limits)
        : rows_(rows)
        , limits_(limits)
    {
    }

    /// Call this after the rows are loaded.
    void load();
    bool wasUsed() const { return wasUsed_; }
    bool hasLeavers() const { return hasLeavers_; }
    std::size_t limitOf(Possession kind) const { return limits_[static_cast<std::size_t>(kind)]; }

    /// The owner that has this token now. Its number is 0 if it neither owns nor uses anything.
    Owner ownerNamed(std::string_view token) const;
    /// The number of the result is 0 if there is no such owner; so in the next three.
    Owner owner(std::uint64_t number) const;
    Owner ownerOf(const Thing& thing) const;
    Owner leaverAfter(std::uint64_t number) const;
    Owner leaverAfter(std::uint64_t number, Owner::Work work) const;
    /// The owner's thing that follows `after`, by kind and name. An empty name stands before its kind.
    std::optional<Thing> thingAfter(std::uint64_t owner, const Thing& after) const;
    /// The token that has the thing, or is about to get it from a leaver; empty: there is none.
    std::string keeperOf(const Thing& thing) const;
    bool isOrphan(const Thing& thing) const;

    /// Why `token` may not make one more thing of a kind of which the cluster has `used`; none: it may.
    /// `arriving`: its things that are made, and not noted yet.
    std::optional<Error> refusal(const messaging::Access& access, std::string_view token, Possession kind,
                                 std::size_t used, std::size_t arriving = 0) const;
    /// Whether noteUse() would change something.
    bool lacksUse(const Thing& thing, std::string_view token) const;

    /// Makes `token` the owner. An empty one stands for nobody, and one that `access` lacks has left `now`.
    void give(const Thing& thing, std::string_view token, const messaging::Access& access, UnixTime now);
    /// Gives `token` a thing that nobody keeps. Otherwise it becomes the deputy, if there is none.
    void noteUse(const Thing& thing, std::string_view token, const messaging::Access& access, UnixTime now);
    /// Sets the number of a session's subscriptions, or of a cursor's filters.
    void setParts(const Thing& thing, std::uint64_t parts);
    void release(const Thing& thing);

    /// Makes a leaver of the owner that had this token, and returns it. With `always`, also if it has
    /// nothing. `through`: see Owner::through.
    Owner leave(const messaging::Token& token, UnixTime now, Seq through, bool always = false);
    /// The tokens that begin with `prefix`, and own or use something.
    std::vector<std::string> tokensWith(std::string_view prefix) const;
    /// Stores an owner, or erases it if nothing depends on it any more.
    void put(const Owner& owner);

private:
    struct Entry
    {
        std::uint64_t owner = 0;
        std::uint64_t deputy = 0;
        std::uint64_t parts = 0;
    };

    std::string keyOf(const Thing& thing) const;
    std::string keyOf(std::uint64_t owner, const Thing& thing) const;
    Entry entryOf(const Thing& thing) const;
    void putEntry(const Thing& thing, const Entry& entry);
    /// Adds the thing to the counts of its owner and its deputy, or with -1 subtracts it.
    void count(const Thing& thing, const Entry& entry, int sign);
    std::uint64_t numberOf(std::string_view token) const;
    std::uint64_t newNumber();
    /// The stored owner for what `token` makes now.
    std::uint64_t enrol(std::string_view token, const messaging::Access& access, UnixTime now);
    void write(const Owner& owner);
    Owner listedAfter(char list, std::uint64_t number) const;

    QueueRows& rows_;
    const messaging::SharedLimits limits_;
    bool wasUsed_ = false;
    bool hasLeavers_ = false;
};

} // namespace dsmsg::queues

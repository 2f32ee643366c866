// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the leases of a leader's queues end, and which request each was given to. Most leases are settled long
// before they expire. Ending one costs a lookup; its stale entry in the expiry index stays until stale
// entries outnumber the leases.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/Ids.h"

namespace dsmsg::queues {

class LeaseClock
{
public:
    /// A leased message. Its queue is given by number, since there are many leases.
    struct Running
    {
        std::size_t queue = 0;
        Seq seq;
        auto operator<=>(const Running&) const = default;
    };

    /// Starts a lease, replacing the message's previous one. `take`: the hash of the take id; 0: none.
    void begin(const Running& running, Instant end, std::uint64_t take);
    void end(const Running& running);
    void endAll(std::size_t queue);
    std::optional<Instant> endOf(const Running& running) const;
    /// Messages that this request was given, ascending.
    std::vector<Seq> takenBy(std::size_t queue, std::uint64_t take) const;

    std::size_t count() const { return leases_.size(); }
    /// When the next lease ends; none: nothing is leased.
    std::optional<Instant> next();
    /// Removes and returns a lease that has ended by `now`; none: no lease has.
    std::optional<Running> takeEnded(Instant now);

private:
    struct Lease
    {
        Instant end;
        std::uint64_t take = 0;
    };
    bool isOver(const Running& running, Instant end) const;

    /// The running leases. The other members are indexes of it.
    std::map<Running, Lease> leases_;
    /// Every lease under its end, and stale entries, which isOver() recognises.
    std::map<Instant, std::vector<Running>> ends_;
    /// The number of entries in `ends_`. begin() rebuilds that when most of them are stale.
    std::size_t places_ = 0;
    /// Queue, take id and message of exactly those leases that have a take id.
    std::set<std::tuple<std::size_t, std::uint64_t, Seq>> takes_;
};

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Proposes commands (messaging/Orders.h) and reports the outcome of each to its caller.
#pragma once

#include "core/replica/EntryWaits.h"
#include "core/replica/Leadership.h"

namespace dsmsg::replica {

class Orders final : public Part
{
public:
    /// `stored` is called for each awaited entry that is applied, with the time that this took.
    using Stored = std::function<void(const messaging::AppliedEntry&, Duration)>;
    Orders(Engine& engine, Leadership& leadership, const Settings& settings, Stored stored)
        : engine_(engine)
        , leadership_(leadership)
        , settings_(settings)
        , stored_(std::move(stored))
    {
    }

    using Done = std::function<void(const Result<messaging::OrderOutcome>&)>;
    /// Proposes the command in its own entry and calls `done` with the outcome. None: it was refused, and
    /// `done` has been called. `notKnown`: the error text for an unknown outcome, when there is no quorum.
    std::optional<raft::Proposed> carryOut(messaging::Order order, std::string notKnown, Done done);
    /// As carryOut(), for an entry that is already proposed.
    void await(raft::Proposed at, std::string notKnown,
               std::function<void(const Result<const messaging::AppliedEntry*>&)> done);
    void await(raft::Proposed at, EntryWaits::Then then);
    /// The error when too many commands are waiting; none: there is room.
    std::optional<Error> full() const;

    void applied(const StateReport& report) override { waits_.applied(report.entries); }
    bool waits() const override { return !waits_.empty(); }
    void expire(Instant now) override { waits_.expire(now); }
    void stop(const std::string&) override { waits_.giveUp(); }

private:
    Engine& engine_;
    Leadership& leadership_;
    const Settings& settings_;
    const Stored stored_;
    EntryWaits waits_;
};

} // namespace dsmsg::replica

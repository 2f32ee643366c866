// SPDX-License-Identifier: GPL-3.0-or-later
//
// A part of the replica: one concern with a state of its own. It knows the engine and what leaders have in
// common (Leadership.h, Orders.h), but no other part. The replica calls the hooks below on all parts, in the
// order in which it lists them (Replica.cpp).
#pragma once

#include "core/replica/State.h"

namespace dsmsg::replica {

class Part
{
public:
    virtual ~Part() = default;
    /// Called after each step of the core, when all of its output is dispatched.
    virtual void stepped(const raft::Ready& /*ready*/) {}
    /// This node no longer leads, or leads in another term. Requests that it has not proposed are not
    /// proposed any more.
    virtual void leadershipLost() {}
    /// Called after leadershipLost(), and when this node begins to lead.
    virtual void leadershipChanged() {}
    virtual void applied(const StateReport& /*report*/) {}
    /// The turn ends: the part proposes its entries now.
    virtual void endTurn() {}
    /// Called after endTurn(): the part answers the requests that are decided.
    virtual void settle() {}
    /// Whether a request is waiting here. If so, expire() is called every few milliseconds.
    virtual bool waits() const { return false; }
    virtual void expire(Instant /*now*/) {}
    /// When timePassed() is due.
    virtual Instant deadline() const { return Instant::max(); }
    virtual void timePassed() {}
    /// The replica has stopped. Waiting requests fail with `why`.
    virtual void stop(const std::string& /*why*/) {}
};

} // namespace dsmsg::replica

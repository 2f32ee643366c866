// SPDX-License-Identifier: GPL-3.0-or-later
//
// The consensus core between its ports: what it decides goes to log, links and state in the right order, and
// the state is fed with what is committed. All inputs of one turn share one write (group commit).
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/replica/ApplyPacer.h"
#include "core/replica/Ports.h"

namespace dsmsg::replica {

class Engine
{
public:
    /// `handled` hears of each step when everything of it is on its way.
    Engine(raft::Raft& core, const messaging::AppliedState& applied, const Clock& clock, const Ports& ports,
           const ApplyPacer::Times& pace, std::function<void(const raft::Ready&)> handled);

    const raft::Raft& core() const { return core_; }
    const Ports& ports() const { return ports_; }
    Instant now() const { return clock_.now(); }
    UnixTime wall() const { return clock_.wall(); }
    const messaging::AppliedState& applied() const { return applied_; }
    LogIndex applyThrough() const { return applyThrough_; }
    /// What the core was told last.
    const raft::DiskSpace& space() const { return space_; }

    /// One step of the core; what it says is to be handed to handle() at once.
    raft::Ready step(raft::Input input);
    void handle(raft::Ready ready);
    void run(raft::Input input) { handle(step(std::move(input))); }

    /// An end of the turn is to follow.
    void wake();
    void turnEnds() { turnOpen_ = false; }
    /// What the core wants on disk goes to the log, what is committed and on this disk to the state, and then
    /// the messages that have waited for that.
    void endTurn();
    /// When a turn has to end for entries that are being gathered.
    Instant deadline() const { return gathersUntil_; }
    /// A turn begins, and its end sets the deadline anew.
    void timePassed();
    /// A client uses this node, so its state is to be as fresh as it can be.
    void used();

    void logRead(const raft::LogReadRequest& request, std::vector<raft::EntryPtr> entries);
    void applied(const StateReport& report);

    /// From now on nothing happens here any more.
    void stop(std::string why);
    bool stopped() const { return !why_.empty(); }
    const std::string& whyStopped() const { return why_; }

private:
    void feedState();
    bool gathers();
    void apply(std::vector<raft::EntryPtr> entries);

    raft::Raft& core_;
    const Clock& clock_;
    const Ports& ports_;
    const std::function<void(const raft::Ready&)> handled_;
    Instant lastNow_;
    raft::DiskSpace space_;
    bool turnOpen_ = false;
    std::vector<raft::Write> writes_;      ///< of this turn
    std::vector<raft::Envelope> messages_; ///< that wait for the end of this turn

    messaging::AppliedState applied_;
    LogIndex applyThrough_;
    LogIndex applySent_;
    ApplyPacer pacer_;
    Instant gathersUntil_ = Instant::max();
    bool readPending_ = false; ///< of entries to be applied
    bool installing_ = false;  ///< the log begins anew; the state is being replaced
    std::string why_;
};

} // namespace dsmsg::replica

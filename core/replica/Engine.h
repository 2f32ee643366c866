// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connects the consensus core to the ports: passes its output to log, links and state in the right order, and
// feeds the committed entries to the state. All inputs of one turn share one write (group commit).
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
    /// `handled` is called after each step, when all of its output is dispatched.
    Engine(raft::Raft& core, const messaging::AppliedState& applied, const Clock& clock, const Ports& ports,
           const ApplyPacer::Times& pace, std::function<void(const raft::Ready&)> handled);

    const raft::Raft& core() const { return core_; }
    const Ports& ports() const { return ports_; }
    Instant now() const { return clock_.now(); }
    UnixTime wall() const { return clock_.wall(); }
    const messaging::AppliedState& applied() const { return applied_; }
    LogIndex applyThrough() const { return applyThrough_; }
    /// The log has begun anew for the staged snapshot, which is not the state yet.
    bool installing() const { return installing_; }
    /// The disk space that was last reported to the core.
    const raft::DiskSpace& space() const { return space_; }

    /// One step of the core. Pass the result to handle() at once.
    raft::Ready step(raft::Input input);
    void handle(raft::Ready ready);
    void run(raft::Input input) { handle(step(std::move(input))); }

    /// Requests a call of endTurn().
    void wake();
    void turnEnds() { turnOpen_ = false; }
    /// Sends the core's writes to the log, the committed and durable entries to the state, and then the
    /// messages that have waited for both.
    void endTurn();
    /// When a turn must end so that the gathered entries are applied.
    Instant deadline() const { return gathersUntil_; }
    /// Begins a turn; endTurn() sets the next deadline.
    void timePassed();
    /// A client uses this node, so its state is kept as fresh as possible.
    void used();

    void logRead(const raft::LogReadRequest& request, std::vector<raft::EntryPtr> entries);
    void applied(const StateReport& report);

    /// Stops the engine for good.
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
    std::vector<raft::Envelope> messages_; ///< held until the end of this turn

    messaging::AppliedState applied_;
    LogIndex applyThrough_;
    LogIndex applySent_;
    ApplyPacer pacer_;
    Instant gathersUntil_ = Instant::max();
    bool readPending_ = false; ///< entries are being read for the state
    bool installing_ = false;  ///< the log begins anew; the state is being replaced
    std::string why_;
};

} // namespace dsmsg::replica

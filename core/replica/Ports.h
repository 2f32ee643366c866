// SPDX-License-Identifier: GPL-3.0-or-later
//
// The interfaces through which a replica does all I/O. A node gives it threads, databases and sockets, the
// simulator gives it simulated ones. No call blocks; a port reports results later, by a call of Replica that
// is named here.
#pragma once

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/raft/Raft.h"
#include "core/replica/DivergenceWatch.h"
#include "core/replica/State.h"
#include "core/timesync/LocalClock.h"
#include "core/timesync/ProvenTime.h"

namespace dsmsg::replica {

/// The log on this node's disk.
class LogPort
{
public:
    virtual ~LogPort() = default;
    /// Performs the writes in order and together. Answered by persisted() when they are durable.
    virtual void write(std::vector<raft::Write> writes) = 0;
    /// Reads entries from the log. Answered by logRead().
    virtual void read(const raft::LogReadRequest& request) = 0;
};

/// The answer to StatePort::storePiece().
struct StoredPiece
{
    raft::SnapshotStored stored;
    Seq through{};                  ///< the messages that are staged
    std::optional<Error> failure{}; ///< the piece was not taken, and all that was staged is dropped
};

/// The applied state. Everything is done in the order of the calls.
class StatePort
{
public:
    virtual ~StatePort() = default;
    /// Applies the next entries. Answered by applied(), perhaps once for several calls.
    virtual void apply(std::vector<raft::EntryPtr> entries) = 0;
    /// Reads a piece of a snapshot for a follower. Answered by pieceRead().
    virtual void readPiece(const raft::SnapshotReadRequest& request) = 0;
    /// Adds to the snapshot that is staged beside the state, or only asks how far it is. Answered by
    /// pieceStored().
    virtual void storePiece(raft::SnapshotChunk piece) = 0;
    /// Drops the staged snapshot. If there was one, `done` then runs in the replica (see Then).
    virtual void dropStaged(std::function<void()> done) = 0;
    /// Replaces the state with the staged snapshot. Answered by applied().
    virtual void install(LogIndex index) = 0;
    /// Makes the state durable as far as it is applied. `done` then runs in the replica (see Then).
    virtual void sync(std::function<void(const Result<LogIndex>&)> done) = 0;

    /// The continuation of a query to the state. It runs in the replica, between two other calls.
    using Then = std::function<void()>;
    /// Runs `work` on the state. An error ends the node. After that, and once the replica has stopped,
    /// nothing is called any more.
    virtual void ask(std::function<Result<Then>(State&)> work) = 0;

    /// The other nodes have shown this state to be wrong: the node is reseeded.
    virtual void condemn(const std::string& what) = 0;
    /// Stores the note for the next start (ProvenTime).
    virtual void noteTime(const timesync::ProvenTime::Note& note) = 0;
};

/// What the transport knows of the version of a peer.
struct PeerVersion
{
    std::string url;
    std::string id;                    ///< empty until met
    std::optional<std::uint8_t> level; ///< of its release; none: not met since this node was started
};

/// The links to the peers. What is sent may be lost.
class LinkPort
{
public:
    virtual ~LinkPort() = default;
    virtual void send(const raft::Envelope& envelope) = 0;
    virtual void tellAll(const StateMark& mark) = 0;
    /// Asks every reachable peer for its time. Calls timeAsked() for each before it returns.
    virtual void probeAll() = 0;
    /// Sets the clock state that this node reports to peers that ask for its time.
    virtual void showClock(const timesync::ClockState& clock) = 0;
    /// Sends a peer message (PeerMessage.h). False: there is no link, or its buffer is full.
    virtual bool pass(ServerId to, std::string message) = 0;
    virtual std::vector<PeerVersion> versions() const = 0;
};

enum class Severity : std::uint8_t
{
    Debug,
    Info,
    Warning,
    Critical
};

/// A report for the operator that is not an event of the core.
struct Notice
{
    enum class About : std::uint8_t
    {
        Node,
        Time
    };
    Severity severity = Severity::Info;
    std::string_view kind; ///< in the event stream; a literal
    std::string text;      ///< a sentence
    About about = About::Node;
};

/// Observes the replica. No decision depends on it.
class Watcher
{
public:
    virtual ~Watcher() = default;
    /// After each step of the core, before anything of it leaves the node.
    virtual void stepped(const raft::Ready& ready) = 0;
    virtual void noticed(const Notice& notice) = 0;
    /// Submissions that were redirected or refused before they were taken.
    virtual void turnedAway(std::size_t submissions) = 0;
    /// An entry with messages, the first of which was submitted at `since`.
    virtual void proposed(LogIndex index, Instant since) = 0;
};

/// All ports outlive the replica.
struct Ports
{
    LogPort& log;
    StatePort& state;
    LinkPort& links;
    Watcher& watcher;
    /// Receives the outcomes of submissions.
    std::function<void(std::vector<Outcome>)> outcomes;
    /// Asks the host to call Replica::endTurn(). Not called again before that.
    std::function<void()> turnBegun;
    /// Receives what goes to this node's subscribers without the log.
    std::function<void(messaging::UnstoredBatch)> unstored = [](const messaging::UnstoredBatch&) {};
};

} // namespace dsmsg::replica

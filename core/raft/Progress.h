// SPDX-License-Identifier: GPL-3.0-or-later
//
// A leader's view of one follower (Raft, figure 2: nextIndex, matchIndex) with its flow control. Probe: the
// point where the logs meet is being searched, one message at a time. Replicate: entries are pipelined ahead
// of their acknowledgements, within a window. Snapshot: what it needs next is compacted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "core/base/Clock.h"
#include "core/base/Ids.h"
#include "core/raft/Raft.h"

namespace dsmsg::raft {

/// The entry that a follower is probed for (RegressionProbe.cpp).
struct RegressionProbe
{
    LogIndex question; ///< the number of the probe
    LogIndex match;    ///< it acknowledged this entry ...
    Term term;         ///< ... of this term
};

class Progress
{
public:
    using State = PeerStatus::State;

    Progress(LogIndex next, Instant now)
        : next_(next)
        , lastContact_(now)
    {
    }

    State state() const { return state_; }
    LogIndex next() const { return next_; }
    LogIndex match() const { return match_; }
    std::size_t inflightMessages() const { return inflight_.size(); }
    std::size_t inflightBytes() const { return inflightBytes_; }

    /// May another AppendEntries go out now?
    bool maySend(std::size_t messagesMax, std::size_t bytesMax) const;
    /// An AppendEntries ending at `last` (next - 1 when empty) with `bytes` of payload went out.
    void sent(LogIndex last, std::size_t bytes);

    /// The follower holds everything up to `match`. True when that is news.
    bool acknowledged(LogIndex match);
    /// The follower refused `rejected`; search on from `next`. False when the refusal is stale. After a
    /// refusal in the pipeline the window is one message, and doubles with each new acknowledgement.
    /// Otherwise late refusals and late acknowledgements would in turn each trigger a whole window, which
    /// causes more of both.
    bool refused(LogIndex rejected, LogIndex next);
    /// What was in flight may be lost: search anew from what is known.
    void restart();
    /// Resets a follower that has lost acknowledged entries: the search for its match restarts at `next`.
    /// Acknowledgements up to `lateThrough` may date from before the loss.
    void setBack(LogIndex next, LogIndex lateThrough);
    /// A single probe may be repeated: its answer is overdue.
    void allowProbe() { probing_ = false; }

    /// The next entry is compacted: the follower gets the state instead, until snapshotInstalled().
    void startSnapshot();
    void askedForPosition();
    /// Whether to read the snapshot piece at `position`: one at a time, and each once. A repeated answer
    /// would else bring a second piece, that one a second answer, and so on until the end.
    /// A piece counts as lost only when it is overdue, or a slow link would carry little but repetitions.
    bool wantsPiece(std::uint64_t position, Instant now);
    /// The follower's state and log cover everything up to `index`.
    void snapshotInstalled(LogIndex index);
    /// An answer that says nothing about entries.
    void heard() { heardSinceCheck_ = true; }

    /// Notes an acknowledgement for the rounds of a joining member (dissertation 4.2.1): each round brings
    /// what the leader had at its beginning; a round within `roundMax` shows that the member has caught up.
    void measureCatchUp(LogIndex leaderLast, Instant now, Duration roundMax);
    /// Whether the member has all entries, or just ended a quick round. Since an older one it may have been
    /// away.
    bool caughtUp(LogIndex leaderLast, Instant now, Duration roundMax) const
    {
        return match_ >= leaderLast || (quickRoundAt_ && now - *quickRoundAt_ <= roundMax);
    }

    /// Whether to check for lost messages: true once in `interval`.
    bool checkIsDue(Instant now, Duration interval);
    /// True once per call pair if no acknowledgement came since the last call: then something may be lost.
    bool quietSinceLastCheck();

    Instant lastContact() const { return lastContact_; }
    void contact(Instant now)
    {
        lastContact_ = now;
        hasAnswered = true;
    }

    bool hasAnswered = false;         ///< in this term, and since its link last broke
    bool noSpace = false;             ///< the follower's disk is below its reserve
    bool drains = false;              ///< with noSpace: its disk still takes Cost::Drains
    bool refusesForSpace = false;     ///< it refused an entry for space; until it has room, or the next check
    bool logReadPending = false;      ///< the host is reading entries for it
    bool snapshotReadPending = false; ///< the host is reading a piece of the state for it
    std::uint64_t answeredRound = 0;  ///< the latest heartbeat round that it answered
    LogIndex sentCommit;              ///< the highest commit index told
    std::optional<RegressionProbe> regressionProbe; ///< not answered yet
    bool forgetful = false;           ///< it lost acknowledged entries: for a while it counts for no quorum
    SnapshotProgress snapshot;        ///< with the piece that was sent last

private:
    struct Inflight
    {
        LogIndex last;
        std::size_t bytes;
    };
    void leaveWindow(LogIndex through);

    State state_ = State::Probe;
    LogIndex next_;
    LogIndex match_;
    LogIndex lateThrough_;
    std::deque<Inflight> inflight_;
    std::size_t inflightBytes_ = 0;
    std::size_t window_ = SIZE_MAX;          ///< in messages, beside the bound of the settings
    bool probing_ = false;                   ///< a probe is in flight
    struct Piece
    {
        std::uint64_t position = 0; ///< where it begins
        Instant firstAt;
        Instant overdueAt;
        bool mayBeLost = false; ///< the follower was asked for its position since
    };
    std::optional<Piece> lastPiece_;
    bool heardSinceCheck_ = true;
    Instant nextCheck_ = Instant::min();
    std::optional<Instant> quickRoundAt_;
    LogIndex roundTarget_; ///< 0: no round yet
    Instant roundStart_;
    Instant lastContact_;
};

} // namespace dsmsg::raft

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which jobs wait for which. It is replicated, and stays as long as the message of the successor.
//
// The end of a predecessor only leaves a note. step() brings such news to the successors, one link at a time,
// so no entry takes long, whatever the shape of the graph.
#pragma once

#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

/// What a job with predecessors has learnt of them.
struct Successor
{
    enum class AfterFailure : std::uint8_t
    {
        Hold,
        Cancel,
        Run
    };

    Seq seq;
    std::string id{};
    std::string recipient{};
    std::string queue{};
    AfterFailure afterFailure = AfterFailure::Hold;
    std::uint64_t total = 0; ///< different predecessors
    std::uint64_t open = 0;
    std::uint64_t unsuccessful = 0;
    Seq culprit{};    ///< the last one that has ended without success
    UnixTime freed{}; ///< when it last ceased to wait
    std::uint64_t forgiven = 0; ///< of `unsuccessful`: those that an operator has released it from
    std::uint64_t releases = 0; ///< by operators. A link has the number at which it ended without success

    /// With Cancel this lasts only if the job is rerun, or has had no queue.
    bool isHeld() const { return unsuccessful > forgiven && afterFailure != AfterFailure::Run; }
    bool awaits() const { return open > 0 || isHeld(); }
};

struct Predecessor
{
    LinkState state = LinkState::Open;
    std::string queue{};
    std::string id{};
    bool isRemoved = false; ///< after it was done, and its result with it
};

class JobGraph
{
public:
    static constexpr std::string_view lists = "JKLM"; ///< of the rows that bytesOf() covers

    /// Both arguments outlive the graph.
    JobGraph(QueueRows& rows, const JobLedger& ledger)
        : rows_(rows)
        , ledger_(ledger)
    {
    }
    /// Call this after the rows are loaded.
    void load();

    bool wasUsed() const { return wasUsed_; }
    /// Whether step() has work.
    bool hasNews() const;
    /// Whether some successors may not know yet that a done predecessor runs again.
    bool isRetracting() const;
    /// None: the job has no predecessors.
    std::optional<Successor> successor(Seq seq) const;
    /// None: no job waits for this one, or has done so.
    std::optional<Predecessor> predecessor(Seq seq) const;
    /// The predecessor at that place of JobOptions::after; 0: there is none.
    Seq predecessorAt(Seq successor, std::uint64_t place) const;
    std::optional<Seq> successorAfter(Seq predecessor, Seq after) const;
    /// What the rows of a successor and of its links take, about.
    std::uint64_t bytesOf(Seq successor) const;
    /// The state of a kept message as a job of the queue, by the ledger.
    LinkState stateIn(const std::string& queue, Seq seq) const;
    /// Names the predecessor that holds the job, and its state.
    std::string whyHeld(const Successor& job) const;
    /// The queue of an open successor, which needs this message for its result or to revive it; empty: none.
    std::string neededBy(Seq predecessor) const;

    /// Links the job to the predecessor at that place of its list, and counts that one as open until step().
    void link(Successor& job, std::uint64_t place, Seq seq, const std::string& queue, std::string_view id);
    void put(const Successor& job);
    /// Call after the ledger has applied `change`.
    void follow(const JobChange& change);
    /// A settled job waits again, and so do its successors that have not run.
    void reopened(const std::string& queue, Seq seq);
    /// The open jobs of the queue up to `through` are given up.
    void purged(const std::string& queue, Seq through);
    void removed(Seq seq);

    /// A successor that step() has told of a predecessor.
    struct Told
    {
        Successor job;
        bool changesWait = false; ///< Successor::awaits() or isHeld() has changed
        bool cancels = false;
    };
    /// Does a bounded piece of work, if hasNews(). None: it has changed no successor.
    std::optional<Told> step(UnixTime now);

private:
    std::string listOfQueue(char list, std::string_view queue) const;
    void put(Seq seq, const Predecessor& job);
    void setState(Seq seq, Predecessor job, LinkState state);
    void stepThroughPurge(const std::string& key, Seq through);
    void unlink(Seq predecessor, Seq successor);

    QueueRows& rows_;
    const JobLedger& ledger_;
    /// False only while the graph has no row, so plain jobs need no lookup. load() and each link set it.
    bool wasUsed_ = false;
    /// For predecessors with very many successors: up to where neededBy() has found them settled. Not stored.
    mutable std::map<Seq, Seq> settledThrough_;
};

} // namespace dsmsg::queues

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one committed log, put together from what any node ever called committed. That no two nodes disagree
// about it is the heart of State Machine Safety (Raft, figure 3); the other checkers compare with it.
#pragma once

#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "app/sim/checkers/Checker.h"
#include "app/sim/checkers/JobModel.h"
#include "app/sim/checkers/SessionModel.h"

namespace dsmsg::sim {

struct CommittedEntry
{
    raft::EntryPtr entry;
    Term by;                 ///< the term of the server that committed it first
    raft::EntryPtr effect{}; ///< `entry`; for one about sessions, a command with the messages that it stores
};

/// A message's place by an independent count over the committed log.
struct Placed
{
    Seq seq;
    LogIndex index;
    bool forgotten = false;
};

class CommittedLog final : public Checker
{
public:
    std::string name() const override { return "StateMachineSafety (committed entries)"; }
    void onStart(const ClusterView&, const NodeView& node) override;
    void onStep(const ClusterView&, const NodeView& node) override;

    LogIndex last() const { return LogIndex(entries_.size()); }
    const CommittedEntry& at(LogIndex index) const { return entries_[index.value - 1]; }
    Term termAt(LogIndex index) const { return index && index <= last() ? at(index).entry->term : Term{}; }
    /// Where a message is stored; null while no committed entry carries it. If the id has several copies,
    /// this is the one with `seq`, or else the last.
    const Placed* find(const std::string& msgId, Seq seq = {}) const;
    /// Whether the id was ever forgotten. Such an id may have several seqs.
    bool wasForgotten(const std::string& msgId) const;
    /// The messages that were stored under a forgotten id.
    std::uint64_t storedAgain() const { return lastSeq_.value - places_.size(); }
    Seq lastSeq() const { return lastSeq_; }
    /// The id of the message with this seq; empty when there is none.
    const std::string& idAt(Seq seq) const;
    /// The newest committed configuration.
    const raft::Configuration& configuration() const { return configuration_; }
    /// Seqs of the messages of the entry at `index`, in order.
    const std::vector<Seq>& seqsAt(LogIndex index) const { return seqs_[index.value - 1]; }
    const SessionModel& sessions() const { return sessions_; }
    const JobModel& queues() const { return queues_; }
    /// The open jobs that kept a message with this id from being stored, because they had its unique name.
    std::set<Seq> yieldedTo(const std::string& msgId) const;

private:
    void add(const NodeView& node, const raft::EntryPtr& entry);
    /// `yielded`: the ids of this entry that were not stored, because an open job has their unique name.
    Seq place(messaging::Message message, std::size_t position, const messaging::Batch& batch, LogIndex index,
              std::map<std::string, Seq>& yielded);
    /// Finds the predecessors of a new job by their ids.
    void link(Seq seq, LogIndex index, const std::map<std::string, Seq>& yielded);
    void forget(const messaging::Batch& batch);

    std::vector<CommittedEntry> entries_;
    std::vector<std::vector<Seq>> seqs_;
    std::unordered_map<std::string, std::vector<Placed>> places_;
    std::vector<std::string> ids_; ///< by seq
    Seq lastSeq_;
    raft::Configuration configuration_;
    SessionModel sessions_;
    JobModel queues_;
    std::map<std::string, std::set<Seq>> yields_;
    std::map<int, LogIndex> checked_; ///< per slot, of the current run
};

} // namespace dsmsg::sim

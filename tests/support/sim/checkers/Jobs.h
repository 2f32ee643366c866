// SPDX-License-Identifier: GPL-3.0-or-later
//
// The promises to workers, against the committed log. A message of a queue is settled once, or dead, or
// waiting. During a lease, no other worker gets or settles the message. Messages with one key are handed out
// one after the other. A worker's follow-up messages are stored at most once for each message. A queue exists
// from its first take on. Every node has the same queue state.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/messaging/QueueState.h"
#include "tests/support/sim/checkers/Removals.h"

namespace dsmsg::sim {

class Jobs final : public Checker
{
public:
    Jobs(const CommittedLog& committed, const Removals& removals)
        : committed_(committed)
        , removals_(removals)
    {
    }
    std::string name() const override { return "Jobs"; }
    void onStart(const ClusterView&, const NodeView& node) override { compare(node); }
    void onInstall(const ClusterView&, const NodeView& node) override { compare(node); }
    void onWrite(const ClusterView&, const NodeView& node, const raft::Write& write) override;
    void onStep(const ClusterView&, const NodeView& node) override;
    void onApply(const ClusterView&, const NodeView& node, std::span<const raft::EntryPtr>,
                 const std::vector<messaging::AppliedEntry>&, const messaging::AppliedState&) override
    {
        compare(node);
    }
    void onTakeAnswered(const ClusterView&, const std::string& queue) override;
    void onLeaseTold(const ClusterView& cluster, const LeaseTold& lease) override;
    void onJobDone(const ClusterView&, const std::string& queue, Seq seq, std::uint64_t lease) override
    {
        done_.insert({queue, seq, lease});
    }
    void onJobMessage(const ClusterView&, const std::string& msgId, bool sent) override;

    /// Counts the messages of all queues that are not done, not dead, and due in under a thousand years.
    std::size_t waiting() const;
    /// Changes that only passed over delayed messages or busy keys, on the way to a later message.
    std::uint64_t slices() const { return slices_; }
    /// Notes for which a queue had no room. The end of a lease is not recognised by such a note.
    std::uint64_t cutNotes() const { return cutNotes_; }

private:
    using LeaseName = std::tuple<std::string, Seq, std::uint64_t>;
    struct Truth
    {
        bool settled = false;
        bool leased = false;
        bool dead = false;
        std::uint64_t lease = 0;
    };
    void applyCommand(const ClusterView& cluster, const raft::Entry& entry);
    /// Leases that are over by that change, which a leader wrote at `written`.
    void noteEnds(const ClusterView& cluster, const messaging::JobChange& change, SimTime written);
    void follow(const messaging::JobChange& change, const raft::Entry& entry);
    void count(const messaging::JobChange& change);
    void lease(const messaging::Job& job, const std::string& queue);
    void compareBook(const std::string& queue, LogIndex index);
    void noteEffects(const raft::Entry& entry);
    void compare(const NodeView& node);
    void checkEnd(const ClusterView& cluster, const LeaseName& lease);

    const CommittedLog& committed_;
    const Removals& removals_;
    messaging::QueueState book_;
    std::map<std::string, std::string> parts_;
    std::map<LogIndex, std::map<std::string, std::string>> history_; ///< of `parts_`, where they changed
    std::map<std::string, std::map<Seq, Truth>> queues_;
    std::set<std::pair<std::string, std::string>> effects_; ///< queue and seq, as texts
    std::set<std::string> sent_;
    std::set<std::string> refused_;
    std::set<LeaseName> done_;                             ///< as reported by their holders
    std::map<LeaseName, SimTime> promised_;                ///< until when
    std::map<LeaseName, SimTime> ended_;                   ///< when a leader wrote that it is over
    std::map<std::pair<LogIndex, Term>, SimTime> written_; ///< when each entry was first written
    std::uint64_t slices_ = 0;
    std::uint64_t cutNotes_ = 0;
    LogIndex seen_;
    Seq lastSeq_; ///< of the messages before
};

} // namespace dsmsg::sim

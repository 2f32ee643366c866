// SPDX-License-Identifier: GPL-3.0-or-later
//
// The promises to workers, against the committed log. A message of a queue is settled once, or dead, or
// waiting. Only a ready job is handed out: not a leased, dead or cancelled one, none before its time, and
// none behind another of its key. A lease lasts as long as its worker was told, and meanwhile no other worker
// settles the job. A worker's follow-up messages are stored at most once for each job. A queue exists from
// its first take on. A queue that is forgotten begins again with all its kept messages.
#pragma once

#include <tuple>

#include "app/sim/checkers/JobChecker.h"

namespace dsmsg::sim {

class Jobs final : public JobChecker
{
public:
    using JobChecker::JobChecker;
    std::string name() const override { return "Jobs"; }
    bool hasSchedules() const;
    void onWrite(const ClusterView&, const NodeView& node, const raft::Write& write) override;
    void onTakeAnswered(const ClusterView&, const std::string& queue) override;
    void onLeaseTold(const ClusterView& cluster, const LeaseTold& lease) override;
    void onJobDone(const ClusterView&, const std::string& queue, Seq seq, std::uint64_t lease,
                   const std::string&) override
    {
        done_.insert({queue, seq, lease});
    }
    void onJobMessage(const ClusterView&, const std::string& msgId, bool sent) override;

    /// Names a schedule, or a job that is dead, leased, held, ready soon or blocked for ever; empty: no queue
    /// has one.
    std::string unfinished(UnixTime now) const;

private:
    using LeaseName = std::tuple<std::string, Seq, std::uint64_t>;
    void onCommand(const raft::Entry& entry, const messaging::Batch& batch) override;
    void onForget(const std::string& queue) override;
    void onChange(const ClusterView& cluster, const Step& step) override;
    void checkSettled(const Step& step);
    void checkOffer(const std::string& queue, LogIndex index);
    void checkRemoval(const std::string& queue, LogIndex index);
    void checkLeases(const Step& step);
    void checkEnd(const ClusterView& cluster, const LeaseName& lease);

    std::set<std::pair<std::string, std::string>> effects_; ///< jobs (queue, seq) with a stored follow-up
    std::set<std::string> sent_;
    std::set<std::string> refused_;
    std::set<LeaseName> given_;
    std::set<LeaseName> done_;                             ///< leases that workers reported as done
    std::map<LeaseName, SimTime> promised_;                ///< the end that the worker was told
    std::map<LeaseName, SimTime> ended_;                   ///< when a leader wrote that it is over
    std::map<std::pair<LogIndex, Term>, SimTime> written_; ///< when each entry was first written
    std::set<std::pair<std::string, Seq>> settled_;
    std::set<std::string> forgotten_; ///< queues that were ever forgotten
};

} // namespace dsmsg::sim

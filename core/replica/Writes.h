// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages on their way through this node: taken, gathered into entries, and answered when the requested ack
// level is reached. An asynchronous leader has the state foresee their seqs first (Admission.h).
#pragma once

#include <deque>
#include <set>

#include "core/replica/Leadership.h"
#include "core/replica/Proposals.h"
#include "core/replica/Screening.h"
#include "core/replica/queues/Offering.h"

namespace dsmsg::replica {

class Writes final : public Part
{
public:
    /// `outcomes` receives the outcomes of submissions.
    Writes(Engine& engine, Leadership& leadership, const Screening& screening, Timekeeper& time,
           const raft::Identity& identity, const Settings& settings,
           std::function<void(std::vector<Outcome>)> outcomes, Offering& offering);

    void submit(std::vector<Submission> submissions);
    const Proposals& proposals() const { return proposals_; }
    void countStored(const messaging::AppliedEntry& entry, Duration took)
    {
        proposals_.countStored(entry, took);
    }
    enum class Holder : std::uint8_t
    {
        Queues,
        Sessions
    };
    /// Another part has messages to propose. An asynchronous leader foresees no more seqs until goOnAfter().
    /// True: the caller may propose now, because no batch is being admitted.
    bool hold(Holder holder);
    /// The stamp of the next proposed message: no later than those of the messages that already wait.
    UnixTime nextStamp() const { return proposals_.nextStamp().value_or(leadership_.stamp()); }
    /// Ends a hold() once that entry is applied; 0: now.
    void goOnAfter(Holder holder, LogIndex index);
    /// Call it when ids that the state treats as forgotten stay known. The seqs that it has foreseen since
    /// then are wrong.
    void forgetsNothing();

    void leadershipLost() override;
    void applied(const StateReport& report) override { proposals_.applied(report.entries); }
    void endTurn() override;
    void settle() override;
    bool waits() const override { return !proposals_.empty(); }
    void expire(Instant now) override;
    void stop(const std::string& why) override;

private:
    AckLevel levelOf(AckLevel asked) const;
    bool mayPropose() const;
    void offer(Proposals::Batch batch);
    void admitted(std::uint64_t epoch, std::vector<Foreseen> foreseen);
    void propose(const Proposals::Batch& batch);
    /// Discards all foreseen seqs.
    void dropAdmissions();
    void refuseAdmitting(const Unavailable& why);
    void dropForgetting();
    Proposals::Facts facts() const;
    void deliver();

    Engine& engine_;
    Leadership& leadership_;
    const Screening& screening_;
    Timekeeper& time_;
    const Constant<std::string> url_; ///< of this node
    const Settings& settings_;
    const std::function<void(std::vector<Outcome>)> outcomes_;
    Offering& offering_;
    Proposals proposals_;
    std::deque<Proposals::Batch> admitting_;
    std::uint64_t epoch_ = 0;     ///< of admissions; a later one makes earlier answers void
    LogIndex admissionsResumeAt_; ///< after a drop, admissions resume when this is applied
    LogIndex lastProposed_;
    std::set<Holder> holders_;
};

} // namespace dsmsg::replica

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Carries out an administrator's membership changes and leadership transfers, and tracks whether this node
// has caught up after it was away.
#pragma once

#include <vector>

#include "core/replica/Leadership.h"
#include "core/replica/MemberGuard.h"
#include "core/replica/RecoveryWatch.h"

namespace dsmsg::replica {

class Members final : public Part
{
public:
    Members(Engine& engine, Leadership& leadership, const Clock& clock, const Settings& settings)
        : engine_(engine)
        , leadership_(leadership)
        , clock_(clock)
        , settings_(settings)
    {
    }

    void handle(const ChangeMembers& order, AnswerTo<ChangeMembers> answer);
    void handle(const TransferLeadership& order, AnswerTo<TransferLeadership> answer);
    void heard(const raft::Message& message);
    /// When this node last caught up, after a start or a partition.
    std::optional<UnixTime> lastRecovery() const { return recovery_.lastRecovery(); }

    void stepped(const raft::Ready&) override;
    void settle() override;
    bool waits() const override { return !pending_.empty() || held_; }
    void expire(Instant) override { settle(); }
    void stop(const std::string&) override { settle(); }

private:
    using Answer = ChangeMembers::Answer;
    struct Pending
    {
        AnswerTo<ChangeMembers> answer;
        Instant deadline;
        LogIndex entry; ///< 0: a transfer, done when another leads
    };
    /// A change that begins when the voters that it relies on have been heard again.
    struct Held
    {
        AnswerTo<ChangeMembers> answer;
        std::vector<raft::MemberChange> changes;
        raft::Configuration before;
        raft::Configuration target;
        Instant since;
    };
    static Answer refused(const Leadership::Elsewhere& elsewhere);
    MemberGuard guard() const;
    /// Why the change cannot begin; none: it has begun.
    std::optional<Error> begin(raft::Input order);
    void change(std::vector<raft::MemberChange> changes, AnswerTo<ChangeMembers> answer);
    void reviewHeld();
    std::optional<Answer> outcome(const Pending& order) const;

    Engine& engine_;
    Leadership& leadership_;
    const Clock& clock_;
    const Settings& settings_;
    RecoveryWatch recovery_;
    std::optional<Held> held_;
    std::vector<Pending> pending_;
};

} // namespace dsmsg::replica

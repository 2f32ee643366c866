// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an acknowledgement by the leader alone means (replication mode async, ack=leader): the message is on
// the leader's disk at that moment, and has the seq that was told if the log keeps the entry. The entry may
// be lost with the leader, and nothing else was promised.
#pragma once

#include <map>

#include "app/sim/checkers/Checker.h"
#include "app/sim/checkers/CommittedLog.h"

namespace dsmsg::sim {

class Foresight final : public Checker
{
public:
    explicit Foresight(const CommittedLog& committed)
        : committed_(committed)
    {
    }
    std::string name() const override { return "Foresight"; }
    void onForesee(const ClusterView& cluster, const NodeView& node, const Acknowledgement& told) override;
    void onStep(const ClusterView& cluster, const NodeView& node) override;

    std::uint64_t kept() const { return kept_; } ///< messages that got the announced seq
    std::uint64_t lost() const { return lost_; } ///< messages whose entry was replaced

private:
    const CommittedLog& committed_;
    std::multimap<LogIndex, Acknowledgement> open_;
    std::uint64_t kept_ = 0;
    std::uint64_t lost_ = 0;
};

} // namespace dsmsg::sim

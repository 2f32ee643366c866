// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tokens of the cluster after each change in the committed log; the checkers of access compare with them.
// A change is in force once a leader has applied it. That is the moment at which the administrator is
// answered; a message that arrives between the commit and that moment is concurrent with the change.
#pragma once

#include <span>
#include <vector>

#include "app/sim/checkers/CommittedLog.h"
#include "core/messaging/Access.h"

namespace dsmsg::sim {

class TokenHistory final : public Checker
{
public:
    struct Version
    {
        LogIndex since;
        messaging::Access access;
    };

    explicit TokenHistory(const CommittedLog& committed)
        : committed_(committed)
    {
    }
    std::string name() const override { return "TokenHistory"; }
    void onStep(const ClusterView&, const NodeView&) override;
    void onTokens(const ClusterView&, const NodeView& node, const TokenView& view) override;

    /// Oldest first; the first has no token.
    std::span<const Version> versions() const { return versions_; }
    /// The position of the newest version that is in force.
    std::size_t inForce() const { return inForce_; }
    bool hasTokens() const { return !versions_[inForce_].access.open(); }

private:
    const CommittedLog& committed_;
    std::vector<Version> versions_{Version{}};
    std::size_t inForce_ = 0;
    LogIndex seen_;
};

} // namespace dsmsg::sim

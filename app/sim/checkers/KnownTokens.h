// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node whose data began after the cluster got its tokens, because it was wiped or is joining, never tells
// its front that the cluster is open.
#pragma once

#include <map>

#include "app/sim/checkers/TokenHistory.h"

namespace dsmsg::sim {

class KnownTokens final : public Checker
{
public:
    explicit KnownTokens(const TokenHistory& tokens)
        : tokens_(tokens)
    {
    }
    std::string name() const override { return "KnownTokens"; }
    void onStart(const ClusterView&, const NodeView& node) override;
    void onTokens(const ClusterView&, const NodeView& node, const TokenView& view) override;

private:
    const TokenHistory& tokens_;
    std::map<ServerId, bool> beganLater_; ///< the cluster had tokens at the first start of the incarnation
};

} // namespace dsmsg::sim

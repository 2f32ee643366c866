// SPDX-License-Identifier: GPL-3.0-or-later
//
// An administrator who changes his mind about what is kept: rules for the cluster and for single recipients,
// each replaced or cleared after a while.
#pragma once

#include <functional>

#include "app/sim/world/Lab.h"
#include "app/sim/world/SimProcess.h"
#include "core/base/Random.h"

namespace dsmsg::sim {

class RetentionClient
{
public:
    /// Brings a rule to a node and the answer back, or not.
    using Call = std::function<void(int slot, const messaging::RetentionRule&, OrderAnswer)>;

    RetentionClient(Lab& lab, int nodes, Call call);

    void start();
    /// Repeatedly sets a rule that keeps almost nothing.
    void makeRoom();
    void finish() { finished_ = true; }

private:
    void next();
    void send(const messaging::RetentionRule& rule, int slot);
    messaging::RetentionRule draw();

    Lab& lab_;
    const int nodes_;
    Call call_;
    Random random_;
    const Duration pace_;
    const bool forgets_; ///< whether ids are forgotten in this seed
    bool finished_ = false;
};

} // namespace dsmsg::sim

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>

#include "core/api/concerns/Bounds.h"
#include "core/api/concerns/Concern.h"
#include "core/api/hooks/HookCounts.h"
#include "core/api/metrics/FrontFigures.h"
#include "core/api/metrics/ProcessFigures.h"
#include "core/front/InboxLags.h"
#include "core/messaging/Store.h"
#include "core/mqtt/Broker.h"
#include "core/net/Expiry.h"
#include "core/node/NodeStatus.h"
#include "core/node/WorkCounts.h"

namespace dsmsg::api {

/// Of the applied state; none where it could not be read.
struct StateFigures
{
    std::optional<messaging::AppliedState> state;
    std::optional<front::InboxLagSummary> inboxes;
    std::optional<queues::QueueReport> queues; ///< set only on the leader
    std::optional<node::WorkCounts> work{};
    std::vector<net::Expiry> expiries{};
    std::vector<std::pair<std::string, HookCount>> hooks{}; ///< by name
    mqtt::BrokerCounts broker{};
    std::vector<Bound> bounds{};
    Concerns concerns{};
};

/// Appends the body of GET /metrics.
void writeMetrics(std::string& out, const node::NodeStatus& node, const FrontFigures& front,
                  const ProcessFigures& process, const StateFigures& state);

} // namespace dsmsg::api

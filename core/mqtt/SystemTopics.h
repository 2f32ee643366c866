// SPDX-License-Identifier: GPL-3.0-or-later
//
// The topics under $SYS that dashboards and health checks read from a broker.
#pragma once

#include <functional>

#include "core/messaging/ReservedNames.h"
#include "core/mqtt/Broker.h"

namespace dsmsg::mqtt {

using messaging::bridgeStates;
using messaging::systemPrefix;

struct SystemFigures
{
    BrokerCounts node{};
    messaging::SessionCounts cluster{};
    Duration uptime{};
};

void forEachSystemTopic(const SystemFigures& figures,
                        const std::function<void(const std::string& topic, const std::string& value)>& visit);
/// Whether a subscription asks for a broker's own topics that this one does not have.
bool isUnserved(std::string_view subscription);

} // namespace dsmsg::mqtt

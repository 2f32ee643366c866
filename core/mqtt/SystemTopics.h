// SPDX-License-Identifier: GPL-3.0-or-later
//
// The topics under $SYS that dashboards and health checks read from a broker.
#pragma once

#include <functional>

#include "core/mqtt/Broker.h"

namespace dsmsg::mqtt {

inline constexpr std::string_view systemPrefix = "$SYS/";
/// The topics at which bridges publish their state. Although under $SYS, they are ordinary topics.
inline constexpr std::string_view bridgeStates = "$SYS/broker/connection/+/state";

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

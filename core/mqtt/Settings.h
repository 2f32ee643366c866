// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an operator sets for the MQTT front of one node.
#pragma once

#include <cstdint>

namespace dsmsg::mqtt {

struct Settings
{
    std::uint16_t keepAliveMax = 0; ///< seconds, for clients of version 5; 0: no limit
};

} // namespace dsmsg::mqtt

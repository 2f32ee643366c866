// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an operator sets for the MQTT front of one node.
#pragma once

#include <cstdint>

namespace dsmsg::mqtt {

struct Settings
{
    std::uint16_t keepAliveMax = 0; ///< seconds, for clients of version 5; 0: no limit
    bool copiesPerId = false;       ///< a message that matches several subscription ids is sent once for each
};

} // namespace dsmsg::mqtt

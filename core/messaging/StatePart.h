// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace dsmsg::messaging {

/// A record that the state machine keeps in its store. It is opaque to the store.
struct StatePart
{
    std::string key;
    std::string value; ///< empty: the part is deleted
    bool operator==(const StatePart&) const = default;
};

} // namespace dsmsg::messaging

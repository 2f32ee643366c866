// SPDX-License-Identifier: GPL-3.0-or-later
//
// Logs the warnings about certificates and tokens: when one appears, and then once a day.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/net/Expiry.h"

namespace dsmsg::server {

class ExpiryLog
{
public:
    /// `expiries` are all that the node has now.
    void note(const std::vector<net::Expiry>& expiries, Instant now);

private:
    std::map<std::string, Instant> logged_; ///< the current warnings, and when each was logged last
};

} // namespace dsmsg::server

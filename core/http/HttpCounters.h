// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace dsmsg::http {

/// Counted since start; for /metrics and tests.
struct HttpCounters
{
    std::uint64_t connections = 0;    ///< adopted
    std::uint64_t requests = 0;       ///< complete and parsed
    std::uint64_t refused = 0;        ///< malformed, too large or too slow
    std::uint64_t answersDropped = 0; ///< the client had left
    std::uint64_t unauthorized = 0;   ///< showed a token or a ticket that is not valid
};

} // namespace dsmsg::http

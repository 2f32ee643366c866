// SPDX-License-Identifier: GPL-3.0-or-later
//
// How large the pieces of a snapshot are. One is in flight at a time, so on a link with a long round trip
// they grow until sending them takes longer than waiting for the answer. On a very slow link they shrink.
#pragma once

#include <cstddef>
#include <map>

#include "core/base/Clock.h"
#include "core/base/Ids.h"

namespace dsmsg::node {

class PieceSizes
{
public:
    /// The bytes for the piece that `follower` asks for at `now`.
    std::size_t next(ServerId follower, Instant now);

private:
    struct Transfer
    {
        Instant askedAt;
        std::size_t bytes = 0;
        Duration quickest = Duration::max(); ///< from one request to the next
    };

    std::map<ServerId, Transfer> transfers_;
};

} // namespace dsmsg::node

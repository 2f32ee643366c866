// SPDX-License-Identifier: GPL-3.0-or-later
//
// What TokenWatch finds out. The front needs it without the rest of the replica.
#pragma once

#include <cstdint>

namespace dsmsg::replica {

enum class TokenKnowledge : std::uint8_t
{
    Awaited, ///< the node has just started, and expects a leader's answer
    Current,
    Behind, ///< the cluster has other tokens than this state, or may have
    Blank,  ///< the node has nothing of any cluster, and knows no leader
};

} // namespace dsmsg::replica

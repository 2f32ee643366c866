// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an owner has, for an administrator.
#pragma once

#include "core/queues/state/OwnerLedger.h"

namespace dsmsg::messaging {

struct OwnerReport
{
    Owner owner;                      ///< its `names` are those whose messages a purge removes
    std::vector<Thing> things;        ///< the first ones of each kind
    std::vector<Grant> sharedNames{}; ///< would be its own, if nobody else had a right to them
};

/// Reports on the owner that has this token. `limit`: of the things of each kind.
OwnerReport reportOnToken(const queues::OwnerLedger& owners, const Access& access, const Token& token,
                          std::size_t limit);
/// Reports on an owner that has left. Without `access`, the report has no names.
OwnerReport reportOnLeaver(const queues::OwnerLedger& owners, const Access* access, const Owner& leaver,
                           std::size_t limit);

} // namespace dsmsg::messaging

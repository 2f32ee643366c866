// SPDX-License-Identifier: GPL-3.0-or-later
//
// The times of a message at and beyond the edges of their ranges, as far as a peer message can carry them. A
// front refuses some of them, but a leader must not rely on that: the front may run an earlier version.
#pragma once

#include "core/base/Random.h"
#include "core/replica/Submission.h"

namespace dsmsg::sim {

/// Sets one or more of `delay`, `at`, `ttl` and `ts`. Clears the key, whose later messages would wait for
/// ever.
void drawEdgeTimes(replica::Draft& draft, Random& random);

} // namespace dsmsg::sim

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Removes queues so that none of their jobs runs again. A purge goes first, and the PurgeTable keeps its
// position for the queue's name.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

/// Purges the jobs up to `through`, and forgets the queue. The queue must exist, and be undisturbed.
void removeQueue(OpenBatch& batch, Decision& decision, Seq through);
/// Has the queue begin with the first stored message when it is created next.
void dropPosition(OpenBatch& batch, Decision& decision);

} // namespace dsmsg::queues

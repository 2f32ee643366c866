// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the whole applied state: the store, and the in-memory tail after it (state/Tail.h).
#pragma once

#include "core/state/Tail.h"

namespace dsmsg::storage {

/// `stored` reads the store. `tail` outlives the result.
std::unique_ptr<messaging::MessageReader> withTail(std::unique_ptr<messaging::MessageReader> stored,
                                                   const messaging::SharedTail& tail);

} // namespace dsmsg::storage

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares what a log store gives back after a start with what it was given.
#pragma once

#include <span>
#include <string>

#include "app/sim/world/View.h"

namespace dsmsg::sim {

bool sameEntry(const raft::EntryPtr& a, const raft::EntryPtr& b);

/// Describes the difference; empty: there is none. `entries` are all that the store reads back.
std::string differenceOf(const DiskImage& given, const raft::Restored& restored,
                         std::span<const raft::EntryPtr> entries);

} // namespace dsmsg::sim

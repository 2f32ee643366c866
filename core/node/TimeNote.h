// SPDX-License-Identifier: GPL-3.0-or-later
//
// The proven time of the node's last run, in the file `time` of its data directory. If the file is lost or
// damaged, the node uses the time of its newest message instead.
#pragma once

#include <optional>

#include "core/base/Result.h"
#include "core/replica/Replica.h"
#include "core/storage/directory/DataDirectory.h"

namespace dsmsg::node {

Result<void> writeTimeNote(const storage::DataDirectory& directory, const timesync::ProvenTime::Note& note);
std::optional<replica::TimeNote> readTimeNote(const storage::DataDirectory& directory);

} // namespace dsmsg::node

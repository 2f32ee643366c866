// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the cluster knows of its regular backups. It is replicated, because any node may serve the next
// backup, and any node may lead when that is overdue.
#pragma once

#include <string_view>

#include "core/base/Clock.h"
#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

/// The key of the StatePart with the note. Without that part, the cluster expects no backup.
inline constexpr std::string_view backupPartKey = "#backup";

struct BackupNote
{
    Duration warnAfter{}; ///< since `at`; 0: no backup is expected
    UnixTime at{};        ///< when the leader was told of the last backup

    bool isSet() const { return warnAfter != Duration::zero(); }
    bool operator==(const BackupNote&) const = default;
    static const Table table;
};

} // namespace dsmsg::messaging

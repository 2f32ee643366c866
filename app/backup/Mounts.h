// SPDX-License-Identifier: GPL-3.0-or-later
//
// While a disk is not mounted, its mount point is a directory of the disk above it. A backup that is written
// there fills the wrong disk, and is hidden by the next mount.
#pragma once

#include <QString>

#include "core/base/Result.h"

namespace dsmsg::backup {

/// Io: /etc/fstab has a disk for `directory`, and that disk is not mounted.
Result<void> checkMounted(const QString& directory);

} // namespace dsmsg::backup

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads a whole file or pipe. Unlike QFile it never mistakes an error, or a pipe without data yet, for the
// end: half of a table would be sent as the whole.
#pragma once

#include <QByteArray>

#include "core/base/Result.h"

namespace dsmsg::drafts {

/// Stops reading once it has more than `bytesMax`. The caller detects that by the size of the result.
Result<QByteArray> readToEnd(int descriptor, qsizetype bytesMax);

} // namespace dsmsg::drafts

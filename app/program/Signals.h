// SPDX-License-Identifier: GPL-3.0-or-later
//
// The signal handling of a node or a bridge (docs/OPERATIONS.md). Some signals stop it gracefully; the others
// that would end a process are ignored. Crash signals, SIGKILL and Ctrl+Z keep their default.
#pragma once

namespace dsmsg::app {

/// A descriptor that becomes readable when the program is told to stop, with a byte for each time; -1 when
/// signals cannot be caught.
int catchSignals();

} // namespace dsmsg::app

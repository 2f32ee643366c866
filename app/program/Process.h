// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a program of dsmsg begins and ends.
#pragma once

#include <cstdint>

#include <sys/types.h>

namespace dsmsg::app {

/// The first call of main(), before Qt's application. New files are readable by their owner only, and SIGPIPE
/// is ignored. Closed standard streams are reopened, so that no file or socket gets their number and receives
/// printed text. Texts are UTF-8 even where no locale is set, as in a container.
void beginProcess();
/// The umask before beginProcess(), for commands that this program runs for the user.
mode_t usersUmask();

/// Raises the limit on open files as far as the system allows, and returns it. Each connection is an open
/// file, and a login shell allows only 1024.
std::uint64_t raiseOpenFileLimit();

/// The last call of main(), after all files are closed and all output is written. Skips the finalisers of
/// libraries: look-up threads of Qt and the C library may still be ending, and would free memory twice.
[[noreturn]] void endProcess(int exitCode);

} // namespace dsmsg::app

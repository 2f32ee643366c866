// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of `dsmsg inbox` that manage cursors. Each runs until the cluster answers, and returns the exit
// code.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

int listCursors(client::Client& client, const CommandLine& line, quint32 limit);
/// Carries out --rewind or --delete.
int setCursor(client::Client& client, const CommandLine& line);

} // namespace dsmsg::cli

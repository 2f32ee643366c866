// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg hook list` and `show`. Each node counts only its own requests, so the list adds up the answers of
// all nodes.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

/// Runs the event loop until all nodes have answered, and returns the exit code.
int listHooks(client::Client& client, const CommandLine& line);

} // namespace dsmsg::cli

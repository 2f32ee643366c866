// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the names of a queue's jobs with their counts and times, and the workers of queues.
#pragma once

#include "app/cli/arguments/CommandLine.h"

#include "core/client/Client.h"

namespace dsmsg::cli {

/// These two return the exit code.
int listNames(const CommandLine& line, client::Client& client);
int listWorkers(const CommandLine& line, client::Client& client);
/// The first groups, names and workers of the queue in `line`. What the nodes cannot tell is left out.
QStringList figuresOf(const CommandLine& line);

} // namespace dsmsg::cli

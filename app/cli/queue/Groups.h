// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows and sets the exceptions of single groups from the limits that a queue has for its groups.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg::cli {

/// Describes a wrong use of --group or --reset; empty: there is none.
QString wrongGroupOptions(const CommandLine& line);
/// Gives --group the limits and the pause of `settings`. These two run the event loop, and return the exit
/// code.
int changeGroup(const CommandLine& line, const client::QueueAdmin& queue,
                const client::QueueSettings& settings);
/// Prints the exception of --group, or else all.
int listGroups(const CommandLine& line, const client::QueueAdmin& queue);
/// The first exceptions of the queue in `line`; empty if the nodes cannot tell.
QStringList firstGroupsOf(const CommandLine& line);

} // namespace dsmsg::cli

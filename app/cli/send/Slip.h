// SPDX-License-Identifier: GPL-3.0-or-later
//
// Mistakes in the command line of a message that would lose something that the user has written, or send it
// to the wrong readers.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

/// Complains that `dsmsg send` lacks --to, with the line to type. `dsmsg send NAME TEXT` is the form of other
/// systems.
void refuseWithoutRecipient(const CommandLine& line);
/// Describes an option whose value would be ignored, because it is empty or given twice; empty: there is
/// none.
QString ignoredOption(const CommandLine& line);

} // namespace dsmsg::cli

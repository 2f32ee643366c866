// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns `dsmsg NOUN VERB ...` into the words that the command reads (Forms.h).
//
// A queue, an inbox or an MQTT user may be named like a verb. So a command line that is complete without a
// verb keeps its meaning: `dsmsg queue purge --pause` pauses the queue "purge". The one exception changes no
// data: a plain `list` is the verb, unless the cluster knows that name.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

/// Rewrites the parsed `line`, whose command was typed as `noun`. If its words are wrong, prints the error
/// and returns the exit code.
std::optional<int> rephrase(CommandLine& line, const QString& noun);

} // namespace dsmsg::cli

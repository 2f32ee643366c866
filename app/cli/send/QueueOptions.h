// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options that say in which order and when a queue hands out a message.
#pragma once

#include "app/cli/CommandLine.h"

namespace dsmsg::cli {

CommandLine::Option keyOption();
CommandLine::Option priorityOption();
CommandLine::Option groupOption();
/// Reads these three. Complains and returns false when one is wrong.
bool readOrderOptions(const CommandLine& line, client::Draft& draft);
/// Reads --delay and --at, in seconds. Complains and returns false when one is wrong, or both are given.
bool readDueOptions(const CommandLine& line, std::optional<double>& delay, std::optional<double>& at);

} // namespace dsmsg::cli

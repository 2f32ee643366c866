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
/// `others`, and the options that fill client::JobOptions.
QList<CommandLine::Option> withJobOptions(QList<CommandLine::Option> others);
/// These three complain and return false when an option is wrong.
bool readJobOptions(const CommandLine& line, client::JobOptions& job);
bool readLimit(const CommandLine& line, const char* option, std::optional<quint64>& limit);
bool readBackoff(const CommandLine& line, std::optional<QList<double>>& pauses);
/// Reads --delay and --at, in seconds. Complains and returns false when one is wrong, or both are given.
bool readDueOptions(const CommandLine& line, std::optional<double>& delay, std::optional<double>& at);

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of `dsmsg queue` that set how a queue hands out its messages.
#pragma once

#include "app/cli/CommandLine.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::cli {

QList<CommandLine::Option> settingOptions();
bool hasSettingOptions(const CommandLine& line);
/// Complains and returns false when one is wrong.
bool readSettingOptions(const CommandLine& line, client::QueueSettings& settings);

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gets consent before sessions end that messages are waiting for.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/mqtt/Remote.h"

namespace dsmsg::cli::mqttParts {

/// Both return false if the action must not go on. `remote` has failed then.
bool mayDeleteSession(const CommandLine& line, const QString& id, Remote& remote);
bool mayDeleteUsers(const CommandLine& line, const QStringList& users, Remote& remote);

} // namespace dsmsg::cli::mqttParts

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The actions of `dsmsg mqtt`. Each has its operands in `words`, and leaves its exit code in `remote`.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/mqtt/Remote.h"

namespace dsmsg::cli::mqttParts {

using Action = void(const CommandLine& line, const QStringList& words, Remote& remote);

// Lists.cpp
Action listUsers, listClients, listClosed, listSessions, listRetained;
// Changes.cpp
Action setUser, removeUsers, closeClient, deleteSession, clearRetained;
/// Adds the rights, login, reach and limits that are given. False: one is wrong, and it has complained.
bool addUserOptions(const CommandLine& line, QJsonObject& user);
/// Says what a given right that begins with a wildcard does not cover, unless the reach is given, too.
void remarkOnReach(const CommandLine& line);
// Provision.cpp
Action provisionUsers;
// Import.cpp
Action importMosquitto;

} // namespace dsmsg::cli::mqttParts

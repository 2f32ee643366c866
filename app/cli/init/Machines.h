// SPDX-License-Identifier: GPL-3.0-or-later
//
// The machines of `dsmsg init`: how they are named, and the configuration of their nodes.
#pragma once

#include <vector>

#include <QStringList>

#include "core/base/Result.h"

namespace dsmsg::cli {

struct Machine
{
    QString id;
    QStringList names; ///< for its certificate; nodes reach it by the first
    int port = 0;
    bool isLocal = false; ///< only this machine reaches it

    /// The first name as URLs have it.
    QString host() const;
    QString address() const;
};
using Machines = std::vector<Machine>;

/// Appends the machine HOST[:PORT][,NAME...]. With an empty `id` it gets the next number.
Result<void> addMachine(Machines& machines, const QString& given, const QString& id = {});
/// A line for each machine: its id, and what addMachine() takes.
QString hostsFile(const Machines& machines);
Result<Machines> readHostsFile(const QString& text);

/// The line `key = ["SCHEME://HOST:PORT", ...]` of TOML, without its end.
QString urlsLine(const char* key, const char* scheme, const Machines& machines);
/// With join, empty nodes never replace a cluster that has data. A single node has nobody to join.
QString membersLine(const Machines& all);
/// The node.toml of `machine`, which is one of `all`.
QString nodeConfiguration(const Machine& machine, const Machines& all, const QString& firstTokens);
/// The variables with which dsmsg-backup@.service finds the node of its machine.
QString backupEnvironment(const Machine& machine);

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The subcommands of `dsmsg`, one file each. A command is a value: its name, its command line (from which the
// help pages and the shell completions are made) and what it does.
#pragma once

#include <vector>

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/process/ExitCode.h"

namespace dsmsg::cli {

struct Command
{
    const char* name;
    const char* summary; ///< a line of `dsmsg --help`
    CommandLine (*commandLine)();
    /// `line` is parsed. Runs its own event loop until it is done; the exit code.
    int (*run)(const CommandLine& line);
};

/// A part of the help page.
struct CommandGroup
{
    const char* title;
    std::vector<const Command*> commands;
};

std::vector<CommandGroup> commandGroups();
/// All of them, in the order of the help page.
std::vector<const Command*> commands();
/// Finds a command by its name, in the singular or the plural. Null when there is none.
const Command* findCommand(const QString& name);

extern const Command sendCommand;
extern const Command pubCommand;
extern const Command messagesCommand;
extern const Command tailCommand;
extern const Command inboxCommand;
extern const Command requestCommand;
extern const Command workCommand;
extern const Command queueCommand;
extern const Command jobCommand;
extern const Command flowCommand;
extern const Command scheduleCommand;
extern const Command bridgesCommand;
extern const Command mqttCommand;
extern const Command hookCommand;
extern const Command endpointCommand;
extern const Command statusCommand;
extern const Command watchCommand;
extern const Command collectCommand;
extern const Command doctorCommand;
extern const Command soakCommand;
extern const Command benchCommand;
extern const Command clusterCommand;
extern const Command roomCommand;
extern const Command retentionCommand;
extern const Command applyCommand;
extern const Command exportCommand;
extern const Command timeCommand;
extern const Command orderingCommand;
extern const Command backupCommand;
extern const Command verifyCommand;
extern const Command restoreCommand;
extern const Command salvageCommand;
extern const Command recoverCommand;
extern const Command initCommand;
extern const Command certsCommand;
extern const Command tokenCommand;
extern const Command whoamiCommand;
extern const Command completionCommand;

} // namespace dsmsg::cli

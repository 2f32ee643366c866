// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/Commands.h"

#include "app/cli/words/Forms.h"

namespace dsmsg::cli {

std::vector<CommandGroup> commandGroups()
{
    return {
        {"Messages",
         {&sendCommand, &pubCommand, &messagesCommand, &tailCommand, &inboxCommand, &requestCommand}},
        {"Work queues", {&workCommand, &queueCommand, &jobCommand, &flowCommand, &scheduleCommand}},
        {"Webhooks", {&hookCommand, &endpointCommand}},
        {"MQTT and other systems", {&mqttCommand, &bridgesCommand}},
        {"Running a cluster",
         {&initCommand, &statusCommand, &watchCommand, &doctorCommand, &clusterCommand, &roomCommand,
          &retentionCommand, &timeCommand, &orderingCommand}},
        {"Settings as a file", {&applyCommand, &exportCommand}},
        {"Access", {&tokenCommand, &whoamiCommand, &certsCommand}},
        {"Backup and repair",
         {&backupCommand, &verifyCommand, &restoreCommand, &recoverCommand, &salvageCommand}},
        {"Measuring", {&soakCommand, &benchCommand, &collectCommand}},
        {"Shell", {&completionCommand}},
    };
}

std::vector<const Command*> commands()
{
    std::vector<const Command*> all;
    for (const CommandGroup& group : commandGroups())
        all.insert(all.end(), group.commands.begin(), group.commands.end());
    return all;
}

const Command* findCommand(const QString& name)
{
    for (const Command* command : commands()) {
        if (isNumberOf(name, QLatin1String(command->name)))
            return command;
    }
    return nullptr;
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/QueueOptions.h"

#include "app/cli/Console.h"

namespace dsmsg::cli {

CommandLine::Option keyOption()
{
    return {QStringLiteral("key"), QStringLiteral("KEY"),
            QStringLiteral("workers get messages with the same KEY one after the other, in their order")};
}

CommandLine::Option priorityOption()
{
    return {QStringLiteral("priority"), QStringLiteral("N"),
            QStringLiteral("workers get messages of a higher priority first, -9 to 9 (0)")};
}

CommandLine::Option groupOption()
{
    return {QStringLiteral("group"), QStringLiteral("GROUP"),
            QStringLiteral("within one priority the groups take turns, such as tenants")};
}

bool readOrderOptions(const CommandLine& line, client::Draft& draft)
{
    draft.key = line.text("key");
    draft.group = line.text("group");
    if (!line.isSet("priority"))
        return true;
    bool isNumber = false;
    draft.priority = line.text("priority").toInt(&isNumber);
    if (isNumber && *draft.priority >= -client::priorityMax && *draft.priority <= client::priorityMax)
        return true;
    line.wrongUsage(QStringLiteral("--priority takes a whole number from -9 to 9, not '%1'")
                        .arg(printable(line.text("priority"))));
    return false;
}

bool readDueOptions(const CommandLine& line, std::optional<double>& delay, std::optional<double>& at)
{
    if (!line.duration("delay", delay) || !line.moment("at", at))
        return false;
    QString wrong;
    if (delay && at)
        wrong = QStringLiteral("give --delay or --at, not both");
    else if (at && *at < toSeconds(SystemClock().wall()))
        wrong = QStringLiteral("--at is in the past; --delay takes a duration from now on");
    if (!wrong.isEmpty())
        line.wrongUsage(wrong);
    return wrong.isEmpty();
}

} // namespace dsmsg::cli

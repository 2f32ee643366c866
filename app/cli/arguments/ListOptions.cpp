// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/ListOptions.h"

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

bool hasListOptions(const CommandLine& line)
{
    return line.isSet("search") || line.isSet("sort") || line.isSet("offset");
}

std::optional<quint64> listOffset(const CommandLine& line)
{
    return line.number("offset", 0, 0, UINT32_MAX);
}

void tellNextPage(const QString& options)
{
    complain(filled("there are more: %1 goes on", printable(options)));
}

} // namespace dsmsg::cli

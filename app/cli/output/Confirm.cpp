// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/Confirm.h"

#include <unistd.h>

#include <QTextStream>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

bool canAsk()
{
    return isTerminal(STDIN_FILENO) && isTerminal(STDERR_FILENO);
}

bool confirm(const QString& what, const QString& question)
{
    writeTo(STDERR_FILENO, filled("%1\n%2 [y/N] ", what, question).toUtf8());
    const QString reply = QTextStream(stdin).readLine().trimmed().toLower();
    const bool agreed = reply == "y"_L1 || reply == "yes"_L1;
    if (!agreed)
        complain(u"nothing was changed"_s);
    return agreed;
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// What `dsmsg restore` and `dsmsg salvage` share: both make the data directory of a new cluster's first node.
#pragma once

#include <string>

#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/output/Console.h"
#include "app/cli/process/StopSignal.h"
#include "core/net/Urls.h"

namespace dsmsg::cli {

/// The new node's URL. An error says which of --data-dir, --id and --url is missing or wrong.
inline Result<std::string> urlOfNewNode(const CommandLine& line)
{
    for (const char* needed : {"data-dir", "id", "url"}) {
        if (line.text(needed).isEmpty())
            return Error{Error::Kind::Invalid, std::string("needs --") + needed};
    }
    return net::normaliseUrl(line.text("url").toStdString());
}

/// Says why the directory was not made, unless the user has stopped it, and returns the exit code.
inline int directoryNotMade(const Error& why, const StopSignal& stop)
{
    if (stop.came())
        return ExitCode::Interrupted;
    complain(printable(QString::fromStdString(why.text)));
    const bool isOfDisk = why.kind == Error::Kind::Io || why.kind == Error::Kind::DiskFull;
    return isOfDisk ? ExitCode::Unreachable : ExitCode::Refused;
}

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the source of the messages of `dsmsg send` from its command line.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/send/Drafts.h"

namespace dsmsg::cli {

/// `common`: all fields but the payload. If there is nothing to send, prints the error, sets `whyNot` to the
/// exit code and returns null.
std::unique_ptr<Drafts> sourceOf(const CommandLine& line, const client::Draft& common, ExitCode& whyNot);

} // namespace dsmsg::cli

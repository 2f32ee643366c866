// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows one message, or removes it from all nodes. A person sees it before its removal, and must confirm.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

/// Both run until the cluster answers, and return the exit code.
int showMessage(client::Client& client, const CommandLine& line);
int removeMessage(client::Client& client, const CommandLine& line, quint64 seq);

} // namespace dsmsg::cli

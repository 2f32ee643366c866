// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options that search, sort and page the lists of queues and of inboxes.
#pragma once

#include "app/cli/CommandLine.h"

namespace dsmsg::cli {

/// --search, --sort and --offset. `orders`: the choices of --sort, the default first.
QList<CommandLine::Option> listOptions(const QStringList& orders);
bool hasListOptions(const CommandLine& line);
/// Complains and returns nothing when --offset is wrong.
std::optional<quint64> listOffset(const CommandLine& line);
/// Says on stderr how to get the next page, which begins at `offset`.
void tellNextPage(quint64 offset);

} // namespace dsmsg::cli

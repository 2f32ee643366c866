// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists the jobs of a queue by state. A node may answer with a short or empty page, so the list
// asks again until it has as many jobs as were wanted.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg::cli {

/// Takes --name, --ref, --reason, --after, --limit and --json from `line`; the limit is for each state. The
/// empty state stands for all. Runs the event loop, and returns the exit code.
int listJobs(const CommandLine& line, const client::QueueAdmin& queue, const QStringList& states);
/// Whether `line` has --name or --ref.
bool hasLabels(const CommandLine& line);
/// Describes an empty --name or --ref, which may come from an unset variable; empty: there is none.
QString emptyLabel(const CommandLine& line);

} // namespace dsmsg::cli

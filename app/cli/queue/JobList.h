// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists the jobs of a queue by state. A node may answer with a short or empty page, so the list
// asks again until it has as many jobs as were wanted.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg::cli {

/// Takes --reason, --after, --limit and --json from `line`; the limit is for each state. Runs the event loop,
/// and returns the exit code.
int listJobs(const CommandLine& line, const client::QueueAdmin& queue, const QList<client::JobState>& states);

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists jobs, by their state or by a job that they are linked to. A node may answer with a short or empty
// page, so the list asks again until it has as many jobs as were wanted.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/output/Confirm.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg::cli {

/// Takes --name, --ref, --reason, --after, --limit and --json from `line`; the limit is for each state. The
/// empty state stands for all. Runs the event loop, and returns the exit code.
int listJobs(const CommandLine& line, const client::QueueAdmin& queue, const QStringList& states);
/// The same for all --predecessors or --successors of one job.
int listRelated(const CommandLine& line, const client::QueueAdmin& queue, const client::JobId& id);
/// Whether `line` has --name or --ref.
bool hasLabels(const CommandLine& line);
/// Describes an empty --name or --ref, which may come from an unset variable; empty: there is none.
QString emptyLabel(const CommandLine& line);

/// What it means to discard the jobs of QUEUE in these states that --name, --ref and --reason select.
Result<Impact> impactOnSelected(const CommandLine& line, const QString& what, const QStringList& states);

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats jobs and schedules for people. Tables have the last line of a reason; a single job has all lines.
#pragma once

#include <QStringList>

#include "core/client/QueueTypes.h"

namespace dsmsg::cli {

/// The answer to GET /queue/{name}/dead.
QString lastLineOf(const QString& reason);
QStringList deadInWords(const QList<client::Message>& messages);
QString nameOfState(client::JobState state);
/// A table of jobs, of which there is at least one.
QStringList jobsInWords(const QList<client::JobStatus>& jobs, bool withStates);
QStringList jobInWords(const client::JobStatus& job);
/// Its seq, queue, id, state, result and reason, for a table.
QStringList relatedCells(const client::RelatedJob& job);
QStringList schedulesInWords(const QList<client::Schedule>& schedules);
QStringList scheduleInWords(const client::Schedule& schedule);

} // namespace dsmsg::cli

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats a node's reports on queues for people.
#pragma once

#include <QJsonObject>
#include <QStringList>

#include "app/cli/output/Confirm.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::cli {

/// A table of queues, of which there is at least one.
QStringList queuesInWords(const QList<client::QueueStatus>& queues);
/// Waiting messages and why they wait, totals, workers, and settings.
QStringList queueInWords(const client::QueueStatus& queue);
QStringList settingsInWords(const client::QueueSettings& settings);
/// Of an action that discards all open jobs in the `status` of a queue or an endpoint. `what` describes it.
Impact impactOnJobs(const QString& what, const QJsonObject& status);

} // namespace dsmsg::cli

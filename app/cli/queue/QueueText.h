// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats a node's reports on queues for people.
#pragma once

#include <QJsonObject>
#include <QStringList>

#include "core/client/Types.h"

namespace dsmsg::cli {

/// The answer to GET /queues.
QStringList queuesInWords(const QJsonObject& answer);
/// The answer to GET /queue/{name}: waiting messages and why they wait, workers, and settings.
QStringList queueInWords(const QJsonObject& answer);
/// The `settings` of a queue.
QString settingsInWords(const QJsonObject& settings);
/// The answer to GET /queue/{name}/dead.
QStringList deadInWords(const QList<client::Message>& messages);

} // namespace dsmsg::cli

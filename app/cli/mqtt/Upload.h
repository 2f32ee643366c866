// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes what an import has read to the cluster, in a way that can be repeated.
#pragma once

#include "app/cli/mqtt/Remote.h"

namespace dsmsg::cli::mqttParts {

/// Returns how many users were created or changed. The cluster's other users stay, and are named in
/// `remarks`.
qint64 uploadUsers(const QJsonArray& users, Remote& remote, QStringList& remarks);

/// Returns how many messages were stored. A message replaces only a different one of an earlier import. One
/// that the cluster refuses is named in `remarks`. All of them match `filter`.
qint64 uploadRetained(const QJsonArray& messages, const QString& filter, Remote& remote,
                      QStringList& remarks);

} // namespace dsmsg::cli::mqttParts

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the retained messages of another broker, and publishes nothing there. MQTT neither marks the last of
// them nor reports those that a broker drops. So the reader ends when round trips bring no more, and compares
// its count with the broker's own.
#pragma once

#include <QJsonArray>

#include "app/cli/mqtt/BrokerLink.h"

namespace dsmsg::cli::mqttParts {

/// Returns entries for POST /retained. If some may be missing, a warning is added to `remarks`.
QJsonArray readRetained(BrokerLink& link, const QString& filter, QStringList& remarks);

} // namespace dsmsg::cli::mqttParts

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Creates the topics of a bridge. A policy of the brokers may forbid settings or numbers of replicas, so the
// bridge tries simpler variants of a topic until one is accepted.
#pragma once

#include <QStringList>

#include "app/bridge/Settings.h"

namespace dsmsg::bridge {

/// Creates the topics that are missing. Returns the equivalent commands of Kafka's own tools.
Result<QStringList> createTopics(const BridgeSettings& settings);

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Translates the listeners and limits of a Mosquitto into the options of a node.
#pragma once

#include "app/cli/mqtt/Configuration.h"

namespace dsmsg::cli::mqttParts {

/// Lines for the node's configuration file. `listeners` is not empty.
QStringList nodeSettings(const Listeners& listeners, SourceFiles& files);

} // namespace dsmsg::cli::mqttParts

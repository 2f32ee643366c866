// SPDX-License-Identifier: GPL-3.0-or-later
//
// What bridges need at NATS: a stream, and the bucket for their positions.
#pragma once

#include <QStringList>

#include "app/bridge/Settings.h"
#include "core/base/Result.h"

namespace dsmsg::bridge {

/// Creates the stream and the bucket if they are missing. Returns the equivalent commands of the program
/// `nats`.
Result<QStringList> createStreams(const BridgeSettings& bridge);

} // namespace dsmsg::bridge

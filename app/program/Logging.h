// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

namespace dsmsg::app {

enum class LogFormat : std::uint8_t
{
    Text,
    Json
};

/// Sends every Qt log message to stderr as one line, with control characters escaped: time, level, category,
/// text; or as one JSON object a line, which also names the node, because a collector mixes the lines of
/// several. The keys are an interface (docs/OPERATIONS.md). `level` as --log-level takes it. No thread waits
/// for the reader of the log (LogWriter.h).
void installLogging(const std::string& level, LogFormat format, const std::string& node);

} // namespace dsmsg::app

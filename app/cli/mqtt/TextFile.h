// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads a text file that may have been edited on another operating system.
#pragma once

#include <QByteArray>
#include <QString>

#include "core/base/Result.h"

namespace dsmsg::cli::mqttParts {

/// The content without a byte-order mark, and with LF for CRLF. `path`: "-" is stdin.
Result<QByteArray> readTextFile(const QString& path);
/// The first line of such a file. If that is stdin and a terminal, asks for the password without echo.
Result<QByteArray> readPassword(const QString& path);

} // namespace dsmsg::cli::mqttParts

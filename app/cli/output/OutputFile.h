// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace dsmsg::cli {

/// Empty if it cannot be read.
QByteArray readFile(const QString& path);

/// Writes atomically: a former file of that name stays until the new one is complete. Pipes and devices, such
/// as /dev/stdout, are written directly. On failure, prints the error and returns false.
bool writeFile(const QString& path, const QByteArray& content);

} // namespace dsmsg::cli

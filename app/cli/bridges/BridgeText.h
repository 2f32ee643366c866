// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats a node's report on bridges for people.
#pragma once

#include <QJsonArray>
#include <QStringList>

namespace dsmsg::cli {

/// A table, and below it why a bridge does not work. Empty: there is no bridge.
QStringList bridgesInWords(const QJsonArray& bridges);

} // namespace dsmsg::cli

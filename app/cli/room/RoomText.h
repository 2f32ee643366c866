// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts an answer of /cluster/room into words, for `dsmsg room` and `dsmsg status`.
#pragma once

#include <QJsonObject>
#include <QString>

namespace dsmsg::cli {

/// Such as "512 B" or "1.5 GiB".
QString sizeInShort(double bytes);
/// One line: the size of the room, and how much is used.
QString roomInShort(const QJsonObject& report);
/// That line, the largest accounts, and the effect of a previewed room.
QString roomInWords(const QJsonObject& report);

} // namespace dsmsg::cli

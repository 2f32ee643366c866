// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sizes as people write them. K, M, G and T are powers of 1024.
#pragma once

#include <optional>

#include <QString>

namespace dsmsg::cli {

/// Parses 4096, 500M or 1.5G into bytes. None: the text is something else, or less than a byte.
std::optional<qint64> readSize(const QString& text);
/// Such as "512 B" or "1.5 GiB".
QString sizeInShort(double bytes);

} // namespace dsmsg::cli

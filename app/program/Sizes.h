// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sizes as people write them in options: 500M, 1.5G.
#pragma once

#include <cmath>
#include <optional>

#include <QString>

namespace dsmsg::app {

/// A positive number of bytes, with or without one of the units K, M, G and T; none: it is something else.
/// Each unit is a power of 1024, also if it is spelt like 8m, 8MB, 8Mi or 8 MiB.
inline std::optional<double> bytesIn(const QString& given)
{
    QString text = given.trimmed().toUpper();
    text.chop(text.endsWith(u"IB") ? 2 : text.endsWith(u'B') || text.endsWith(u'I') ? 1 : 0);
    const qsizetype power = text.isEmpty() ? 0 : QLatin1String("KMGT").indexOf(text.back()) + 1;
    const double bytes = std::ldexp(text.chopped(power > 0 ? 1 : 0).toDouble(), 10 * static_cast<int>(power));
    return std::isfinite(bytes) && bytes > 0 ? std::optional(bytes) : std::nullopt;
}

} // namespace dsmsg::app

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/Size.h"

#include <cmath>

#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

constexpr QStringView sizeUnits = u"KMGT";

} // namespace

std::optional<qint64> readSize(const QString& text)
{
    const int power = text.isEmpty() ? 0 : int(sizeUnits.indexOf(text.back())) + 1;
    const double bytes = std::ldexp(text.chopped(power > 0 ? 1 : 0).toDouble(), 10 * power);
    return bytes >= 1 && bytes < 0x1p62 ? std::optional(qint64(bytes)) : std::nullopt;
}

QString sizeInShort(double bytes)
{
    qsizetype power = 0;
    for (; bytes >= 1024 && power < sizeUnits.size(); ++power)
        bytes /= 1024;
    return power == 0 ? filled("%1 B", bytes)
                      : filled("%1 %2iB", QString::number(bytes, 'f', 1), QString(sizeUnits[power - 1]));
}

} // namespace dsmsg::cli

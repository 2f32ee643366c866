// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a mistyped word was meant to be: the candidate fewest slips of the keyboard away, where a slip is a
// letter too many, missing, wrong, or two swapped (Damerau 1964, in the form called optimal string
// alignment).
#pragma once

#include <QStringList>

namespace dsmsg {

/// The edit distance between the two, or some number above `most` if it is larger.
qsizetype slips(const QString& a, const QString& b, qsizetype most);

/// The nearest candidate; empty when none is near enough to be what was meant.
QString nearest(const QString& typed, const QStringList& candidates);

} // namespace dsmsg

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The body of a value for people: its lines, their difference to another body, and its numbers. Any thread.
#pragma once

#include <vector>

#include <QByteArray>
#include <QMap>
#include <QString>

namespace dsmsg::monitor {

struct ValueLine
{
    QString text;
    int change = 0; ///< 1: added; -1: removed
};

/// UTF-8 without control characters, except for tabs and line ends.
bool isPlainText(const QByteArray& body);

/// JSON indented, other text as it is, and other bytes in hex. Long lines are broken.
std::vector<ValueLine> linesOfValue(const QByteArray& body);

/// The changed lines with two others around them. A line "…" stands for further unchanged ones.
std::vector<ValueLine> differenceOfValues(const QByteArray& before, const QByteArray& after);

/// The first 100 numbers of a JSON body by their paths, such as "ENERGY.Power" or "phases[2]". A body that is
/// a number has the path "". Booleans, and strings that hold a number, count too.
QMap<QString, double> numbersInValue(const QByteArray& body);

} // namespace dsmsg::monitor

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Numbers, times and names as spreadsheets write them into a CSV file. A spreadsheet writes what its cell
// shows: with the locale's separators and date order, and with long numbers rounded. An ambiguous value is
// refused, and the error says how to write it.
#pragma once

#include <QString>

#include "core/base/Result.h"

namespace dsmsg::drafts {

/// Parses a number of seconds. If the file's `separator` is a semicolon or a tab, a comma may be the decimal
/// mark.
Result<double> sheetNumber(const QString& cell, char separator);

struct SheetTime
{
    double seconds = 0; ///< since the Unix epoch
    bool local = false; ///< the cell names no zone: this computer's was taken
};
Result<SheetTime> sheetTime(const QString& cell, char separator);

/// Escapes a name or an id so that no spreadsheet takes it for a formula, and no import for a rounded number:
/// with a leading tab, which is invisible there. An apostrophe would be visible, and is lost when the table
/// is saved and opened again.
QString sheetCell(const QString& name);
/// The inverse of sheetCell(). Fails for a long number that was rounded: many ids would become one.
Result<QString> sheetName(const QString& cell);

} // namespace dsmsg::drafts

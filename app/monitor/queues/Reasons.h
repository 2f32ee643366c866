// SPDX-License-Identifier: GPL-3.0-or-later
//
// Groups the failures of jobs by cause. Workers report anything from a word to a stack trace, with numbers
// and ids that differ from job to job.
#pragma once

#include <QString>

namespace dsmsg::monitor {

/// The line of a reason that names the failure: of a stack trace its last exception, else the last error or
/// line. It is cut to a length that a row can show.
QString tellingLine(QStringView reason);

/// The line with "…" in place of numbers, ids and mail addresses. Equal patterns mean the same failure.
QString reasonPattern(const QString& line);

/// Generalises a group's `label` to cover `line` too: each word in which they differ is replaced by the word
/// of `pattern`. So a number that all lines share stays.
QString sharedWords(const QString& label, const QString& line, const QString& pattern);

} // namespace dsmsg::monitor

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Detects the separator and the column names of a CSV file. A spreadsheet's separator depends on the locale,
// and people put titles above their tables, so the known names decide. An ambiguous file is refused, and the
// error says what to change.
#pragma once

#include "app/drafts/CsvReader.h"
#include "core/base/Result.h"

namespace dsmsg::drafts {

struct CsvHeader
{
    CsvReader rows;    ///< positioned after the header row
    QStringList names; ///< known names in lower case, others as written
};

/// `text` must outlive the result. An error names the line or the column, and how to fix it.
Result<CsvHeader> readCsvHeader(const QByteArray& text);

bool hasPayloadColumn(const QStringList& names);
/// The field that a column of this name sets only beside a payload column, such as `key`; empty: none.
QString furtherField(const QString& name);

} // namespace dsmsg::drafts

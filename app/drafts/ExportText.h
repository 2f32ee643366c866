// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message as a line of an exported file. Numbers and payloads are the text that the node wrote, digit for
// digit; nothing goes through a double.
#pragma once

#include <QByteArray>
#include <QStringList>

#include "core/client/Types.h"

namespace dsmsg::drafts {

/// The columns of an exported table; each value includes those of the one before. Columns for headers, id
/// spaces and queues are appended only if needed, because programs rely on the other columns.
enum class CsvColumns
{
    Plain,
    WithHeaders,
    WithIdSpaces,
    WithAll ///< also ttl, key, group, priority and at
};

/// The fewest columns that hold all of `message`.
CsvColumns columnsFor(const client::Message& message);

/// The names of the plain columns.
QStringList exportedColumns();
/// RFC 4180: commas, CRLF, fields with a comma, a quote or a line end in quotes. Before the names stands the
/// byte-order mark by which spreadsheets know UTF-8, and names that look like a formula are sheetCell()s.
QByteArray csvHeader(CsvColumns which = CsvColumns::Plain);
QByteArray csvLine(const client::Message& message, CsvColumns which = CsvColumns::Plain);
/// The whole message as JSON, on one line.
QByteArray jsonLine(const client::Message& message);

} // namespace dsmsg::drafts

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows JSON objects by a constant list of their members. Every cell is made printable.
#pragma once

#include <span>

#include "app/cli/calls/Members.h"

namespace dsmsg::cli {

using CellText = QString(const QJsonObject& entry, const char* key);
struct ListColumn
{
    const char* title;
    const char* key;
    CellText* text = field;
};

/// Formats a time in the local time zone.
CellText timeCell;

/// A row for each entry.
QString jsonTable(const QJsonArray& entries, std::span<const ListColumn> columns);
/// A line for each column that is not empty.
QString jsonFields(const QJsonObject& entry, std::span<const ListColumn> columns);
/// Prints JSON, one object a line.
void printObjects(const QJsonArray& entries);

} // namespace dsmsg::cli

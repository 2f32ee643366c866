// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queries of the catalog, with the rights of the bridge's role. Names of tables are passed quoted, as in
// statements.
#pragma once

#include <QMap>
#include <QStringList>

#include "app/bridge/postgresql/Postgres.h"

namespace dsmsg::bridge {

struct Column
{
    QString type; ///< as it stands in statements, without a length
    bool isNumber = false;
    bool isNullable = true;
    bool leadsIndex = false;
    int length = 0;          ///< of a varchar, in characters; 0: any
    bool needsValue = false; ///< an INSERT fails without one: no default and no trigger gives it
};
using Columns = QMap<QString, Column>;

/// The column of an archive or an outbox for headers, unless headers-column names another. A column named
/// `headers` may be the user's own.
inline constexpr const char* usualHeadersColumn = "dsmsg_headers";

/// The columns of the table. Empty: there is no such table.
Result<Columns> columnsOf(Postgres& postgres, const QString& table);
/// Whether the table exists and the role may read it.
Result<bool> isReadable(Postgres& postgres, const QString& table);
/// Fails if row-level security hides every row from the role, to which the table would seem empty.
Result<void> checkVisible(Postgres& postgres, const QString& table);

/// The quoted name for an index. `table` is unquoted, as in the settings.
QString indexName(const QString& table, const char* suffix);
/// Runs the statements in their order, and returns them.
Result<QStringList> runAll(Postgres& postgres, const QStringList& statements);

/// Runs the statements if the table is missing. IF NOT EXISTS needs the right to create even if the table
/// exists.
Result<QStringList> unlessThere(Postgres& postgres, const QString& table, const QStringList& statements);

} // namespace dsmsg::bridge

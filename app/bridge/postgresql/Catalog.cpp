// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/postgresql/Catalog.h"

namespace dsmsg::bridge {

namespace {

constexpr auto columns = R"(SELECT attname::text, format_type(atttypid, -1), (typcategory = 'N')::text,
    (attnotnull AND NOT atthasdef AND attidentity = '' AND typdefault IS NULL AND NOT EXISTS (
        SELECT FROM pg_trigger WHERE tgrelid = attrelid AND NOT tgisinternal))::text,
    (NOT attnotnull)::text, EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND indkey[0] = attnum)::text,
    greatest(atttypmod - 4, 0)::text
FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped)";

constexpr auto hidden = R"(SELECT '' WHERE row_security_active(to_regclass($1)) AND NOT EXISTS (
    SELECT FROM pg_policy, unnest(polroles) AS role
    WHERE polrelid = to_regclass($1) AND polpermissive AND polcmd IN ('r', '*')
        AND CASE WHEN role = 0 THEN true ELSE pg_has_role(role, 'USAGE') END))";

} // namespace

Result<Columns> columnsOf(Postgres& postgres, const QString& table)
{
    const auto rows = postgres.run(QLatin1String(columns), {table.toUtf8()});
    if (!rows)
        return rows.error();
    Columns found;
    for (int row = 0; row < rows->size(); ++row) {
        const auto is = [&](int column) { return rows->bytes(row, column) == "true"; };
        found[rows->text(row, 0)] = {.type = rows->text(row, 1),
                                     .isNumber = is(2),
                                     .isNullable = is(4),
                                     .leadsIndex = is(5),
                                     .length = int(rows->number(row, 6)),
                                     .needsValue = is(3)};
    }
    return found;
}

Result<bool> isReadable(Postgres& postgres, const QString& table)
{
    const auto rows = postgres.run(
        QStringLiteral("SELECT '' WHERE has_table_privilege(to_regclass($1), 'SELECT')"), {table.toUtf8()});
    if (!rows)
        return rows.error();
    return rows->size() > 0;
}

Result<void> checkVisible(Postgres& postgres, const QString& table)
{
    const auto rows = postgres.run(QLatin1String(hidden), {table.toUtf8()});
    if (!rows)
        return rows.error();
    if (rows->size() == 0)
        return {};
    return Error{Error::Kind::Invalid, "PostgreSQL: row-level security hides all rows of " +
                                           table.toStdString() +
                                           " from the bridge's role. Create a policy FOR ALL for it"};
}

QString indexName(const QString& table, const char* suffix)
{
    constexpr int stemMax = 45; // PostgreSQL cuts names at 63 bytes, and with them the suffix
    return quotedName(table.section(QLatin1Char('.'), -1).left(stemMax) + QLatin1String(suffix));
}

Result<QStringList> runAll(Postgres& postgres, const QStringList& statements)
{
    for (const QString& statement : statements) {
        if (const auto done = postgres.run(statement); !done)
            return done.error();
    }
    return statements;
}

Result<QStringList> unlessThere(Postgres& postgres, const QString& table, const QStringList& statements)
{
    const auto columns = columnsOf(postgres, table);
    if (!columns)
        return columns.error();
    return runAll(postgres, columns->isEmpty() ? statements : QStringList());
}

} // namespace dsmsg::bridge

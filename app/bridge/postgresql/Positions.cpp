// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/postgresql/Positions.h"

#include "app/bridge/postgresql/Catalog.h"

namespace dsmsg::bridge {

namespace {

constexpr auto positionsTable = R"(CREATE TABLE IF NOT EXISTS %1 (
    bridge text PRIMARY KEY,
    cluster_id text NOT NULL,
    seq bigint NOT NULL,
    moved_at timestamptz NOT NULL
))";

} // namespace

QByteArray keyOfPosition(const BridgeSettings& settings)
{
    return settings.outgoing ? settings.name.toUtf8() : "from " + settings.option("table").toUtf8();
}

QString positionsIn(const QString& schema)
{
    return quotedTable(schema + QLatin1String("dsmsg_positions"));
}

Result<QString> sharedSchema(Postgres& postgres, const BridgeSettings& settings)
{
    const QString table = settings.option("table");
    const QString own = table.left(table.lastIndexOf(QLatin1Char('.')) + 1);
    std::optional<QString> usable;
    for (const QString& schema : {QString(), own}) {
        const QString positions = positionsIn(schema);
        const auto readable = isReadable(postgres, positions);
        if (!readable)
            return readable.error();
        if (!*readable)
            continue;
        const auto rows = postgres.run(QStringLiteral("SELECT '' FROM %1 WHERE bridge = $1").arg(positions),
                                       {keyOfPosition(settings)});
        if (!rows)
            return rows.error();
        if (rows->size() > 0)
            return schema;
        usable = schema;
    }
    return usable.value_or(own);
}

Result<QStringList> createPositions(Postgres& postgres, const QString& table)
{
    return unlessThere(postgres, table, {QString::fromLatin1(positionsTable).arg(table)});
}

Result<Claim> readClaim(Postgres& postgres, const QString& table, const BridgeSettings& settings)
{
    const auto rows =
        postgres.run(QStringLiteral("SELECT cluster_id, xmin::text FROM %1 WHERE bridge = $1").arg(table),
                     {keyOfPosition(settings)});
    if (!rows)
        return rows.error();
    return rows->size() == 0 ? Claim() : Claim{rows->text(0, 0), rows->text(0, 1)};
}

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table dsmsg_positions, which bridges share. An outgoing bridge has its position there. An incoming one
// has only its claim, under the key "from TABLE": a bridge of any name would take the rows.
#pragma once

#include "app/bridge/Settings.h"
#include "app/bridge/Side.h"
#include "app/bridge/postgresql/Postgres.h"

namespace dsmsg::bridge {

QByteArray keyOfPosition(const BridgeSettings& settings);
/// The schema of the shared tables: "" for the search path, or the schema of the bridge's table and a dot. A
/// role may have rights in that schema alone. A schema that already has the bridge's position is preferred.
Result<QString> sharedSchema(Postgres& postgres, const BridgeSettings& settings);
/// The quoted name of the table in that schema.
QString positionsIn(const QString& schema);
/// Makes the table if it is missing, and returns the statements that it has run.
Result<QStringList> createPositions(Postgres& postgres, const QString& table);
/// Reads the claim. Claim::sign is the row's version, so an UPDATE that changes no value renews the claim.
Result<Claim> readClaim(Postgres& postgres, const QString& table, const BridgeSettings& settings);

} // namespace dsmsg::bridge

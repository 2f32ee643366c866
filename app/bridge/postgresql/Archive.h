// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of a bridge to PostgreSQL: one for the messages, and two that bridges share, for their positions
// and for the messages that they have set aside. All names are quoted for use in statements.
#pragma once

#include "app/bridge/Engines.h"
#include "app/bridge/postgresql/Postgres.h"

namespace dsmsg::bridge {

struct Archive
{
    QString messages;
    QString payloadType;
    QString headers; ///< the column; empty: the table has none
    QString positions;
    QString refused; ///< beside the positions; it is made when it is first needed
};

/// Finds the tables. Fails if the bridge cannot use them.
Result<Archive> findArchive(Postgres& postgres, const BridgeSettings& settings);
/// Makes what is missing, and returns the statements that it has run.
Result<QStringList> createArchive(Postgres& postgres, const BridgeSettings& settings);
/// Like createArchive(), but only for Archive::refused.
Result<QStringList> createRefused(Postgres& postgres, const QString& table);

} // namespace dsmsg::bridge

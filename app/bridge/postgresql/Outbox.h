// SPDX-License-Identifier: GPL-3.0-or-later
//
// The layout of a user's outbox: the meaning of each column, found from the settings and the catalog.
#pragma once

#include "app/bridge/Settings.h"
#include "app/bridge/postgresql/Catalog.h"

namespace dsmsg::bridge {

/// Names are quoted for use in statements. An empty name means that the table lacks the column.
struct Outbox
{
    QString table;
    QString id;
    QString idType;
    QString order;
    QString msgId;
    QString recipient; ///< empty: the settings name the recipient
    QString sender;
    QString key;
    QString headers;
    QString payload;
    bool hasBinaryPayload = false;
    QString refused;
    int refusedLength = 0; ///< 0: any
    QStringList others{};  ///< the further columns, not quoted; they are sent as headers
};

/// The reason, as a literal, in the rows that were sent before the table became the bridge's outbox.
inline constexpr const char* sentEarlier = "'sent before dsmsg-bridge took over'";

/// Reads the layout. Fails if the bridge cannot use the table.
Result<Outbox> findOutbox(Postgres& postgres, const BridgeSettings& settings);
/// Makes the table, or adds the columns that the bridge needs in one that exists. Returns the statements that
/// it has run.
Result<QStringList> createOutbox(Postgres& postgres, const BridgeSettings& settings);

} // namespace dsmsg::bridge

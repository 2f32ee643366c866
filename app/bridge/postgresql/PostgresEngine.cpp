// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Engines.h"
#include "app/bridge/postgresql/PostgresSource.h"
#include "app/bridge/postgresql/PostgresTarget.h"

namespace dsmsg::bridge {

namespace {

Result<void> checkPostgres(const BridgeSettings& settings)
{
    for (const auto& [name, value] : settings.options.asKeyValueRange()) {
        if (settings.outgoing && name.endsWith(QLatin1String("-column")) &&
            name != QLatin1String("headers-column") && !value.isEmpty())
            return Error{Error::Kind::Invalid,
                         name.toStdString() + " is for an outbox, with from = \"postgresql\""};
    }
    if (!settings.option("recipient").isEmpty() && !settings.option("recipient-column").isEmpty())
        return Error{Error::Kind::Invalid, "give recipient or recipient-column, not both"};
    return checkDatabase(settings.option("database"));
}

Result<QStringList> createTables(const BridgeSettings& settings)
{
    constexpr std::chrono::hours rewriteMax{1}; // a new column may rewrite a large outbox
    Postgres postgres(settings.option("database"), rewriteMax);
    if (const auto opened = postgres.open(); !opened)
        return opened.error();
    return settings.outgoing ? createArchive(postgres, settings) : createOutbox(postgres, settings);
}

Result<QList<SetAside>> listRefusedRows(const BridgeSettings& settings)
{
    return settings.outgoing ? PostgresTarget(settings).listSetAside()
                             : PostgresSource(settings).listSetAside();
}

} // namespace

Engine postgresEngine()
{
    return {.name = "postgresql",
            .options = {{"database", nullptr, nullptr, "postgresql://user@host/name"},
                        {"table", "dsmsg_messages", "dsmsg_outbox", "shop.outbox"},
                        {"recipient", "", "", "orders"},
                        {"id-column", "", "", "id"},
                        {"order-column", "", "", "created_at"},
                        {"msg-id-column", "", "", "event_id"},
                        {"recipient-column", "", "", "aggregatetype"},
                        {"sender-column", "", "", "source"},
                        {"key-column", "", "", "aggregateid"},
                        {"payload-column", "", "", "body"},
                        {"headers-column", "", "", "headers"},
                        {"refused-column", "", "", "error"}},
            .target = makeSide<Target, PostgresTarget>,
            .source = makeSide<Source, PostgresSource>,
            .check = checkPostgres,
            .create = createTables,
            .listSetAside = listRefusedRows};
}

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Engines.h"
#include "app/bridge/postgresql/Positions.h"
#include "app/bridge/postgresql/PostgresSource.h"
#include "app/bridge/postgresql/PostgresTarget.h"

namespace dsmsg::bridge {

namespace {

Result<void> checkPostgres(const BridgeSettings& settings)
{
    for (const auto& [name, value] : settings.options.asKeyValueRange()) {
        if (settings.outgoing && (name.contains(QLatin1String("-column")) || name == u"existing-rows") &&
            name != QLatin1String("headers-column") && !value.isEmpty())
            return Error{Error::Kind::Invalid,
                         name.toStdString() + " is for an outbox, with from = \"postgresql\""};
    }
    if (!settings.option("recipient").isEmpty() && !settings.option("recipient-column").isEmpty())
        return Error{Error::Kind::Invalid, "give recipient or recipient-column, not both"};
    if (const QString rows = settings.option("existing-rows");
        !rows.isEmpty() && rows != u"sent" && rows != u"unsent")
        return Error{Error::Kind::Invalid, R"(existing-rows must be "sent" or "unsent")"};
    return checkDatabase(settings.option("database"));
}

Result<QStringList> createTables(const BridgeSettings& settings)
{
    constexpr std::chrono::hours rewriteMax{1}; // a new column may rewrite a large outbox
    Postgres postgres(settings.option("database"), rewriteMax);
    if (const auto opened = postgres.open(); !opened)
        return opened.error();
    if (settings.outgoing)
        return createArchive(postgres, settings);
    const auto made = createOutbox(postgres, settings);
    const auto schema = made ? sharedSchema(postgres, settings) : made.error();
    if (!schema)
        return schema.error();
    // The owner of an outbox may have no right to create tables, and the bridge works without this one.
    const auto more = createPositions(postgres, positionsIn(*schema));
    return *made + (more ? *more
                         : QStringList{QLatin1String("-- no table dsmsg_positions: ") +
                                       QString::fromStdString(more.error().text).simplified()});
}

Result<QList<SetAside>> listRefusedRows(const BridgeSettings& settings)
{
    return settings.outgoing ? PostgresTarget(settings).listSetAside()
                             : PostgresSource(settings).listSetAside();
}

} // namespace

Engine postgresEngine()
{
    return {
        .name = "postgresql",
        .options =
            {{"database", nullptr, nullptr, "postgresql://user@host/name",
              "connection string or URL, as for psql"},
             {"table", "dsmsg_messages", "dsmsg_outbox", "shop.outbox",
              "name, with its letter case; a dot separates the schema"},
             {"recipient", "", "", "orders", "from: send all rows to this recipient"},
             {"id-column", "", "", "id", "from: identifies the row, of any type (id)"},
             {"order-column", "", "", "created_at",
              "from: the order of sending (dsmsg_order, else an id that is a number); equal values go in any order"},
             {"msg-id-column", "", "", "event_id",
              "from: the id of the message (msg_id, else an id that is not a number); it must never be reused"},
             {"recipient-column", "", "", "aggregatetype", "from: the recipient (recipient)"},
             {"sender-column", "", "", "source", "from: the sender (sender, if the table has it)"},
             {"key-column", "", "", "aggregateid", "from: the key (key, if the table has it)"},
             {"payload-column", "", "", "body",
              "from: json, jsonb, text or bytea (payload); text that is not JSON becomes a string"},
             {"headers-column", "", "", "headers",
              "the headers, as json, jsonb or text (dsmsg_headers, if the table has it)"},
             {"refused-column", "", "", "error", "from: null, or why the row was refused (refused)"},
             {"ignore-columns", "", "", "processed, attempts",
              "from: columns to drop; all others are sent as headers"},
             {"existing-rows", "", "", "unsent",
              "from: what the rows are that --create finds in your own table: unsent or sent"}},
        .target = makeSide<Target, PostgresTarget>,
        .source = makeSide<Source, PostgresSource>,
        .check = checkPostgres,
        .create = createTables,
        .listSetAside = listRefusedRows};
}

} // namespace dsmsg::bridge

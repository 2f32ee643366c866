// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/postgresql/Outbox.h"

namespace dsmsg::bridge {

namespace {

constexpr auto newOutbox = R"(CREATE TABLE IF NOT EXISTS %1 (
    %2 bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    %3 text NOT NULL DEFAULT gen_random_uuid(),
    %4 text%5,
    %6 text,
    %7 text,
    %8 json NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    %9 text,
    %10 json
))";

/// Finds the columns of one table, and what it lacks.
class LayoutReader
{
public:
    LayoutReader(const BridgeSettings& settings, Columns columns)
        : settings_(settings)
        , columns_(std::move(columns))
    {
        const QString id = nameOf("id-column", "id");
        const QString payload = nameOf("payload-column", "payload");
        outbox.table = quotedTable(settings.option("table"));
        outbox.id = required("id-column", id);
        outbox.idType = columns_.value(id).type;
        outbox.payload = required("payload-column", payload);
        outbox.hasBinaryPayload = columns_.value(payload).type == QLatin1String("bytea");
        if (settings.option("recipient").isEmpty())
            outbox.recipient = required("recipient-column", nameOf("recipient-column", "recipient"));
        outbox.sender = optional("sender-column", "sender");
        outbox.key = optional("key-column", "key");
        outbox.headers = optional("headers-column", usualHeadersColumn);
        readOrderAndId(id);
        const QString refused = nameOf("refused-column", "refused");
        isAdopted = !columns_.isEmpty() && !columns_.contains(refused);
        const QString marking = QLatin1String("text DEFAULT %1, ALTER COLUMN %2 SET DEFAULT NULL")
                                    .arg(QLatin1String(sentEarlier), quotedName(refused));
        outbox.refused =
            added(refused, settings.option("existing-rows") == u"sent" ? marking : QStringLiteral("text"),
                  "for the reason why the cluster refuses a row");
        const Column reason = columns_.value(refused, {QStringLiteral("text")});
        outbox.refusedLength = reason.length;
        if (!reason.isNullable ||
            (reason.type != QLatin1String("text") && reason.type != QLatin1String("character varying")))
            note("cannot keep a reason in its column " + refused.toStdString() +
                 ". With refused-column, name one of the type text that is null in new rows");
        readOthers();
    }

    bool hasIndexedOrder() const
    {
        return std::ranges::any_of(columns_.keys(), [&](const QString& name) {
            return quotedName(name) == outbox.order && columns_[name].leadsIndex;
        });
    }

    QString nameOf(const char* option, const char* usual) const
    {
        const QString name = settings_.option(option);
        return name.isEmpty() ? QLatin1String(usual) : name;
    }

    Outbox outbox;
    std::optional<Error> mistake; ///< the first error that --create cannot mend
    std::optional<Error> lack;    ///< the first missing column that --create adds
    QStringList additions;
    bool isAdopted = false; ///< the table exists, and no bridge has had it

private:
    /// Chooses the columns for the order of rows and for message ids. A numeric id serves only for the order,
    /// because it repeats after TRUNCATE, a restore or a failover. A UUID serves only as the message id.
    void readOrderAndId(const QString& id)
    {
        const bool isCounted = columns_.value(id).isNumber;
        outbox.order = optional("order-column", "dsmsg_order");
        if (outbox.order.isEmpty())
            outbox.order =
                isCounted
                    ? outbox.id
                    : added(
                          QStringLiteral("dsmsg_order"),
                          QStringLiteral("bigint GENERATED ALWAYS AS IDENTITY"),
                          "for the order of its rows, which its ids do not give; order-column names another");
        outbox.msgId = optional("msg-id-column", "msg_id");
        if (outbox.msgId.isEmpty())
            outbox.msgId = !isCounted ? outbox.id
                                      : added(QStringLiteral("msg_id"),
                                              QStringLiteral("text NOT NULL DEFAULT gen_random_uuid()"),
                                              "for ids that are never reused; msg-id-column names another");
        if (isCounted && outbox.msgId == outbox.id)
            note("may give a number in " + id.toStdString() +
                 " twice, and the second message would be lost. Leave msg-id-column out");
    }

    /// A sent row is deleted, so a column that is not sent would be lost.
    void readOthers()
    {
        QStringList ignored;
        for (const QString& name : settings_.option("ignore-columns").split(u',', Qt::SkipEmptyParts)) {
            ignored << name.trimmed();
            required("ignore-columns", ignored.last());
        }
        if (settings_.option("table") == u"dsmsg_outbox") // --create has made this column
            ignored << QStringLiteral("created_at");
        const QStringList sent{outbox.id,      outbox.msgId,   outbox.recipient,
                               outbox.sender,  outbox.key,     outbox.headers,
                               outbox.payload, outbox.refused, quotedName(QStringLiteral("dsmsg_order"))};
        for (const QString& name : columns_.keys()) {
            if (!ignored.contains(name) && !sent.contains(quotedName(name)))
                outbox.others << name;
        }
    }

    QString required(const char* option, const QString& name)
    {
        if (!columns_.contains(name))
            note("has no column " + name.toStdString() + ". Set " + option + " to one of " +
                 columns_.keys().join(QLatin1String(", ")).toStdString());
        return quotedName(name);
    }

    QString optional(const char* option, const char* usual)
    {
        const QString name = nameOf(option, usual);
        return columns_.contains(name) || !settings_.option(option).isEmpty() ? required(option, name)
                                                                              : QString();
    }

    QString added(const QString& name, const QString& definition, const char* purpose)
    {
        if (!columns_.contains(name)) {
            additions << QLatin1String("ADD COLUMN %1 %2").arg(quotedName(name), definition);
            lack = lack.value_or(errorOf("needs a column " + name.toStdString() + " " + purpose +
                                         ". dsmsg-bridge --create adds it"));
        }
        return quotedName(name);
    }

    void note(const std::string& what) { mistake = mistake.value_or(errorOf(what)); }

    Error errorOf(const std::string& what) const
    {
        return {Error::Kind::Invalid, "PostgreSQL: the table " + outbox.table.toStdString() + " " + what};
    }

    const BridgeSettings& settings_;
    const Columns columns_;
};

QString tableFor(const BridgeSettings& settings)
{
    const LayoutReader layout(settings, {});
    const auto column = [&](const char* option, const char* usual) {
        return quotedName(layout.nameOf(option, usual));
    };
    return QLatin1String(newOutbox).arg(
        layout.outbox.table, layout.outbox.id, column("msg-id-column", "msg_id"),
        column("recipient-column", "recipient"),
        QLatin1String(layout.outbox.recipient.isEmpty() ? "" : " NOT NULL"),
        column("sender-column", "sender"), column("key-column", "key"), layout.outbox.payload,
        layout.outbox.refused, column("headers-column", usualHeadersColumn));
}

/// Asks whether the table can have an index, and whether it still has the NOTIFY trigger of earlier versions.
/// That trigger keeps transactions from being prepared.
constexpr auto tableFacts = R"(SELECT (relkind IN ('r', 'p'))::text,
    EXISTS (SELECT FROM pg_trigger WHERE tgrelid = pg_class.oid AND tgname = 'dsmsg_tell_bridge')::text
FROM pg_class WHERE oid = to_regclass($1))";
enum TableFact
{
    CanHaveIndex,
    Notifies
};

} // namespace

Result<Outbox> findOutbox(Postgres& postgres, const BridgeSettings& settings)
{
    const QString table = quotedTable(settings.option("table"));
    auto columns = columnsOf(postgres, table);
    if (!columns)
        return columns.error();
    if (columns->isEmpty())
        return Error{Error::Kind::NotFound, "PostgreSQL: the table " + table.toStdString() +
                                                " does not exist. dsmsg-bridge --create creates it"};
    const LayoutReader layout(settings, std::move(*columns));
    if (layout.mistake || layout.lack)
        return layout.mistake ? *layout.mistake : *layout.lack;
    if (const auto visible = checkVisible(postgres, table); !visible)
        return visible.error();
    return layout.outbox;
}

Result<QStringList> createOutbox(Postgres& postgres, const BridgeSettings& settings)
{
    const QString table = quotedTable(settings.option("table"));
    auto columns = columnsOf(postgres, table);
    if (!columns)
        return columns.error();
    const LayoutReader layout(settings, *columns);
    if (!columns->isEmpty() && layout.mistake)
        return *layout.mistake;
    if (layout.isAdopted && settings.option("existing-rows").isEmpty()) {
        const auto rows = postgres.run(QLatin1String("SELECT '' FROM %1 LIMIT 1").arg(table));
        if (!rows)
            return rows.error();
        if (rows->size() > 0)
            return Error{Error::Kind::Invalid,
                         "PostgreSQL: the table " + table.toStdString() +
                             " has rows, which another program may have sent already. Set existing-rows = "
                             "\"unsent\" to send them, or \"sent\" to leave them alone. Nothing was changed"};
    }
    const auto facts = postgres.run(QLatin1String(tableFacts), {table.toUtf8()});
    if (!facts)
        return facts.error();
    const auto is = [&](int fact) { return facts->size() > 0 && facts->bytes(0, fact) == "true"; };
    QStringList statements;
    if (columns->isEmpty())
        statements << tableFor(settings);
    else if (layout.lack)
        statements
            << QLatin1String("ALTER TABLE %1 %2").arg(table, layout.additions.join(QLatin1String(", ")));
    // Without the index, the query for the next rows would scan the refused rows.
    if (!statements.isEmpty() || (is(CanHaveIndex) && !layout.hasIndexedOrder())) {
        const QString order = columns->isEmpty() && settings.option("order-column").isEmpty()
                                  ? layout.outbox.id
                                  : layout.outbox.order;
        statements << QLatin1String("CREATE INDEX IF NOT EXISTS %1 ON %2 (%3) WHERE %4 IS NULL")
                          .arg(indexName(settings.option("table"), "_next"), table, order,
                               layout.outbox.refused);
    }
    if (is(Notifies))
        statements << QLatin1String("DROP TRIGGER dsmsg_tell_bridge ON ") + table;
    if (auto done = runAll(postgres, statements); !done)
        return done;
    const auto outbox = findOutbox(postgres, settings);
    return outbox ? Result<QStringList>(statements) : outbox.error();
}

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/postgresql/PostgresSource.h"

#include <algorithm>

#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLoggingCategory>
#include <QSet>

#include "app/bridge/postgresql/Positions.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::bridge {

Q_DECLARE_LOGGING_CATEGORY(lcBridge)

namespace {

/// The row limit of the first query, so that one which was too slow is not repeated as it was. Later limits
/// follow what fitted last time, because the server unpacks the payload of every row that it looks at.
constexpr int rowsLeast = 1;
constexpr int rowsMax = 1000;
constexpr quint64 batchBytes = 4'000'000;
constexpr quint64 payloadBytesMax = 64 << 20; ///< no node takes more

constexpr Milliseconds pauseLeast{2};
constexpr Milliseconds pauseIdle{100};
constexpr Milliseconds pauseMax{2000};

/// Selects rows until they have batchBytes, but at least one row.
constexpr auto nextRows = R"(SELECT id, digest, msg_id, recipient, sender, key,
    CASE WHEN size <= %1 THEN payload END, CASE WHEN size <= %1 THEN headers END,
    CASE WHEN size <= %1 THEN others END, size::text
FROM (SELECT *, sum(size) OVER (ORDER BY place ROWS UNBOUNDED PRECEDING) - size AS before
      FROM (SELECT *, coalesce(octet_length(payload), 0)::bigint + coalesce(octet_length(headers), 0) +
                coalesce(octet_length(others), 0) AS size
            FROM (%2) AS first) AS sized) AS summed
WHERE before < %3 ORDER BY place)";
constexpr auto firstRows = R"(SELECT %1 AS place, %2::text AS id, %3 AS digest, %4 AS msg_id, %5 AS recipient,
    %6 AS sender, %7 AS key, %8 AS payload, %9 AS headers, %10 AS others %11)";
enum Field
{
    Id,
    Digest,
    MsgId,
    Recipient,
    Sender,
    Key,
    Payload,
    HeadersJson,
    OthersJson,
    Size
};

Result<client::Headers> headersInColumn(const QByteArray& text)
{
    if (text.isEmpty())
        return client::Headers();
    JsonScanner scanner = client::scannerOf(client::viewOf(text));
    JsonValue value;
    if (!QByteArrayView(text).isValidUtf8() || !scanner.value(value) || !scanner.atEnd())
        return Error{Error::Kind::Invalid, R"(its headers must be JSON in UTF-8, such as {"trace":"1"})"};
    return client::readHeaders(value);
}

} // namespace

void PostgresSource::Selection::add(const Rows& rows, int row)
{
    ids << rows.bytes(row, Id);
    digests << rows.bytes(row, Digest);
}

PostgresSource::PostgresSource(const BridgeSettings& settings)
    : settings_(settings)
    , postgres_(settings.option("database"))
{
}

Result<void> PostgresSource::connect()
{
    if (auto opened = postgres_.open(); !opened)
        return opened;
    auto outbox = findOutbox(postgres_, settings_);
    if (!outbox)
        return outbox.error();
    outbox_ = std::move(*outbox);
    return {};
}

/// An outbox has no position, but needs a claim: a bridge of another cluster would take its rows away.
Result<Claim> PostgresSource::claim()
{
    const auto connected = connect();
    const auto schema = connected ? sharedSchema(postgres_, settings_) : connected.error();
    if (!schema)
        return schema.error();
    const QString table = positionsIn(*schema);
    const auto readable = isReadable(postgres_, table);
    if (!readable)
        return readable.error();
    const auto writable =
        *readable
            ? postgres_.run(
                  QStringLiteral(
                      "SELECT '' WHERE has_table_privilege($1::text, 'INSERT') AND has_table_privilege($1::text, 'UPDATE')"),
                  {table.toUtf8()})
            : Rows();
    if (!writable)
        return writable.error();
    positions_ = writable->size() > 0 ? table : QString();
    if (positions_.isEmpty() && !std::exchange(hasWarned_, true))
        qCWarning(
            lcBridge,
            "%s: nothing keeps a bridge of another cluster from taking the rows of this outbox. Run dsmsg-bridge --create, and let the role select, insert and update in %s.",
            qUtf8Printable(settings_.name), qUtf8Printable(table));
    auto claim = *readable ? readClaim(postgres_, table, settings_) : Claim();
    if (claim)
        claimed_ = claim->clusterId;
    return claim;
}

Result<void> PostgresSource::renewClaim()
{
    return writeClaim(claimed_);
}

Result<void> PostgresSource::writeClaim(const QString& clusterId)
{
    if (positions_.isEmpty() || clusterId.isEmpty())
        return {};
    const auto written = postgres_.run(
        QStringLiteral(
            "INSERT INTO %1 AS claim (bridge, cluster_id, seq, moved_at) VALUES ($1, $2, 0, now()) ON CONFLICT (bridge) "
            "DO UPDATE SET cluster_id = $2 WHERE claim.cluster_id IN ($2, $3)")
            .arg(positions_),
        {keyOfPosition(settings_), clusterId.toUtf8(), claimed_.toUtf8()});
    if (!written)
        return written.error();
    if (written->affected() == 0)
        return Error{Error::Kind::Busy, "PostgreSQL: the outbox now belongs to another cluster"};
    claimed_ = clusterId;
    return {};
}

Result<void> PostgresSource::open(const QString& clusterId)
{
    if (!std::exchange(isTried_, true)) {
        limit_ = rowsLeast;
        // A missing right or a standby shows now, and not when a row has been sent.
        if (const auto tried = postgres_.run(QLatin1String("DELETE FROM %1 WHERE false").arg(outbox_.table));
            !tried)
            return tried.error();
    }
    return clusterId == claimed_ ? Result<void>() : writeClaim(clusterId);
}

void PostgresSource::close()
{
    isTried_ = false;
    postgres_.close();
}

/// An expression that reads the column as bytes. As text, one row that is not UTF-8 would fail the whole
/// query.
QString PostgresSource::bytesOf(const QString& column) const
{
    return QLatin1String("convert_to(%1::text, '%2')")
        .arg(column.isEmpty() ? QStringLiteral("NULL") : column,
             QLatin1String(postgres_.hasNoEncoding() ? "SQL_ASCII" : "UTF8"));
}

QString PostgresSource::payloadBytes() const
{
    return outbox_.hasBinaryPayload ? outbox_.payload : bytesOf(outbox_.payload);
}

/// An expression for a JSON array of the texts in Outbox::others. Empty: there are none.
QString PostgresSource::otherValues() const
{
    QStringList texts;
    for (const QString& name : outbox_.others)
        texts << quotedName(name) + QLatin1String("::text");
    return texts.isEmpty() ? QString()
                           : QLatin1String("to_json(ARRAY[%1])").arg(texts.join(QLatin1String(", ")));
}

/// An SQL expression for the digest of a row. The payload is hashed first, because the server quotes a row's
/// text character by character.
QString PostgresSource::digest() const
{
    QStringList columns{outbox_.id,  outbox_.msgId,   outbox_.recipient, outbox_.sender,
                        outbox_.key, outbox_.headers, otherValues()};
    columns.removeAll(QString());
    columns << QLatin1String("sha256(%1)").arg(payloadBytes());
    return QLatin1String("encode(sha256(%1), 'hex')")
        .arg(bytesOf(QLatin1String("ROW(%1)").arg(columns.join(QLatin1String(", ")))));
}

/// The condition for the rows of a Selection.
QString PostgresSource::isSelected() const
{
    return QLatin1String("%1 = ANY ($1::%2[]) AND %3 IN (SELECT unnest($2::text[]))")
        .arg(outbox_.id, outbox_.idType, digest());
}

void PostgresSource::passOver(const QString& recipient)
{
    if (outbox_.recipient.isEmpty())
        return;
    passedOver_ << u'\'' + QString::fromLatin1(recipient.toUtf8().toHex()) + u'\'';
    passesOver_.setRemainingTime(std::chrono::seconds(5));
}

Result<Rows> PostgresSource::read()
{
    if (passesOver_.hasExpired())
        passedOver_.clear();
    const QString others = passedOver_.isEmpty()
                               ? QString()
                               : QLatin1String("AND (encode(%1, 'hex') IN (%2)) IS NOT TRUE ")
                                     .arg(bytesOf(outbox_.recipient), passedOver_.join(u','));
    const QString from = QLatin1String("FROM %1 WHERE %2 IS NULL %3ORDER BY 1 LIMIT %4")
                             .arg(outbox_.table, outbox_.refused, others, QString::number(limit_));
    const QString first = QLatin1String(firstRows).arg(
        outbox_.order, outbox_.id, digest(), bytesOf(outbox_.msgId), bytesOf(outbox_.recipient),
        bytesOf(outbox_.sender), bytesOf(outbox_.key), payloadBytes(), bytesOf(outbox_.headers),
        bytesOf(otherValues()), from);
    return postgres_.run(
        QLatin1String(nextRows).arg(QString::number(payloadBytesMax), first, QString::number(batchBytes)));
}

Result<Source::Batch> PostgresSource::next()
{
    QElapsedTimer timer;
    timer.start();
    auto rows = read();
    if (!rows)
        return rows.error();
    rows_ = std::move(*rows);
    Batch batch;
    quint64 bytes = 0;
    for (int row = 0; row < rows_.size(); ++row) {
        if (rows_.isNull(row, Id))
            return Error{Error::Kind::Invalid, "PostgreSQL: a row of " + outbox_.table.toStdString() +
                                                   " has null in " + outbox_.id.toStdString() +
                                                   ". Give every row an id"};
        if (rows_.bytes(row, MsgId).isEmpty()) {
            const auto given = giveIds();
            return given ? next() : given.error();
        }
        batch.items << itemOf(row);
        bytes += rows_.number(row, Size);
    }
    limit_ = std::clamp((bytes < batchBytes ? 4 : 1) * rows_.size(), rowsLeast, rowsMax);
    pause_ = rows_.size() > 0 ? Milliseconds(0) : std::clamp(2 * pause_, pauseLeast, pauseIdle);
    // Polls less often if an empty query is slow, as when a long transaction holds up the vacuum.
    batch.pause = std::clamp(Milliseconds(4 * timer.elapsed()), pause_, pauseMax);
    return batch;
}

/// Stores a message id in each row that lacks one. Otherwise a crash would store the message twice.
Result<void> PostgresSource::giveIds()
{
    Selection nameless;
    for (int row = 0; row < rows_.size(); ++row) {
        if (rows_.bytes(row, MsgId).isEmpty())
            nameless.add(rows_, row);
    }
    return change(QLatin1String("UPDATE %1 SET %2 = gen_random_uuid()").arg(outbox_.table, outbox_.msgId),
                  nameless);
}

Source::Item PostgresSource::itemOf(int row) const
{
    Item item;
    item.draft.msgId = rows_.text(row, MsgId);
    item.draft.recipient =
        outbox_.recipient.isEmpty() ? settings_.option("recipient") : rows_.text(row, Recipient);
    item.draft.sender = rows_.text(row, Sender);
    item.draft.key = rows_.text(row, Key);
    const QByteArray payload = rows_.isNull(row, Payload) ? "null" : rows_.bytes(row, Payload);
    // Bytes may look like a text or a number by chance, and would not come back as they were.
    const bool isBinary =
        outbox_.hasBinaryPayload && !rows_.isNull(row, Payload) &&
        !((payload.startsWith('{') || payload.startsWith('[')) && client::isJsonValue(payload));
    item.draft.payload = isBinary ? bodyOf(payload) : payloadOf(payload);
    if (auto headers = headersInColumn(rows_.bytes(row, HeadersJson)))
        item.draft.headers = std::move(*headers);
    else
        item.flaw = QString::fromStdString(headers.error().text);
    const QJsonArray others = QJsonDocument::fromJson(rows_.bytes(row, OthersJson)).array();
    for (qsizetype column = 0; column < others.size(); ++column) {
        if (others[column].isString())
            item.draft.headers.append({outbox_.others.value(column), others[column].toString()});
    }
    if (others.size() != outbox_.others.size())
        item.flaw = QStringLiteral(
            "one of its further columns is not UTF-8; correct it, or list it in ignore-columns");
    if (rows_.number(row, Size) > payloadBytesMax)
        item.flaw = QStringLiteral("the row has %1 bytes; no node accepts more than 64 MiB")
                        .arg(rows_.number(row, Size));
    for (const Field name : {MsgId, Recipient, Sender, Key}) {
        if (!QByteArrayView(rows_.bytes(row, name)).isValidUtf8())
            item.flaw = QStringLiteral("its id, recipient, sender or key is not UTF-8");
    }
    return item;
}

Result<void> PostgresSource::settle(const QStringList& refusals)
{
    Selection stored;
    Selection refused;
    for (int row = 0; row < refusals.size(); ++row) {
        (refusals[row].isEmpty() ? stored : refused).add(rows_, row);
        if (!refusals[row].isEmpty())
            refused.reasons
                << inAscii(refusals[row]).mid(0, outbox_.refusedLength > 0 ? outbox_.refusedLength : -1);
    }
    if (auto deleted = change(QLatin1String("DELETE FROM ") + outbox_.table, stored); !deleted)
        return deleted;
    return change(QLatin1String("UPDATE %1 SET %2 = ($3::text[])[array_position($2::text[], %3)]")
                      .arg(outbox_.table, outbox_.refused, digest()),
                  refused);
}

/// Runs an UPDATE or DELETE on the selected rows, and checks its effect. The count of affected rows does not
/// tell: it is lower if another process runs the bridge or rows have changed, but also if a policy, rule or
/// trigger blocks the statement. And it includes updates that a trigger has undone.
Result<void> PostgresSource::change(const QString& statement, const Selection& selection)
{
    if (selection.ids.isEmpty())
        return {};
    QByteArrayList values{arrayOf(selection.ids), arrayOf(selection.digests)};
    if (!selection.reasons.isEmpty())
        values << arrayOf(selection.reasons);
    const auto changed = postgres_.run(statement + QLatin1String(" WHERE ") + isSelected(), values);
    if (!changed)
        return changed.error();
    const QString verb = statement.section(QLatin1Char(' '), 0, 0);
    if (verb == QLatin1String("DELETE") && changed->affected() >= selection.ids.size())
        return {};
    const auto left = read();
    if (!left)
        return left.error();
    const QSet<QByteArray> digests(selection.digests.begin(), selection.digests.end());
    for (int row = 0; row < left->size(); ++row) {
        if (digests.contains(left->bytes(row, Digest)))
            return Error{
                Error::Kind::Invalid,
                "PostgreSQL: " + verb.toStdString() + " has no effect on rows of " +
                    outbox_.table.toStdString() +
                    ". Give the bridge's role a policy FOR ALL, or remove the trigger or rule that prevents it"};
    }
    return {};
}

/// Counts a million rows at most, and seldom if that is slow: counting a bloated table must not delay its
/// rows.
Result<Source::Counts> PostgresSource::look()
{
    if (!nextCount_.hasExpired())
        return counts_;
    QElapsedTimer timer;
    timer.start();
    const auto rows = postgres_.run(
        QLatin1String("SELECT (count(*) - count(why))::text, count(why)::text "
                      "FROM (SELECT %1 AS why FROM %2 WHERE %1 IS DISTINCT FROM %3 LIMIT 1000000) AS first")
            .arg(outbox_.refused, outbox_.table, QLatin1String(sentEarlier)));
    if (!rows && postgres_.state() != "57014")
        return rows.error();
    if (rows)
        counts_ = {rows->number(0, 0), rows->number(0, 1)};
    nextCount_.setRemainingTime(10 * timer.elapsed());
    return counts_;
}

Result<QList<SetAside>> PostgresSource::listSetAside()
{
    if (const auto connected = connect(); !connected)
        return connected.error();
    const auto rows = postgres_.run(
        QLatin1String(
            "SELECT %1 AS a, %2 AS b, %3 AS c FROM %4 AS outbox WHERE %5 <> %8 ORDER BY outbox.%6 LIMIT %7")
            .arg(bytesOf(outbox_.msgId), bytesOf(outbox_.id), bytesOf(outbox_.refused), outbox_.table,
                 outbox_.refused, outbox_.order, QString::number(setAsideListedMax),
                 QLatin1String(sentEarlier)));
    if (!rows)
        return rows.error();
    QList<SetAside> list;
    for (int row = 0; row < rows->size(); ++row)
        list.append(
            {QLatin1String("%1 (row %2)").arg(rows->text(row, 0), rows->text(row, 1)), rows->text(row, 2)});
    return list;
}

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/tables/TokenTable.h"

#include "core/base/Hash.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

TokenTable::TokenTable(Database& database)
    : database_(database)
    , replace_(database, QLatin1String("INSERT OR REPLACE INTO token (name, token, crc) VALUES (?, ?, ?)"))
    , remove_(database, QLatin1String("DELETE FROM token WHERE name = ?"))
    , first_(database, QLatin1String("SELECT name, token, crc FROM token ORDER BY name LIMIT ?"))
    , after_(database,
             QLatin1String("SELECT name, token, crc FROM token WHERE name > ? ORDER BY name LIMIT ?"))
{
}

Result<void> TokenTable::set(const messaging::SetToken& order)
{
    if (!order.token)
        return remove_.run(rawBlob(order.name));
    CborWriter writer(256);
    messaging::writeRecord(writer, *order.token);
    return replace_.run(rawBlob(order.name), rawBlob(writer.buffer()), qint64(crc32(writer.buffer())));
}

Result<std::vector<messaging::Token>> TokenTable::after(const std::string& last, std::size_t limit)
{
    const auto there = database_.hasTable(QStringLiteral("token"));
    if (!there)
        return there.error();
    if (!*there)
        return std::vector<messaging::Token>();
    // The first page has no WHERE clause, which would hide a row whose name is damaged.
    Statement& rows = last.empty() ? first_ : after_;
    const auto read = [&]() -> Result<messaging::Token> {
        const QByteArray name = rows.bytes(0);
        const QByteArray encoded = rows.bytes(1);
        CborReader reader(viewOf(encoded));
        messaging::Token token = messaging::readRecord<messaging::Token>(reader);
        if (rows.integer(2) != std::int64_t{crc32(viewOf(encoded))} || !reader.finished() ||
            token.name != viewOf(name))
            return Error{Error::Kind::Corrupt, database_.path().toStdString() + ": a token is damaged"};
        return token;
    };
    const auto most = qint64(std::min<std::size_t>(limit, INT64_MAX));
    return last.empty() ? rowsOf<messaging::Token>(rows, read, most)
                        : rowsOf<messaging::Token>(rows, read, rawBlob(last), most);
}

} // namespace dsmsg::storage

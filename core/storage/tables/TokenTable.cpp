// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/tables/TokenTable.h"

#include "core/base/Hash.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

TokenTable::TokenTable(Database& database)
    : database_(database)
    , replace_(database, QLatin1String("INSERT OR REPLACE INTO token (name, token, crc) VALUES (?, ?, ?)"))
    , remove_(database, QLatin1String("DELETE FROM token WHERE name = ?"))
    , all_(database, QLatin1String("SELECT name, token, crc FROM token ORDER BY name"))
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

Result<std::vector<messaging::Token>> TokenTable::all()
{
    const auto there = database_.hasTable(QStringLiteral("token"));
    if (!there)
        return there.error();
    if (!*there)
        return std::vector<messaging::Token>();
    return rowsOf<messaging::Token>(all_, [this]() -> Result<messaging::Token> {
        const QByteArray name = all_.bytes(0);
        const QByteArray encoded = all_.bytes(1);
        CborReader reader(viewOf(encoded));
        messaging::Token token = messaging::readRecord<messaging::Token>(reader);
        if (all_.integer(2) != std::int64_t{crc32(viewOf(encoded))} || !reader.finished() ||
            token.name != viewOf(name))
            return Error{Error::Kind::Corrupt, database_.path().toStdString() + ": a token is damaged"};
        return token;
    });
}

} // namespace dsmsg::storage

// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/directory/StoredTokens.h"

#include <memory>
#include <optional>
#include <string>

#include <QFileInfo>
#include <QUrl>

#include <sqlite3.h>

#include "core/messaging/Hook.h"
#include "core/storage/directory/SystemFiles.h"

namespace dsmsg::storage {

namespace {

/// None: the query has failed.
std::optional<bool> findsRow(sqlite3* database, const std::string& sql)
{
    bool found = false;
    const auto note = [](void* flag, int, char**, char**) {
        *static_cast<bool*>(flag) = true;
        return 0;
    };
    if (sqlite3_exec(database, sql.c_str(), note, &found, nullptr) != SQLITE_OK)
        return std::nullopt;
    return found;
}

/// Does not use Database, because even its read-only connections create the WAL and write its index. Without
/// locks and in exclusive mode, SQLite keeps that index in memory (sqlite.org/wal.html#noshm).
std::optional<bool> hasTokenRow(const QString& file)
{
    const bool hasWal = QFileInfo::exists(file + QLatin1String("-wal"));
    const QByteArray uri = "file:" + QUrl::toPercentEncoding(QFileInfo(file).absoluteFilePath(), "/") +
                           (hasWal ? "?vfs=unix-none" : "?immutable=1");
    sqlite3* database = nullptr;
    const int opened =
        sqlite3_open_v2(uri.constData(), &database, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, nullptr);
    const std::unique_ptr<sqlite3, decltype(&sqlite3_close)> closer(database, sqlite3_close);
    if (opened != SQLITE_OK ||
        sqlite3_db_config(database, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr) != SQLITE_OK ||
        !findsRow(database, "PRAGMA locking_mode=EXCLUSIVE").has_value())
        return std::nullopt;
    // A file without tables is damaged. One without the table of tokens is of a release before tokens.
    if (!findsRow(database, "SELECT 1 FROM sqlite_schema LIMIT 1").value_or(false))
        return std::nullopt;
    const auto hasTable = findsRow(database, "SELECT 1 FROM sqlite_schema WHERE name = 'token'");
    if (!hasTable.value_or(false))
        return hasTable;
    return findsRow(database, "SELECT 1 FROM token WHERE instr(CAST(name AS TEXT), '" +
                                  std::string(messaging::hookPrefix) + "') != 1 LIMIT 1");
}

} // namespace

StoredTokens storedTokensIn(const QString& directory)
{
    if (!QFileInfo::exists(directory))
        return StoredTokens::NoState;
    const auto states = namesIn(directory, QLatin1String("state"), QLatin1String(".db"));
    if (!states)
        return StoredTokens::Unreadable;
    // A cluster never loses its last token, so a state that a snapshot has replaced may answer, too.
    StoredTokens found = states->isEmpty() ? StoredTokens::NoState : StoredTokens::None;
    for (const QString& name : *states) {
        const auto has = hasTokenRow(directory + QLatin1Char('/') + name);
        if (!has.has_value())
            found = StoredTokens::Unreadable;
        else if (*has)
            return StoredTokens::Some;
    }
    return found;
}

} // namespace dsmsg::storage

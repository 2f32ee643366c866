// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/sqlite/Migrations.h"

#include <algorithm>
#include <array>

#include "core/base/Releases.h"

namespace dsmsg::storage {

namespace {

Result<void> runStatements(Database& database, const Migration& migration)
{
    QString statements = QString(migration.sql);
    statements += QStringLiteral("PRAGMA user_version=%1;").arg(migration.version);
    for (const QString& sql : statements.split(QLatin1Char(';'), Qt::SkipEmptyParts)) {
        if (sql.trimmed().isEmpty())
            continue;
        if (auto done = database.execute(sql); !done)
            return done;
    }
    return {};
}

/// The SQL of the schema, without SQLite's own tables, which ANALYZE may add to any version.
Result<std::vector<QByteArray>> schemaOf(Database& database)
{
    Statement all(
        database,
        QLatin1String("SELECT sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' ORDER BY name"));
    return rowsOf<QByteArray>(all, [&all] { return all.bytes(0); });
}

/// The version whose tables the database has: 0 without tables, none for tables that the list does not make.
Result<std::optional<int>> versionOfSchema(Database& database, std::span<const Migration> migrations)
{
    const auto found = schemaOf(database);
    if (!found)
        return found.error();
    if (found->empty())
        return std::optional(0);
    const auto model = Database::open(QStringLiteral(":memory:"), {});
    if (!model)
        return model.error();
    for (const Migration& migration : migrations) {
        const auto done = runStatements(**model, migration);
        const auto made = done ? schemaOf(**model) : done.error();
        if (!made)
            return made.error();
        if (*made == *found)
            return std::optional(migration.version);
    }
    return std::optional<int>();
}

} // namespace

Result<std::int64_t> checkedVersion(Database& database, std::span<const Migration> migrations)
{
    const auto version = database.integer(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return version;
    const auto ofSchema = versionOfSchema(database, migrations);
    if (!ofSchema)
        return ofSchema.error();
    const int newest = migrations.back().version;
    if (*version > newest && !*ofSchema)
        return Error{Error::Kind::Refused,
                     database.path().toStdString() + " has layout version " + std::to_string(*version) +
                         ", this program knows versions up to " + std::to_string(newest) +
                         ": start the newer program that wrote it"};
    if (*version != *ofSchema)
        return Error{Error::Kind::Corrupt, database.path().toStdString() +
                                               " is damaged: its layout version " + std::to_string(*version) +
                                               " does not fit its tables"};
    // The header is checked after the version, because a later program may use other settings of SQLite.
    if (auto checked = database.checkHeader(); !checked)
        return checked.error();
    return version;
}

Result<void> migrate(Database& database, std::span<const Migration> migrations)
{
    const auto version = checkedVersion(database, migrations);
    if (!version)
        return version.error();
    while (migrations.back().isDeferred)
        migrations = migrations.first(migrations.size() - 1);
    if (*version >= migrations.back().version)
        return {};
    Result<void> done = database.begin();
    if (!done)
        return done;
    for (const Migration& migration : migrations) {
        if (done && migration.version > *version)
            done = runStatements(database, migration);
    }
    if (done)
        done = database.commit();
    if (!done)
        database.rollback();
    return done;
}

Result<void> takeDeferredSteps(Database& database, std::span<const Migration> migrations, int through)
{
    const auto version = database.integer(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return version.error();
    Result<void> done;
    for (const Migration& migration : migrations) {
        if (done && migration.version > *version && migration.version <= through)
            done = runStatements(database, migration);
    }
    return done;
}

// A row in marked_remnants means that tombstones are not marked yet.

Result<void> markTombstones(Database& database)
{
    return database.execute(QStringLiteral("DELETE FROM marked_remnants WHERE id = 0"));
}

Result<bool> marksTombstones(Database& database)
{
    auto there = database.hasTable(QStringLiteral("marked_remnants"));
    if (!there || !*there)
        return there;
    const auto notYet = database.integer(QStringLiteral("SELECT count(*) FROM marked_remnants"));
    return notYet ? Result<bool>(*notYet == 0) : notYet.error();
}

// The first steps are the layouts of the first release. Never reformat them: checkedVersion() compares their
// text with the stored schema, including whitespace.

std::span<const Migration> raftMigrations()
{
    // entry.data is kept last so that the short columns are read without the overflow pages of a large blob.
    static constexpr std::array steps{
        Migration{
            2, QLatin1String("CREATE TABLE hard_state (id INTEGER PRIMARY KEY CHECK (id = 1),"
                             " term INTEGER NOT NULL, voted_for INTEGER NOT NULL, crc INTEGER NOT NULL);"
                             "CREATE TABLE entry (log_index INTEGER PRIMARY KEY, term INTEGER NOT NULL,"
                             " kind INTEGER NOT NULL, crc INTEGER NOT NULL, data BLOB NOT NULL);"
                             "CREATE INDEX entry_configuration ON entry (log_index) WHERE kind >= 2;"
                             "CREATE TABLE term_run (first_index INTEGER PRIMARY KEY, term INTEGER NOT NULL);"
                             "CREATE TABLE log_base (id INTEGER PRIMARY KEY CHECK (id = 1),"
                             " log_index INTEGER NOT NULL, term INTEGER NOT NULL,"
                             " configuration BLOB NOT NULL, crc INTEGER NOT NULL);")},
        Migration{3, QLatin1String("CREATE TABLE entry_files (id INTEGER PRIMARY KEY);")},
        Migration{4, QLatin1String("CREATE TABLE later_members (id INTEGER PRIMARY KEY);"), true},
    };
    static_assert(steps.back().version == formatsOf(thisRelease).log);
    return steps;
}

std::span<const Migration> stateMigrations()
{
    // Ids of run_page and run_part are run << 24 | number, so that one run's rows lie together.
    static constexpr std::array steps{
        Migration{
            3,
            QLatin1String(
                "CREATE TABLE applied (id INTEGER PRIMARY KEY CHECK (id = 1), log_index INTEGER NOT NULL,"
                " term INTEGER NOT NULL, last_seq INTEGER NOT NULL, hash BLOB NOT NULL, crc INTEGER NOT NULL,"
                " delivery BLOB NOT NULL DEFAULT x'');"
                "CREATE TABLE batch (first_seq INTEGER PRIMARY KEY, count INTEGER NOT NULL, crc INTEGER NOT NULL,"
                " names BLOB NOT NULL, segments BLOB NOT NULL);"
                "CREATE TABLE merge_cursor (id INTEGER PRIMARY KEY CHECK (id = 1), first_seq INTEGER NOT NULL);"
                "CREATE TABLE run (id INTEGER PRIMARY KEY, kind INTEGER NOT NULL, state INTEGER NOT NULL,"
                " level INTEGER NOT NULL, entries INTEGER NOT NULL, keys INTEGER NOT NULL,"
                " pages INTEGER NOT NULL,"
                " filter_bytes INTEGER NOT NULL, through_seq INTEGER NOT NULL);"
                "CREATE TABLE run_page (id INTEGER PRIMARY KEY, crc INTEGER NOT NULL, data BLOB NOT NULL);"
                "CREATE TABLE run_part (id INTEGER PRIMARY KEY, crc INTEGER NOT NULL, data BLOB NOT NULL);"
                "CREATE TABLE delivery (first INTEGER PRIMARY KEY, count INTEGER NOT NULL,"
                " reach INTEGER NOT NULL, crc INTEGER NOT NULL, runs BLOB NOT NULL);"
                "CREATE TABLE inbox_cursor (recipient BLOB PRIMARY KEY, seq INTEGER NOT NULL,"
                " crc INTEGER NOT NULL) WITHOUT ROWID;"
                "CREATE INDEX inbox_behind ON inbox_cursor (seq);"
                "CREATE TABLE retention (scope BLOB PRIMARY KEY, rule BLOB NOT NULL,"
                " crc INTEGER NOT NULL) WITHOUT ROWID;"
                "CREATE TABLE expiry (expires INTEGER NOT NULL, seq INTEGER NOT NULL,"
                " crc INTEGER NOT NULL, PRIMARY KEY (expires, seq)) WITHOUT ROWID;")},
        Migration{4, QLatin1String("CREATE TABLE token (name BLOB PRIMARY KEY, token BLOB NOT NULL,"
                                   " crc INTEGER NOT NULL) WITHOUT ROWID;")},
        Migration{5, QLatin1String("CREATE TABLE part (name BLOB PRIMARY KEY, value BLOB NOT NULL,"
                                   " crc INTEGER NOT NULL) WITHOUT ROWID;")},
        Migration{6, QLatin1String("CREATE TABLE marked_remnants (id INTEGER PRIMARY KEY);"
                                   "INSERT INTO marked_remnants VALUES (0);")},
        Migration{7, QLatin1String("CREATE TABLE leaf (id INTEGER PRIMARY KEY, first_key BLOB NOT NULL,"
                                   " stamp INTEGER NOT NULL, crc INTEGER NOT NULL, end_key BLOB NOT NULL,"
                                   " entries BLOB NOT NULL);"
                                   "CREATE UNIQUE INDEX leaf_order ON leaf (first_key);"
                                   "CREATE INDEX leaf_written ON leaf (stamp) WHERE stamp > 0;")},
        Migration{8, QLatin1String("CREATE TABLE teams (id INTEGER PRIMARY KEY);")},
        Migration{9, QLatin1String("CREATE TABLE forgotten (first_seq INTEGER PRIMARY KEY,"
                                   " count INTEGER NOT NULL, crc INTEGER NOT NULL);")},
        Migration{10,
                  QLatin1String("CREATE TABLE extent (place INTEGER PRIMARY KEY, bytes INTEGER NOT NULL);"
                                "CREATE TABLE extent_sum (file INTEGER PRIMARY KEY, crc INTEGER NOT NULL);")},
        Migration{11, QLatin1String("CREATE TABLE hooks (id INTEGER PRIMARY KEY);")},
        Migration{12, QLatin1String(
                          "CREATE TABLE topics_from (first_seq INTEGER PRIMARY KEY, crc INTEGER NOT NULL);")},
        Migration{13, QLatin1String("CREATE TABLE later_fields (id INTEGER PRIMARY KEY);"), true},
        Migration{14, QLatin1String("CREATE TABLE fields_of_1_2 (id INTEGER PRIMARY KEY);"), true},
        Migration{15, QLatin1String("CREATE TABLE fields_of_2_0 (id INTEGER PRIMARY KEY);"), true},
    };
    static_assert(steps.back().version == formatsOf(thisRelease).state);
    return steps;
}

} // namespace dsmsg::storage

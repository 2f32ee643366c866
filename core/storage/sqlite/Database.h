// SPDX-License-Identifier: GPL-3.0-or-later
//
// One SQLite connection through QSqlDatabase: how it is opened, which pragmas it runs with, and how its
// errors become ours. Connection names are unique per path and counter, because many nodes live in one
// process.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

#include <QLatin1String>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QString>

#include "core/base/Result.h"
#include "core/storage/sqlite/Holes.h"

namespace dsmsg::storage {

/// The page size of the state's database; entriesPerPage depends on it.
inline constexpr std::uint64_t databasePageBytes = 4096;

/// Belongs to the thread that opened it.
class Database
{
public:
    enum class Synchronous
    {
        Full,  ///< a commit is durable when it returns
        Normal ///< a commit is atomic; durable after the next checkpoint
    };
    enum class Sharing
    {
        Shared,   ///< with connections in other threads of this process
        ReadOnly, ///< shared too, but cannot write; the file must exist
    };
    struct Options
    {
        Sharing sharing = Sharing::Shared;
        Synchronous synchronous = Synchronous::Normal;
        int cacheBytes = 4 << 20;
        std::uint64_t pageBytes = databasePageBytes; ///< of a new file; one that exists keeps its own
    };

    /// Opens or creates the file in WAL mode, through the FaultVfs of its directory if there is one.
    /// Checkpoints run only when asked for, so that their errors are seen.
    static Result<std::unique_ptr<Database>> open(const QString& path, const Options& options);
    ~Database();
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;

    Result<void> execute(const QString& sql);
    /// First column of the first row; NotFound without a row.
    Result<std::int64_t> integer(const QString& sql);
    Result<bool> hasTable(const QString& name);

    /// What PRAGMA quick_check finds. `scope` is its argument: the most problems to list, or a table.
    std::vector<Error> quickCheck(QLatin1String scope);
    /// Checks the fields of the file's header that SQLite trusts. Corrupt: one is wrong, so SQLite would
    /// refuse every write, or write over pages that are in use.
    Result<void> checkHeader();

    Result<void> begin();     ///< takes the write lock at once
    Result<void> beginRead(); ///< one snapshot for the statements up to commit() or rollback()
    Result<void> commit();
    void rollback(); ///< harmless without a transaction

    struct Checkpoint
    {
        std::int64_t frames = 0;     ///< in the WAL
        std::int64_t backfilled = 0; ///< of them already in the database file

        /// Whether the whole WAL was copied. Both counts are -1 if the checkpoint could not run.
        bool isComplete() const { return frames >= 0 && frames == backfilled; }
    };
    struct Pages
    {
        std::uint64_t usedBytes = 0;
        std::uint64_t freeBytes = 0;
        std::uint64_t reusableBytes = 0; ///< of the free pages, those that still take room on the disk
    };
    /// The current page counts; zeros if SQLite cannot tell.
    Pages pages();
    /// The bytes that can be written without allocating more disk space.
    std::uint64_t reusableBytes() { return pages().reusableBytes; }
    /// Reads from the database file, bypassing the WAL. False: the range cannot be read.
    bool readFile(char* to, ByteRange range);
    /// Punches a hole into the database file. False: the file system does not accept it.
    bool punch(ByteRange range);
    /// Copies the WAL into the database file, as far as readers allow, and syncs both; never waits for a
    /// reader. Any thread may call it while no other thread uses this connection.
    Result<Checkpoint> checkpoint();
    /// Truncates the WAL if it is longer than `bytes` and no reader needs it. Call after a complete
    /// checkpoint.
    void cutWal(std::uint64_t bytes);
    /// Makes all commits durable without a checkpoint. False: that failed.
    bool syncWal();

    /// Adds the rows that a Statement reads to `counter`, which must outlive this object; null: to none.
    void countRowsIn(std::atomic<std::uint64_t>* counter) { rowsRead_ = counter; }
    /// Running statements fail as soon as `stopped` is true. `stopped` must outlive this object.
    void endWhen(const std::atomic<bool>& stopped);
    /// Whether closing leaves the WAL untouched. Otherwise the last connection copies the WAL back up to the
    /// first frame that seems damaged, and deletes it, so that a second read could not recover the rest.
    void keepWal(bool keep);

    /// Ours for what the driver reported: DiskFull, Corrupt, Busy or Io.
    Error error(const QSqlError& error) const;
    QSqlQuery query() const; ///< forward-only
    const QString& path() const { return path_; }
    std::uint64_t pageBytes() const { return pageBytes_; }

private:
    friend class Statement;
    Database(QString path, QString connection);
    Result<void> runPrepared(std::optional<QSqlQuery>& statement, const char* sql);

    QString path_;
    QString connection_;
    QSqlDatabase database_;
    std::uint64_t pageBytes_ = 0;
    std::optional<QSqlQuery> begin_; ///< BEGIN and COMMIT enclose every write, and are prepared once
    std::optional<QSqlQuery> commit_;
    std::atomic<std::uint64_t>* rowsRead_ = nullptr;
};

/// A prepared statement, prepared when first run, so that it may be declared before its table exists. Runs
/// again and again without parsing. Every `?` in its text is a parameter. A blob must outlive the run.
class Statement
{
public:
    Statement(Database& database, QLatin1String sql)
        : database_(database)
        , sql_(sql)
    {
    }

    /// For statements without rows.
    template <class... Parameters>
    Result<void> run(const Parameters&... parameters)
    {
        auto ran = start(parameters...);
        if (query_)
            query_->finish();
        return ran;
    }

    /// For statements with rows: call next() until it is false or stop with finish().
    template <class... Parameters>
    Result<void> start(const Parameters&... parameters)
    {
        if (auto prepared = prepare(); !prepared)
            return prepared;
        DSMSG_ASSERT(sizeof...(parameters) == placeholders_.size(), "a statement takes a value for each ?");
        [[maybe_unused]] std::size_t position = 0;
        (query_->bindValue(placeholders_[position++], QVariant(parameters)), ...);
        return execute();
    }

    /// True when the next row is current.
    Result<bool> next();
    /// start() and next() in one: false without a row. The caller finishes.
    template <class... Parameters>
    Result<bool> first(const Parameters&... parameters)
    {
        if (auto started = start(parameters...); !started)
            return started.error();
        return next();
    }
    /// Ends the read. A statement left unfinished would hold its snapshot open and let the WAL grow.
    void finish();

    std::int64_t integer(int column) const { return query_->value(column).toLongLong(); }
    QByteArray bytes(int column) const { return query_->value(column).toByteArray(); }

private:
    Result<void> prepare();
    Result<void> execute();

    Database& database_;
    QLatin1String sql_;
    std::unique_ptr<QSqlQuery> query_;
    std::vector<QString> placeholders_; ///< the name that each parameter has in `query_`
};

/// Finishes a statement at the end of a scope, whichever way it is left.
class Finisher
{
public:
    explicit Finisher(Statement& statement)
        : statement_(statement)
    {
    }
    ~Finisher() { statement_.finish(); }
    Finisher(const Finisher&) = delete;
    Finisher& operator=(const Finisher&) = delete;

private:
    Statement& statement_;
};

/// All rows of a statement; `read` converts the current row to a value.
template <class Row, class Read, class... Parameters>
Result<std::vector<Row>> rowsOf(Statement& statement, const Read& read, const Parameters&... parameters)
{
    std::vector<Row> rows;
    const Finisher finisher(statement);
    auto more = statement.first(parameters...);
    for (; more && *more; more = statement.next()) {
        Result<Row> row = read();
        if (!row)
            return row.error();
        rows.push_back(std::move(*row));
    }
    return more ? Result<std::vector<Row>>(std::move(rows)) : more.error();
}

} // namespace dsmsg::storage

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A connection to PostgreSQL, by libpq. It blocks its thread; each bridge has one of its own.
//
// Each statement is a transaction, which is sent in one piece with its settings and its COMMIT. So a bridge
// that freezes holds no lock, and a pooler may give the server's session to another client afterwards:
// nothing is set, prepared or listened to beyond the transaction.
#pragma once

#include <chrono>
#include <memory>
#include <vector>

#include <QByteArrayList>
#include <QString>
#include <libpq-fe.h>

#include "app/bridge/Destroyer.h"
#include "core/base/Result.h"

namespace dsmsg::bridge {

/// The answer to a statement. Its columns must have the type text or bytea: they come as their bytes.
class Rows
{
public:
    explicit Rows(PGresult* result = nullptr)
        : result_(result)
    {
    }

    int size() const { return PQntuples(get()); }
    /// The number of rows that an INSERT, UPDATE or DELETE has changed.
    qsizetype affected() const { return QByteArray(PQcmdTuples(get())).toLongLong(); }
    bool isNull(int row, int column) const { return PQgetisnull(get(), row, column) != 0; }
    QByteArray bytes(int row, int column) const
    {
        return {PQgetvalue(get(), row, column), PQgetlength(get(), row, column)};
    }
    QString text(int row, int column) const { return QString::fromUtf8(bytes(row, column)); }
    quint64 number(int row, int column) const { return bytes(row, column).toULongLong(); }
    PGresult* get() const { return result_.get(); }

private:
    std::unique_ptr<PGresult, Destroyer<PQclear>> result_;
};

class Postgres
{
public:
    /// `database`: a connection string, as PostgreSQL's own programs take it.
    explicit Postgres(const QString& database, std::chrono::seconds statementMax = std::chrono::seconds(15))
        : database_(database.toUtf8())
        , statementMax_(statementMax)
    {
    }

    /// Connects, unless the connection is open.
    Result<void> open();
    void close() { connection_.reset(); }
    bool isOpen() const { return connection_ != nullptr; }

    /// One statement, with a value for $1, $2 and so on; only while it is open.
    Result<Rows> run(const QString& sql, const QByteArrayList& values = {});
    /// The SQLSTATE with which the last statement failed; empty: the server has not sent one.
    const QByteArray& state() const { return state_; }
    /// Whether the database takes any bytes as text, and so may hold some that are no UTF-8.
    bool hasNoEncoding() const;

private:
    Result<Rows> transact(const QByteArray& sql, const QByteArrayList& values);
    bool send(const QByteArray& sql, const QByteArrayList& values = {});
    /// Returns the results of all statements that were sent, or the first error.
    Result<std::vector<Rows>> exchange();
    Result<void> awaitAnswer();
    Error errorIn(const Rows& failure);
    Error broken();

    const QByteArray database_;
    const std::chrono::seconds statementMax_;
    std::unique_ptr<PGconn, Destroyer<PQfinish>> connection_;
    QByteArray state_;
};

/// Checks the connection string with libpq. The error does not quote the string, which may hold a password.
Result<void> checkDatabase(const QString& database);
/// The quoted name of a column.
QString quotedName(QString name);
/// The quoted name of a table, with its schema if `name` has one.
QString quotedTable(const QString& name);
/// An array in PostgreSQL's own notation.
QByteArray arrayOf(const QByteArrayList& texts);
/// Escapes as \uXXXX, like JSON, each character that a database of some encoding may refuse.
QByteArray inAscii(const QString& text);

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Rows of an outbox, which are deleted once the cluster has them.
//
// A row is identified by its id and a digest of its content. The id alone may be another row's by the time of
// the DELETE: after TRUNCATE, or when a pooler has failed over to a lagging replica.
//
// The bridge asks for new rows, ten times a second when it is idle. LISTEN would stay behind in a pooler's
// session, and a transaction that has notified cannot be prepared.
#pragma once

#include <QDeadlineTimer>

#include "app/bridge/Engines.h"
#include "app/bridge/postgresql/Outbox.h"

namespace dsmsg::bridge {

class PostgresSource final : public Source
{
public:
    explicit PostgresSource(const BridgeSettings& settings);

    Result<Claim> claim() override;
    Result<void> renewClaim() override;
    Result<void> open(const QString& clusterId) override;
    Result<Batch> next() override;
    Result<void> settle(const QStringList& refusals) override;
    void passOver(const QString& recipient) override;
    Result<Counts> look() override;
    void close() override;

    Result<QList<SetAside>> listSetAside();

private:
    /// Identifies some rows, as parameters of a statement.
    struct Selection
    {
        QByteArrayList ids;
        QByteArrayList digests;
        QByteArrayList reasons;

        void add(const Rows& rows, int row);
    };

    Result<void> connect();
    Result<void> writeClaim(const QString& clusterId);
    QString bytesOf(const QString& column) const;
    QString payloadBytes() const;
    QString otherValues() const;
    QString digest() const;
    QString isSelected() const;
    Result<Rows> read();
    Result<void> giveIds();
    Item itemOf(int row) const;
    Result<void> change(const QString& statement, const Selection& selection);

    const BridgeSettings settings_;
    Postgres postgres_;
    Outbox outbox_;
    QString positions_;    ///< the table for the claim; empty: the role may write to none
    QString claimed_;      ///< the cluster of the claim, as read or written last
    bool isTried_ = false; ///< the role may delete rows, as found on this connection
    bool hasWarned_ = false;
    Rows rows_;             ///< the rows of the last next()
    int limit_ = 0;         ///< rows to read next
    Milliseconds pause_{0}; ///< after the last query that found no row
    QStringList passedOver_; ///< recipients, as literals in hex
    QDeadlineTimer passesOver_;
    Counts counts_;
    QDeadlineTimer nextCount_;
};

} // namespace dsmsg::bridge

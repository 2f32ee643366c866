// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages become rows. The position is written in the same statement, and only if it is still the one that
// was read: of two programs that run the same bridge, one stores a message.
#pragma once

#include "app/bridge/Settings.h"
#include "app/bridge/Target.h"
#include "app/bridge/postgresql/Archive.h"

namespace dsmsg::bridge {

class PostgresTarget final : public Target
{
public:
    explicit PostgresTarget(const BridgeSettings& settings);

    Result<Claim> claim() override;
    Result<void> renewClaim() override;
    Result<std::optional<Position>> open() override;
    Result<void> store(const QList<client::Message>& messages, const Position& next) override;
    Result<void> setAside(const client::Message& message, const QString& reason,
                          const Position& next) override;
    Result<quint64> look() override;
    void close() override { postgres_.close(); }
    QString whyOmitsHeaders() const override;

    Result<QList<SetAside>> listSetAside();

private:
    Result<void> connect();
    Result<std::optional<Position>> readPosition();
    Result<void> checkPosition();
    Result<void> moveTo(const Position& next, const QString& insert, const QByteArrayList& values);
    Result<Rows> readRefused(const QString& sql);

    const BridgeSettings settings_;
    Postgres postgres_;
    Archive archive_;
    std::optional<Position> position_; ///< the stored position; none: none is stored yet
};

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes messages to a JetStream stream, each exactly once and in their order. A refusal must leave nothing
// stored, so the messages are checked against the limits before the first is sent.
#pragma once

#include "app/bridge/nats/NatsNotes.h"
#include "app/bridge/nats/NatsPublisher.h"
#include "app/bridge/nats/NatsTargetPosition.h"

namespace dsmsg::bridge {

class NatsTarget final : public Target
{
public:
    explicit NatsTarget(const BridgeSettings& settings);

    Result<Claim> claim() override;
    Result<void> renewClaim() override;
    Result<std::optional<Position>> open() override;
    Result<void> store(const QList<client::Message>& messages, const Position& next) override;
    Result<void> setAside(const client::Message& message, const QString& reason,
                          const Position& next) override;
    Result<quint64> look() override;
    void close() override;

private:
    using Messages = NatsPublisher::Messages;

    Result<void> admit(const Messages& messages, const Position& next);
    Result<void> publish(Messages& rest, const QString& clusterId);
    Error noteOvertaken(const Messages& messages, QList<NatsAnswer> answers);
    Result<void> writeOvertaken();
    Result<bool> isSwallowed(const client::Message& message, quint64 sequence, quint64 lastBefore) const;
    Error refusalOf(const client::Message& message, const NatsAnswer& answer);

    const QString name_;
    Nats nats_;
    const NatsStream stream_;
    NatsPublisher publisher_;
    NatsTargetPosition position_;
    NatsNotes notes_;
    QList<NatsNotes::Note> overtaken_; ///< of one batch; nothing crosses until they are written
    quint64 lead_ = 0;                 ///< see NatsStreamInfo::leadOfCounter()
    /// A batch was refused, possibly for one message. That message is now the first, and is sent alone.
    bool sendsOneAlone_ = false;
};

} // namespace dsmsg::bridge

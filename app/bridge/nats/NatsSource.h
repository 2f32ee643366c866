// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the messages of a JetStream stream in their order. Their ids consist of sequence and time, so a
// message that is read again is not stored again. Nats-Msg-Id is no usable id: NATS allows its reuse after a
// while, and other streams may use the same one.
#pragma once

#include "app/bridge/Source.h"
#include "app/bridge/nats/NatsConsumer.h"
#include "app/bridge/nats/NatsNotes.h"
#include "app/bridge/nats/NatsSourcePosition.h"
#include "app/bridge/nats/NatsSubjects.h"

namespace dsmsg::bridge {

class NatsSource final : public Source
{
public:
    explicit NatsSource(const BridgeSettings& settings);

    Result<Claim> claim() override;
    Result<void> renewClaim() override;
    Result<void> open(const QString& clusterId) override;
    Result<Batch> next() override;
    Result<void> settle(const QStringList& refusals) override;
    Result<Counts> look() override;
    void close() override;

private:
    Result<void> checkSubjects(const NatsStreamInfo& info) const;
    Result<void> examineSilence();
    Result<void> reportGaps(const QList<NatsStored>& messages);
    void reportRemovedBefore(quint64 first);
    void reportRemoved(quint64 count, quint64 first, quint64 last);
    client::Draft draftOf(const NatsStored& message, const QString& recipient) const;

    const QString recipient_; ///< of all messages; empty: taken from each subject
    const NatsSubjects subjects_;
    Nats nats_;
    const NatsStream stream_;
    NatsSourcePosition position_;
    NatsNotes notes_;
    NatsConsumer consumer_;
    QByteArray filter_;       ///< of the consumer
    QList<NatsStored> given_; ///< the messages of the last next()
    NatsStored lastReceived_; ///< the last message that next() received; it may have no recipient
    QDeadlineTimer silence_;  ///< when examineSilence() is due
    quint64 overdue_ = 0;     ///< sequence of a message that the stream had at the last silence; 0: none
};

} // namespace dsmsg::bridge

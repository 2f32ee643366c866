// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages of a stream of JetStream, in their order. The cluster knows each by its sequence and its time,
// so those that are read again are not stored again. Nats-Msg-Id would not do as an id: NATS lets it come
// back after a while, and other streams may have it, too.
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

    const QString name_;
    const QString recipient_; ///< of all messages; empty: their subjects tell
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

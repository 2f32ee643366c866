// SPDX-License-Identifier: GPL-3.0-or-later
//
// How far a bridge has read a stream, and the ids of the stream's messages.
//
// A sequence alone identifies no message: a stream counts from 1 again when it is recreated or has lost its
// memory, and from an earlier number when it is restored. So ids and the position consist of sequence and
// time. If the stream has another message at the position, the bridge reads the whole stream again, and the
// cluster recognises the duplicates. The bridge also does so when the cluster has a new id, because a
// restored cluster may lack settled messages.
//
// A position without a time is from a version that made ids of the stream's `created` and the sequence. That
// version may have sent any message that was in the stream, so those messages keep such ids.
#pragma once

#include "app/bridge/nats/NatsPositions.h"

namespace dsmsg::bridge {

class NatsSourcePosition
{
public:
    NatsSourcePosition(Nats& nats, const NatsStream& stream, const QString& bridge);

    /// Reads the position, and corrects it if it does not fit the stream or the cluster.
    Result<void> open(const NatsStreamInfo& info, const QString& clusterId);
    /// Whether the position belongs to this cluster. An empty id is unknown, and matches.
    bool isOfCluster(const QString& id) const { return id.isEmpty() || id == clusterId_; }
    /// Whether the stream still is the one that was read, and the bucket still has the position.
    Result<void> verify();
    /// The sequence of the last settled message. 0: none.
    quint64 sequence() const { return sequence_; }
    Result<void> moveTo(const NatsStored& message);

    /// Up to this sequence the stream has nothing new for the bridge, and what is missing was reported.
    quint64 seen() const { return seen_; }
    void see(quint64 sequence) { seen_ = std::max(seen_, sequence); }
    /// Writes seen(), if it has changed.
    Result<void> keepSeen();

    /// The id of the message in the cluster. Two bridges make the same id for the same recipient.
    QString idOf(const NatsStored& message, const QString& recipient) const;

    Result<Claim> claim() const;
    void renewClaim() { positions_.renewClaim(); }

private:
    Result<bool> fits(const NatsStreamInfo& info) const;
    Result<void> convert(const NatsStreamInfo& info, const QString& label, qint64 writtenAt);
    void beginAgain(const NatsStreamInfo& info);
    Result<void> adopt(const QString& clusterId, const NatsStreamInfo& info);
    Result<void> write();

    const NatsStream& stream_;
    const QString bridge_;
    NatsPositions positions_;
    QString label_;     ///< of the stream
    QString clusterId_; ///< of the cluster that has the settled messages; empty: unknown
    quint64 sequence_ = 0;
    qint64 time_ = 0; ///< of the message with this sequence
    quint64 seen_ = 0;
    quint64 seenWritten_ = 0;
    /// Messages up to its `seq` and `time` keep ids of the earlier form, which begin with its `stream`.
    /// Empty: no message does.
    QJsonObject earlierIds_;
};

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Publishes messages of a cluster to a stream, many in flight at once.
//
// The stream accepts each message only directly after its predecessor. So it holds a prefix of the batch, and
// no message is stored twice or late. Each message names the stream's expected last sequence: NATS never
// reuses a sequence, even of a removed message, whereas it forgets ids after a while. The second message's
// sequence would also match if another publisher's message took the place of the first. So all but the first
// also name the id of their predecessor.
//
// From NATS 2.14 on, a wrong expected id halts all replicas of the stream. Such a stream gets the first
// message alone instead. That applies from 2.12 on, because servers are upgraded one by one.
#pragma once

#include "app/bridge/nats/NatsStream.h"
#include "app/bridge/nats/NatsSubjects.h"
#include "core/client/Types.h"

namespace dsmsg::bridge {

class NatsPublisher
{
public:
    using Messages = QList<client::Message>;

    NatsPublisher(Nats& nats, const NatsStream& stream, const BridgeSettings& settings);

    /// Reads the stream's limits. Called before the first message, and whenever they may have changed.
    Result<void> readLimits();
    /// The stream's state at the last readLimits().
    const NatsStreamInfo& info() const { return info_; }
    /// Checks the messages against the limits. Error::Kind::Refused: one of them exceeds a limit.
    Result<void> admit(const Messages& messages, const QString& clusterId, quint64 last);
    /// The messages that admit() would not refuse.
    Messages withinLimits(Messages messages, const QString& clusterId, quint64 last) const;
    /// Publishes the messages behind the sequence `last`. If the first is refused, the others may have no
    /// answer.
    Result<QList<NatsAnswer>> send(const Messages& messages, const QString& clusterId, quint64 last);
    /// Whether `stored`, which has the id of `message`, is that message. Seq and time may differ: a cluster
    /// that was restored from a backup stores anew what programs send again.
    bool isStoredAs(const client::Message& message, const NatsStored& stored) const;

private:
    std::string objectionTo(const NatsPublication& publication) const;
    QList<NatsPublication> publicationsOf(const Messages& messages, const QString& clusterId,
                                          quint64 last) const;
    Result<QList<NatsAnswer>> sendAtOnce(const QList<NatsPublication>& publications);

    Nats& nats_;
    const NatsStream& stream_;
    const QString name_; ///< of the bridge
    const NatsSubjects subjects_;
    NatsStreamInfo info_;
    QByteArrayList taken_; ///< the stream's subjects that overlap those of the bridge
    bool namesPredecessors_ = true;
};

} // namespace dsmsg::bridge

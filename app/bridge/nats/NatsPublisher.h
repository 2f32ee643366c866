// SPDX-License-Identifier: GPL-3.0-or-later
//
// Publishes messages of a cluster to a stream, many in flight at once.
//
// The stream takes each only behind the one before it. So it has the first ones of a batch, without a gap,
// and nothing comes twice or late. Each message names the stream's last sequence, which NATS does not give
// again, whatever removes the message; ids it forgets after a while. The sequence of the second message would
// be right, too, if a stranger's message took the place of the first. So all but the first name the id of
// the one before them.
//
// From NATS 2.14 on, a wrong id there halts all replicas of the stream. Such a stream gets the first message
// alone instead, and already with 2.12, since its servers are upgraded one by one.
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
    /// Error::Kind::Refused: one of them is beyond a limit.
    Result<void> admit(const Messages& messages, const QString& clusterId, quint64 last);
    /// The messages that admit() would not refuse.
    Messages withinLimits(Messages messages, const QString& clusterId, quint64 last) const;
    /// Publishes the messages behind the sequence `last`. If the first is refused, the others may have no
    /// answer.
    Result<QList<NatsAnswer>> send(const Messages& messages, const QString& clusterId, quint64 last);
    /// Whether an original with the message's id is this message. Its seq and time may differ: a cluster that
    /// was restored from a backup stores anew what programs send again.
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
    QByteArrayList taken_; ///< subjects of the stream that those of the bridge may have
    bool namesPredecessors_ = true;
};

} // namespace dsmsg::bridge

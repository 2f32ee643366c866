// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads a stream in its order, by a consumer that lives as long as the connection. A durable consumer would
// redeliver messages that were not acknowledged in time after newer ones, and so break their order.
#pragma once

#include "app/bridge/nats/NatsStream.h"

namespace dsmsg::bridge {

class NatsConsumer
{
public:
    NatsConsumer(Nats& nats, const NatsStream& stream);
    ~NatsConsumer() { close(); }
    NatsConsumer(const NatsConsumer&) = delete;
    NatsConsumer& operator=(const NatsConsumer&) = delete;

    Result<void> open(quint64 after, const QByteArray& filter);
    bool isOpen() const { return bool(subscription_); }
    /// Also closes the connection: see Nats::close().
    void close();

    /// The messages that have arrived, at most a thousand and some MiB. Waits a moment for the first one.
    Result<QList<NatsStored>> receive();
    /// Whether receive() has just given the first messages of this consumer.
    bool hasJustBegun() const { return deliveredBefore_ == 0; }
    /// Counts the pending messages at the server and in the client. Fails if the consumer has died, which
    /// NATS does not announce.
    Result<quint64> waiting() const;
    /// The error for a consumer that does not send a message that the stream has.
    Error stalled();

private:
    NatsFound receiveOne(std::int64_t waitMs);

    Nats& nats_;
    const NatsStream& stream_;
    NatsSubscription subscription_;
    quint64 delivered_ = 0;           ///< how many messages the consumer has sent
    quint64 deliveredBefore_ = 0;     ///< before the last receive()
    std::optional<NatsStored> first_; ///< fetched without the consumer
    std::optional<Error> trouble_;    ///< an error that followed the messages of the last receive()
    /// libnats takes an empty message with the header Status for a control message, and always drops it. So
    /// after a lost message the next open() fetches one message without the consumer.
    bool hasLost_ = false;
};

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A connection to NATS, by libnats. It blocks its thread; each bridge has its own. libnats does not
// reconnect: the bridge does, and then finds out which messages in flight were stored.
#pragma once

#include <memory>
#include <vector>

#include <QByteArray>
#include <QDeadlineTimer>
#include <QJsonObject>
#include <QList>
#include <QSet>
#include <QString>
#include <nats/nats.h>

#include "app/bridge/Destroyer.h"
#include "app/bridge/Settings.h"
#include "core/base/Result.h"

namespace dsmsg::bridge {

using NatsConnection = std::unique_ptr<natsConnection, Destroyer<natsConnection_Destroy>>;
using NatsMessage = std::unique_ptr<natsMsg, Destroyer<natsMsg_Destroy>>;
using NatsSubscription = std::unique_ptr<natsSubscription, Destroyer<natsSubscription_Destroy>>;

/// Describes the last error of libnats in this thread.
std::string natsReason(natsStatus status);

/// A message for a stream.
struct NatsPublication
{
    struct Header
    {
        QByteArray name;
        QByteArray value;
    };
    QByteArray subject;
    QByteArray payload;
    std::vector<Header> headers{};

    /// Makes the stream take this message only if the stream's last message has `sequence`.
    void expectLast(quint64 sequence);
    /// The bytes of payload and headers, which the limits of NATS apply to.
    qint64 size() const { return payload.size() + headerBytes(); }
    qint64 headerBytes() const;
};

/// What JetStream answers to a publication or a request.
struct NatsAnswer
{
    QJsonObject json;
    int errorCode = 0; ///< 0: none
    std::string error{};

    bool isWrongLastSequence() const;
};

class Nats
{
public:
    explicit Nats(const BridgeSettings& settings);
    ~Nats() { close(); }
    Nats(const Nats&) = delete;
    Nats& operator=(const Nats&) = delete;

    /// Starts one deadline for all requests that follow, and connects if needed.
    Result<void> open();
    /// Must precede the destruction of a subscription for which messages may arrive. The reading thread of
    /// libnats 3.4 holds no reference to the subscription, and would hang or crash in its freed memory.
    void close();
    jsCtx* jetStream() const { return jetStream_.get(); }
    qint64 payloadMax() const { return natsConnection_GetMaxPayload(connection_.get()); }

    /// Publishes without waiting for the answer.
    Result<void> publish(const NatsPublication& publication);
    /// Waits for the answers to all publications since the last call, and returns them in their order.
    Result<QList<NatsAnswer>> answers();
    /// Publishes, and waits for the answer. No other publication may be in flight.
    Result<NatsAnswer> ask(const NatsPublication& publication);

    /// Explains a failed call. A server does not answer a forbidden request, but sends an error on the
    /// connection.
    Error failure(natsStatus status, const std::string& what) const;
    /// Whether the server has closed the connection because of a subject beyond its `max_control_line`.
    bool hasRefusedLongLine() const;
    /// Whether an earlier connection lacked the permission to publish to the subject.
    bool wasForbidden(const QByteArray& subject) const { return forbidden_.contains(subject); }

private:
    Result<void> connect();
    Result<NatsMessage> receive();
    QByteArray complaint() const;

    const BridgeSettings settings_;
    QDeadlineTimer deadline_;
    NatsConnection connection_;
    std::unique_ptr<jsCtx, Destroyer<jsCtx_Destroy>> jetStream_;
    NatsSubscription inbox_;
    QByteArray address_;         ///< of the inbox
    QList<QByteArray> awaited_;  ///< subjects of the unanswered publications
    QSet<QByteArray> forbidden_; ///< subjects; the bridge waits at each, so they are few
    qsizetype answered_ = 0;     ///< number of publications before those in awaited_
};

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A connection to servers of NATS, by its own library. It blocks its thread; each bridge has one of its own.
// When it breaks, the bridge opens it again: only so it learns what the server has of what was under way.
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

/// What went wrong just now in this thread.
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

    /// The stream takes the message only if this is the sequence of its last one.
    void expectLast(quint64 sequence);
    /// As the limits of NATS count: payload and headers.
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

    /// Begins a call of the bridge: all that follows has one deadline. Connects, unless it is connected.
    Result<void> open();
    void close();
    jsCtx* jetStream() const { return jetStream_.get(); }
    qint64 payloadMax() const { return natsConnection_GetMaxPayload(connection_.get()); }

    /// Does not wait for the answer.
    Result<void> publish(const NatsPublication& publication);
    /// To all that was published since the last time, in its order.
    Result<QList<NatsAnswer>> answers();
    /// Publishes, and waits for the answer. Nothing else may be under way.
    Result<NatsAnswer> ask(const NatsPublication& publication);

    /// Why a call has failed. A server says nothing in answer to what it forbids, but tells the connection.
    Error failure(natsStatus status, const std::string& what) const;
    /// Whether the server has closed the connection because of a subject beyond its `max_control_line`.
    bool hasRefusedLongLine() const;
    /// Whether an earlier connection lacked the permission to publish to it.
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
    QList<QByteArray> awaited_;  ///< subjects of what is published and not answered
    QSet<QByteArray> forbidden_; ///< subjects; the bridge waits at each, so they are few
    qsizetype answered_ = 0;     ///< how many publications came before those
};

} // namespace dsmsg::bridge

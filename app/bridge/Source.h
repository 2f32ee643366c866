// SPDX-License-Identifier: GPL-3.0-or-later
//
// The interface of an engine that an incoming bridge reads from. A call may block for half a minute at most;
// each bridge has its own thread. After an error the source is closed and opened again.
#pragma once

#include "app/bridge/Side.h"
#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::bridge {

class Source : public Side
{
public:
    struct Item
    {
        client::Draft draft;
        QString flaw{}; ///< why it cannot become a message; empty: it can
        /// The source keeps the original. So the message crosses without the headers that the cluster does
        /// not take, instead of waiting or being set aside.
        bool mayOmitHeaders = false;
    };
    struct Batch
    {
        QList<Item> items;
        Milliseconds pause{0}; ///< if there are no items: how long to wait before the next call
    };
    struct Counts
    {
        quint64 waiting = 0; ///< not settled
        quint64 setAside = 0;
    };

    /// Opens the source and claims it for this cluster. Called after claim(), and before each next().
    /// `clusterId` is empty if it is not known. It changes when the cluster is restored from a backup, which
    /// may lack what was settled.
    virtual Result<void> open(const QString& clusterId) = 0;
    /// The first unsettled messages, in their order: at most a thousand and a few MiB. Each has an id that
    /// stays the same when it is read again, and that no other message will ever have.
    virtual Result<Batch> next() = 0;
    /// Settles the first messages of the batch, with one text each. An empty text means that a majority of
    /// the cluster has the message. Any other text is the reason why the cluster will never take it, and the
    /// source sets the message aside with that reason. If there are fewer texts than messages, the source is
    /// closed next.
    virtual Result<void> settle(const QStringList& refusals) = 0;
    /// The cluster has no room for this recipient. A source that can do so leaves its messages out for a
    /// while.
    virtual void passOver(const QString& /*recipient*/) {}
    /// Counts the messages. Called after open() and then every few seconds.
    virtual Result<Counts> look() = 0;
};

/// Bytes of the other side as one JSON value, which can set no other field of a message: JSON stays as it is,
/// other text becomes a JSON string, and anything else a body.
QByteArray payloadOf(const QByteArray& bytes);
/// Wraps the bytes as a body of the type application/octet-stream, which GET /messages/{seq}/body returns
/// unchanged.
QByteArray bodyOf(const QByteArray& bytes);

} // namespace dsmsg::bridge

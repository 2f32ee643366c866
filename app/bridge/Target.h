// SPDX-License-Identifier: GPL-3.0-or-later
//
// The interface of an engine that an outgoing bridge writes to. A call may block for half a minute at most;
// each bridge has its own thread. After an error the target is closed and opened again.
#pragma once

#include <optional>

#include "app/bridge/Side.h"
#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::bridge {

/// All messages up to here have crossed, were set aside, or were not wanted.
struct Position
{
    QString clusterId;
    quint64 seq = 0;
    bool operator==(const Position&) const = default;
};

class Target : public Side
{
public:
    /// Connects, and returns the stored position. None: no message has crossed.
    virtual Result<std::optional<Position>> open() = 0;
    /// Stores the next messages, which may be none, and the position behind them, atomically. If the outcome
    /// is uncertain, the next open() reveals it.
    ///
    /// Error::Kind::Refused: nothing is stored, because of one of these messages or because they are too many
    /// at once. The target stays open, and gets them again in halves. No other error may have this kind.
    virtual Result<void> store(const QList<client::Message>& messages, const Position& next) = 0;
    /// Moves the position past a message that store() has refused on its own, and writes a note about it. The
    /// note is as durable as the position, and is never written after the position.
    virtual Result<void> setAside(const client::Message& message, const QString& reason,
                                  const Position& next) = 0;
    /// Asks the other side whether it answers and still has the position, as it may not after a failover.
    /// Called after open() and then every few seconds. Returns how many messages are set aside there.
    virtual Result<quint64> look() = 0;
    /// Why store() leaves the headers of messages out, and what to do. Empty: it stores them.
    virtual QString whyOmitsHeaders() const { return {}; }
};

} // namespace dsmsg::bridge

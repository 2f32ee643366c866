// SPDX-License-Identifier: GPL-3.0-or-later
//
// The positions of an account's bridges, in the key-value bucket dsmsg_positions. `nats kv get
// dsmsg_positions NAME` shows one, and `nats kv del` makes a bridge start over.
//
// Two processes may run the same bridge, so a position is written by compare-and-set. NATS compares reliably
// only the revision of the whole bucket. After a conflict, a bridge tries again unless its own position has
// changed.
#pragma once

#include <QMap>

#include "app/bridge/Side.h"
#include "app/bridge/nats/NatsStream.h"

namespace dsmsg::bridge {

inline constexpr const char* natsPositionBucket = "dsmsg_positions";
/// The stream in which NATS keeps the bucket.
inline constexpr const char* natsPositionStream = "KV_dsmsg_positions";

/// The subject of the bridge's position. The subjects of its other keys begin with this subject and a dot.
QByteArray natsSubjectOfBridge(const QString& bridge);

class NatsPositions
{
public:
    struct Entry
    {
        QJsonObject json; ///< empty: there is none, or it was deleted
        qint64 time = 0;  ///< when it was written or deleted; 0: the bucket has no entry for it
    };

    NatsPositions(Nats& nats, const QString& bridge);

    Result<Entry> read();
    /// Replaces the position that was read or written last.
    Result<void> write(const QJsonObject& position);
    /// Checks that the bucket still has the position that was read or written last.
    Result<void> verify();
    /// Whether a position is small enough for the servers and the bucket.
    bool hasRoomFor(const QJsonObject& position) const;
    /// The revision of the position, which changes with each write by any process. 0: there is no position.
    quint64 revision() const { return revision_; }

    /// The positions of all other bridges, by their keys.
    Result<QMap<QString, QJsonObject>> readOthers() const;

    /// Reads a value that is stored beside the position and survives its deletion. Empty: there is none.
    Result<QJsonObject> readBeside(const char* key) const;
    /// Stores an optional value beside the position. Does nothing once NATS has denied that write.
    Result<void> writeBeside(const char* key, const QJsonObject& value);

    /// Reads the claim. `clusterIn` finds the cluster's id in a position. Leaves revision() as it is.
    Result<Claim> claim(QString (*clusterIn)(const QJsonObject&)) const;
    /// Writes a key beside the position, because writing the position would fence a second process of the
    /// bridge. A failure is ignored: messages can cross without the renewal.
    void renewClaim();

private:
    NatsFound look();
    NatsPublication publicationOf(const QJsonObject& position) const;

    Nats& nats_;
    const NatsStream bucket_;
    const QByteArray subject_;
    quint64 revision_ = 0;
    NatsStreamInfo info_; ///< of the bucket; `last` is its revision as a whole
    quint64 lead_ = 0;    ///< see NatsStreamInfo::leadOfCounter()
};

} // namespace dsmsg::bridge

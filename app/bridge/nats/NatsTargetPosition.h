// SPDX-License-Identifier: GPL-3.0-or-later
//
// The position of an outgoing bridge. It is recorded in the bucket and in the stream, and either may be
// behind.
//
// The bucket has a record. Before a batch is sent, the bridge records its messages and the sequence that they
// will follow. That and the stream's last sequence show how much of the batch was stored, even if readers or
// limits have removed its messages since. This assumes that no other program publishes to the stream. Foreign
// messages are recognised until they are removed. Other bridges are also visible in the bucket: where one of
// them may have taken a sequence, a removed message does not count. In a stream that removes messages once
// they are read, every batch would be ambiguous, so only the bridge that is ahead continues there.
//
// Each message in the stream names its bridge, cluster and seq. The last one corrects a record that is lost
// or older, and a record that is newer than a restored stream. A stream that is restored without messages
// only tells how many it lacks, and these are counted back in the cluster.
#pragma once

#include "app/bridge/Target.h"
#include "app/bridge/nats/NatsPositions.h"

namespace dsmsg::bridge {

inline constexpr const char* natsSeqHeader = "Dsmsg-Seq";
inline constexpr const char* natsClusterHeader = "Dsmsg-Cluster";
inline constexpr const char* natsBridgeHeader = "Dsmsg-Bridge";

struct NatsTargetRecord
{
    QString stream;        ///< its label
    quint64 last = 0;      ///< sequence in the stream
    Position from;         ///< the position at the sequence `last`
    Position to;           ///< the position behind the batch
    QList<quint64> seqs{}; ///< of the batch; empty: none is in flight
    /// The time of the stream's last message when the bridge was told to begin again. Messages up to then
    /// tell nothing of the position.
    qint64 since = 0;

    QJsonObject json() const;
    static NatsTargetRecord in(const QJsonObject& json);
};

class NatsTargetPosition
{
public:
    NatsTargetPosition(Nats& nats, const NatsStream& stream, const QString& bridge);

    /// Finds out which of the bridge's messages the stream has stored.
    Result<void> open();
    /// Whether stream and bucket still have what the bridge has written.
    Result<void> verify(const NatsStreamInfo& info);
    const Position& reached() const { return now_.from; }
    /// Sequence in the stream, behind which the next message belongs.
    quint64 last() const { return now_.last; }

    /// Whether the batch that open() has found in flight had this sequence for the message.
    bool wasAnnouncedAt(const client::Message& message, quint64 sequence) const;

    /// Whether the position is unknown until countBack() has seen the cluster's messages from the first one.
    bool isCountingBack() const { return lacking_ > 0; }
    /// Takes the next messages that the stream would accept. Fails when it has found the position, so that
    /// the bridge restarts from there.
    Result<void> countBack(const QList<client::Message>& messages, const Position& next);

    bool canAnnounce(const QList<client::Message>& messages, const Position& next) const;
    /// Records the batch in the bucket, before its messages are sent.
    Result<void> announce(const QList<client::Message>& messages, const Position& next);
    /// Notes in memory that the stream has all messages up to the position.
    void advance(const Position& position, quint64 sequence);
    /// Writes the position to the bucket. No message may be in flight.
    Result<void> confirm();

    Result<Claim> claim() const;
    void renewClaim() { positions_.renewClaim(); }

private:
    /// The last message of this bridge in the stream.
    struct Trace
    {
        Position position; ///< without a clusterId if an earlier release wrote it, perhaps for another bridge
        quint64 sequence = 0;

        bool isBeyond(const NatsTargetRecord& record) const;
        /// Returns `position` if it has a clusterId; otherwise the clusterId of `limit` with the lower seq.
        Position notBeyond(const Position& limit) const;
    };

    /// Another bridge, which may have published behind the record of this one.
    struct Rival
    {
        QString key;      ///< in the bucket
        quint64 last = 0; ///< as in its record
    };

    NatsTargetRecord recordOf(const QList<client::Message>& messages, const Position& next) const;
    Result<void> recover(const NatsTargetRecord& record, const NatsStreamInfo& info);
    Result<void> correct(const char* finding);
    Error streamIsBehind() const;
    quint64 seqOf(const NatsStored& message) const;
    Result<std::optional<Trace>> lastTrace(quint64 last, qint64 since) const;
    Result<std::optional<Rival>> foremostRival(const NatsTargetRecord& record,
                                               const NatsStreamInfo& info) const;
    Error giveWayTo(const Rival& rival, const NatsTargetRecord& record);
    Result<qsizetype> countArrived(const NatsTargetRecord& batch, quint64 last, bool isShared) const;

    const NatsStream& stream_;
    const QString bridge_;
    NatsPositions positions_;
    NatsTargetRecord now_;     ///< without a batch
    NatsTargetRecord found_;   ///< the record that open() has read
    quint64 lacking_ = 0;      ///< how many messages up to `now_.from` a restored stream lacks
    QList<quint64> lacked_;    ///< seqs of the last ones that countBack() has seen, at most `lacking_`
    bool isUnwritten_ = false; ///< `now_` is certain, and the bucket has not taken it
    std::optional<quint64>
        seenBehindAt_; ///< the stream's last sequence, if it was too low at the last open()
};

} // namespace dsmsg::bridge

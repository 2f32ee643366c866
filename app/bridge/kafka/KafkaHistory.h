// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a running bridge remembers of its records, to find out what Kafka has lost.
//
// Each partition is replicated on its own. After an unclean leader election, a failover to a copy that was
// behind, or the deletion of a topic, the position and the records may have gone back by different amounts.
// The ends of the partitions tell which records are left, without the permission to read them.
#pragma once

#include <deque>
#include <map>

#include "app/bridge/kafka/KafkaTopics.h"
#include "app/bridge/kafka/KafkaTransaction.h"

namespace dsmsg::bridge {

class KafkaHistory
{
public:
    /// What is left of the records that were committed after a position.
    enum class Left
    {
        All,
        None,
        Unclear, ///< some are left, or other programs have also written to the topic
    };
    using Partitions = std::vector<std::int32_t>;

    /// The last checkpoint that the bridge has committed or found.
    const std::optional<KafkaCheckpoint>& last() const { return last_; }
    /// Whether Kafka's checkpoint is older than last().
    bool isAheadOf(const std::optional<KafkaCheckpoint>& stored) const;
    Left leftAfter(const std::optional<KafkaCheckpoint>& stored) const;

    /// Records the ends of partitions, as the brokers report them or as the receipts of records imply.
    void see(const KafkaEnds& ends);
    void see(const std::vector<KafkaRecord>& records);

    /// Remembers the position and the offsets of a transaction whose commit is about to be sent.
    void propose(const KafkaCheckpoint& checkpoint, const std::vector<KafkaRecord>& records);
    /// `stored` is the checkpoint that holds from now on. Returns the partitions that have lost records
    /// before it.
    Partitions settle(const std::optional<KafkaCheckpoint>& stored);

private:
    /// The records of one transaction in one partition.
    struct Span
    {
        quint64 seq = 0; ///< of the transaction's position
        std::int32_t partition = 0;
        std::int64_t endBefore = 0; ///< of the partition, as far as the bridge knew
        std::int64_t first = 0;
        std::int64_t end = 0;
    };
    /// The ends of a partition that were seen since settle().
    struct Seen
    {
        std::int64_t lowest = 0;
        std::int64_t latest = 0;
    };

    void see(std::int32_t partition, std::int64_t end);
    bool isBackAt(quint64 seq) const;

    std::optional<KafkaCheckpoint> last_;
    std::map<std::int32_t, std::int64_t> ends_; ///< all records up to last_ are before these
    std::map<std::int32_t, Seen> seen_;
    std::deque<Span> spans_; ///< the oldest first; complete for the messages after since_
    quint64 since_ = 0;
    std::optional<Position> proposed_; ///< of a commit whose outcome is not known
    std::map<std::int32_t, Span> proposedSpans_;
};

} // namespace dsmsg::bridge

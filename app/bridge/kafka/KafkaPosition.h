// SPDX-License-Identifier: GPL-3.0-or-later
//
// The position of a bridge, stored at Kafka. Each transaction writes one record to the first partition of a
// topic that only this bridge writes to. The topic is compacted, so the last record stays for ever.
//
// The note of a message that is set aside is such a record too, with more fields and a key of its own. So the
// last record is always the position, and compaction keeps the notes.
//
// Offsets of a consumer group would need no topic, and Kafka forgets those of a group without members after a
// week (offsets.retention.minutes). A bridge that had stood still for so long would send everything again.
#pragma once

#include "app/bridge/Engines.h"
#include "app/bridge/kafka/Kafka.h"

namespace dsmsg::bridge {

struct KafkaCheckpoint
{
    struct Note
    {
        QString msgId;
        quint64 seq = 0;
        QString reason;
    };

    Position position;
    quint64 setAside = 0;       ///< how many messages, since the topic was created
    std::optional<Note> note{}; ///< of the message that this checkpoint passes
    std::int64_t offset = -1;   ///< of its record; negative: unknown

    QByteArray key(const std::string& topic) const;
    QByteArray value() const;
};

/// The checkpoint of the last committed transaction; none: no transaction was committed. All records before
/// `end` are read, so it is an error if a transaction stays open among them.
Result<std::optional<KafkaCheckpoint>> lastCheckpoint(const std::string& topic, std::int64_t end,
                                                      Kafka& reader);
/// Reads the last checkpoint before the first open transaction, so it does not wait for a running bridge.
Result<std::optional<KafkaCheckpoint>> lastSettledCheckpoint(const std::string& topic, Kafka& reader);

/// Lists the messages that the bridge has set aside. It only reads, and so fences no bridge.
Result<QList<SetAside>> listKafkaNotes(const BridgeSettings& settings);

} // namespace dsmsg::bridge

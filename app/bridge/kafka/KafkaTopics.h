// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queries the brokers about the two topics of a bridge: that of the messages, and that of its position.
#pragma once

#include "app/bridge/kafka/Kafka.h"

namespace dsmsg::bridge {

/// For each partition, the offset behind its last record. Negative: the partition has no leader.
using KafkaEnds = QList<std::int64_t>;
/// Settings by name. Empty: the brokers do not report them, as when the bridge lacks the permission to ask.
using KafkaConfigs = QMap<QByteArray, QByteArray>;

KafkaConfigs describeTopic(const std::string& topic, Kafka& client);
KafkaConfigs describeAnyBroker(Kafka& client);
/// The replication factor of the first partition; 0: the topic is not found.
int replicasOf(const std::string& topic, Kafka& client);

/// For each partition, whether it has a leader. Error::Kind::NotFound: there is no such topic.
Result<QList<bool>> findTopic(const std::string& topic, Kafka& client);

/// The end of each partition. A consumer gets the last stable offset, a producer the end of all records.
Result<KafkaEnds> endsOf(const std::string& topic, Kafka& client);
/// RD_KAFKA_OFFSET_BEGINNING or RD_KAFKA_OFFSET_END of the first partition, as a number.
Result<std::int64_t> offsetOf(const std::string& topic, std::int64_t which, Kafka& client);

/// Checks that both topics exist, and that the position would not be deleted for its age. Returns the most
/// bytes that the topic of the messages takes in one batch; none: the brokers do not report it.
Result<std::optional<std::int64_t>> checkTopics(const BridgeSettings& settings, Kafka& client);

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
//
// The settings of a Kafka bridge in the configuration file, and the librdkafka properties derived from them.
//
// librdkafka knows many properties by several names. So the bridge sets its defaults first, then what the
// file says, and last what exactly-once rests on: no spelling in the file can replace that.
#pragma once

#include "app/bridge/kafka/Kafka.h"

namespace dsmsg::bridge {

/// For the client that writes. `batchMax` is the most bytes that the topic takes in one batch.
KafkaProperties producerProperties(const BridgeSettings& settings, std::int64_t batchMax);
/// For the client that reads positions, and describes and creates topics.
KafkaProperties readerProperties(const BridgeSettings& settings);

/// Checks that librdkafka has the property, that the value is valid, and that the user may set it.
Result<void> checkKafkaProperty(const std::string& name, const std::string& value);
/// Whether Kafka allows the names, and the properties go together.
Result<void> checkKafkaSettings(const BridgeSettings& settings);

} // namespace dsmsg::bridge

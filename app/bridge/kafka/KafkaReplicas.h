// SPDX-License-Identifier: GPL-3.0-or-later
//
// How many replicas the topics of a bridge should have. Kafka's default is one, also with many brokers. A
// position with one replica stops the bridge while that broker is down, and is lost with its disk.
#pragma once

#include "app/bridge/kafka/Kafka.h"

namespace dsmsg::bridge {

struct KafkaReplicas
{
    static constexpr int usual = 3;

    int count = usual;
    int inSync = 2; ///< min.insync.replicas
};

/// The defaults of KafkaReplicas, or the higher numbers of the brokers' defaults or of the messages' topic.
KafkaReplicas wantedReplicas(const BridgeSettings& settings, Kafka& client);

/// A warning if the position has fewer replicas than the messages. Empty: it has enough, or that is unknown.
std::string whyPositionIsWeak(const BridgeSettings& settings, Kafka& client);

} // namespace dsmsg::bridge

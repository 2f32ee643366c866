# SPDX-License-Identifier: GPL-3.0-or-later
pkg_check_modules(rdkafka REQUIRED IMPORTED_TARGET rdkafka)
target_link_libraries(dsmsg-bridge PRIVATE PkgConfig::rdkafka)
target_sources(dsmsg-bridge PRIVATE
  kafka/Kafka.cpp kafka/Kafka.h
  kafka/KafkaCreate.cpp kafka/KafkaCreate.h
  kafka/KafkaEngine.cpp
  kafka/KafkaHistory.cpp kafka/KafkaHistory.h
  kafka/KafkaLimits.cpp kafka/KafkaLimits.h
  kafka/KafkaPosition.cpp kafka/KafkaPosition.h
  kafka/KafkaReplicas.cpp kafka/KafkaReplicas.h
  kafka/KafkaSettings.cpp kafka/KafkaSettings.h
  kafka/KafkaTarget.cpp kafka/KafkaTarget.h
  kafka/KafkaTopics.cpp kafka/KafkaTopics.h
  kafka/KafkaTransaction.cpp kafka/KafkaTransaction.h)

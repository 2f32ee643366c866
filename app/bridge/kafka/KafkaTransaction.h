// SPDX-License-Identifier: GPL-3.0-or-later
//
// One transaction: messages as records of a topic, and the checkpoint behind them. The key of a record is the
// message's recipient or its key, so all messages that share it are in one partition, in their order.
//
// A transaction that is not committed closes its producer. When the next producer begins, Kafka aborts the
// transaction, or completes it if its commit had got through. librdkafka's own abort would need a new epoch
// after most refusals, which not all brokers give.
#pragma once

#include "app/bridge/kafka/KafkaPosition.h"

namespace dsmsg::bridge {

/// A message in a transaction.
struct KafkaRecord
{
    const client::Message* message = nullptr;
    std::optional<Milliseconds> age{}; ///< by its timestamp; none: the record has the present time instead
    KafkaReceipt receipt{};

    /// The size without Kafka's framing, so a batch with this record is larger.
    std::int64_t bytes() const;
};

class KafkaTransaction
{
public:
    KafkaTransaction(Kafka& producer, const BridgeSettings& settings, std::vector<KafkaRecord> records);
    ~KafkaTransaction();
    KafkaTransaction(const KafkaTransaction&) = delete;
    KafkaTransaction& operator=(const KafkaTransaction&) = delete;

    /// Begins the transaction, sends its records, and waits until the brokers have answered for all.
    KafkaCode write(const KafkaCheckpoint& checkpoint);
    KafkaCode commit();

    const std::vector<KafkaRecord>& records() const { return records_; }
    const KafkaReceipt& checkpoint() const { return checkpoint_; }
    /// Explains a code that write() or commit() has returned.
    Error errorOf(KafkaCode code);

private:
    KafkaCode add(KafkaRecord& record);
    KafkaCode add(const KafkaCheckpoint& checkpoint);
    KafkaCode flush();
    KafkaCode causeInReceipts() const;
    KafkaCode reasonOf(KafkaCode code);

    Kafka& producer_;
    const std::string topic_;
    const std::string positions_;
    const bool prefersKey_;            ///< a record's key is the message's key, if it has one
    std::vector<KafkaRecord> records_; ///< librdkafka points into it while the producer is open
    KafkaReceipt checkpoint_;
    bool isCommitted_ = false;
};

} // namespace dsmsg::bridge

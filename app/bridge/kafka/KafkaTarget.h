// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages become records of a topic, in transactions that the bridge's position is part of.
//
// After any failure the bridge makes a new producer. Kafka then completes or aborts the open transaction, and
// the position shows which.
#pragma once

#include "app/bridge/Target.h"
#include "app/bridge/kafka/KafkaHistory.h"
#include "app/bridge/kafka/KafkaLimits.h"

namespace dsmsg::bridge {

class KafkaTarget final : public Target
{
public:
    explicit KafkaTarget(const BridgeSettings& settings);

    Result<Claim> claim() override;
    Result<void> renewClaim() override;
    Result<std::optional<Position>> open() override;
    Result<void> store(const QList<client::Message>& messages, const Position& next) override;
    Result<void> setAside(const client::Message& message, const QString& reason,
                          const Position& next) override;
    Result<quint64> look() override;
    void close() override;

private:
    using Stored = std::optional<KafkaCheckpoint>;

    Result<void> openReader();
    Result<Stored> connect();
    Result<void> reconnect();
    Result<void> seeEnds();
    Result<void> recover();
    Result<void> write(const QList<client::Message>& messages, KafkaCheckpoint next);
    Result<void> checkPosition();
    Result<void> compare(const Stored& found) const;
    Error whyFenced();
    void settle();
    quint64 setAsideCount() const { return stored_ ? stored_->setAside : 0; }

    const BridgeSettings settings_;
    const std::string topic_;
    const std::string name_;  ///< of the bridge at Kafka
    QDeadlineTimer deadline_; ///< of the present call
    Kafka producer_{deadline_};
    Kafka reader_{deadline_}; ///< open only while it is needed
    KafkaLimits limits_;
    KafkaHistory history_;
    Stored stored_;                 ///< what Kafka has, as far as the bridge knows
    std::int64_t positionsEnd_ = 0; ///< the end of the positions' topic when stored_ was its last checkpoint
    qsizetype partitions_ = 0;      ///< of the topic of the messages; 0: not known yet
    bool hasOpened_ = false;
};

} // namespace dsmsg::bridge

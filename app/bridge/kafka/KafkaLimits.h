// SPDX-License-Identifier: GPL-3.0-or-later
//
// The limits of a topic, learned from its refusals: the bridge may lack the permission to ask, and Kafka
// refuses a whole batch without naming the record at fault. Each refusal halves a limit, so a few are enough
// for all later pages. The limits expire, because those of the topic may have been raised.
#pragma once

#include <QHash>

#include "app/bridge/kafka/KafkaTransaction.h"

namespace dsmsg::bridge {

class KafkaLimits
{
public:
    /// The batch size limit in bytes for a new producer. `told`: the topic's limit, as brokers report it.
    std::int64_t chooseBatchMax(std::optional<std::int64_t> told);
    /// Makes a record of each message. It gets the present time if the topic would refuse the message's.
    std::vector<KafkaRecord> recordsOf(const QList<client::Message>& messages);
    /// Error::Kind::Refused: a message is known to be too large, or one transaction cannot hold them all.
    Result<void> admit(const QList<client::Message>& messages) const;

    /// Learns from the receipts of a transaction that has failed with `code`. Returns whether another attempt
    /// would end differently.
    bool learn(KafkaCode code, const std::vector<KafkaRecord>& records, const std::string& topic);
    /// Adapt the size of transactions, which must meet a deadline on a slow link or under a quota too. A
    /// failure halves the size, and a quick success doubles it.
    void noteFailure(const QList<client::Message>& messages);
    void noteSuccess(Milliseconds took);
    /// Forgets which messages are too large: after the bridge starts over, a seq may mean another message.
    void forgetMessages() { tooLarge_.clear(); }
    void forgetMessage(quint64 seq) { tooLarge_.remove(seq); }

private:
    struct Learned
    {
        std::optional<std::int64_t> batchMax;
        Milliseconds ageMax = Milliseconds::max(); ///< a timestamp must be younger
        bool takesFuture = true;
    };
    static constexpr std::int64_t anyPage = std::int64_t{1} << 30;

    void forgetOldLimits();
    void learnSizes(const std::vector<const KafkaRecord*>& refused, const std::string& topic);
    bool learnTimes(const std::vector<const KafkaRecord*>& refused);

    Learned learned_;
    QDeadlineTimer validity_;   ///< of learned_
    std::int64_t batchMax_ = 1; ///< of the present producer
    std::int64_t transactionMax_ = anyPage;
    QHash<quint64, std::string> tooLarge_; ///< reasons by seq, of messages of the present page
};

} // namespace dsmsg::bridge

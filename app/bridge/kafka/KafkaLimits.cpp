// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/kafka/KafkaLimits.h"

#include <QDateTime>
#include <algorithm>
#include <map>

namespace dsmsg::bridge {

namespace {

constexpr std::int64_t usualBatchMax = 1'000'000; ///< librdkafka's default, a little below Kafka's
constexpr Milliseconds learnedLimitsLast = std::chrono::minutes(10);
constexpr Milliseconds quickTransaction{2000};
/// The least usable limit on a timestamp's age. Below it the transit time matters as much as the age, so all
/// records get the present time.
constexpr Milliseconds ageLimitMin{1000};
constexpr double timestampMaxMs = 1e15; ///< far below the 64-bit limit

std::int64_t bytesOfPage(const QList<client::Message>& messages)
{
    std::int64_t bytes = 0;
    for (const client::Message& message : messages)
        bytes += KafkaRecord{&message}.bytes();
    return bytes;
}

std::string whyTooLarge(const KafkaRecord& record, const std::string& topic)
{
    const char* limit = record.receipt.error == RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE ? "segment.bytes"
                                                                                        : "max.message.bytes";
    return "Kafka: the record, with a payload of " + std::to_string(record.message->payload.size()) +
           (record.message->headers.isEmpty() ? " bytes" : " bytes and its headers") + ", is larger than " +
           (record.receipt.partition < 0 ? "the bridge's property message.max.bytes"
                                         : limit + (" of topic " + topic)) +
           ". Raise that";
}

} // namespace

void KafkaLimits::forgetOldLimits()
{
    if (validity_.hasExpired())
        learned_ = {};
}

std::int64_t KafkaLimits::chooseBatchMax(std::optional<std::int64_t> told)
{
    forgetOldLimits();
    batchMax_ =
        std::min({usualBatchMax, told.value_or(usualBatchMax), learned_.batchMax.value_or(usualBatchMax)});
    return batchMax_;
}

std::vector<KafkaRecord> KafkaLimits::recordsOf(const QList<client::Message>& messages)
{
    forgetOldLimits();
    const std::int64_t nowMs = QDateTime::currentMSecsSinceEpoch();
    std::vector<KafkaRecord> records;
    records.reserve(static_cast<std::size_t>(messages.size()));
    for (const client::Message& message : messages) {
        KafkaRecord& record = records.emplace_back(KafkaRecord{&message});
        // Kafka has no times before 1970: -1 means "none", and Java's clients refuse the others.
        const double sentMs = message.correctedTs * 1000;
        if (!(sentMs >= 1 && sentMs < timestampMaxMs))
            continue;
        const Milliseconds age(nowMs - static_cast<std::int64_t>(sentMs));
        if (age < Milliseconds(0) ? learned_.takesFuture : age < learned_.ageMax)
            record.age = age;
    }
    return records;
}

Result<void> KafkaLimits::admit(const QList<client::Message>& messages) const
{
    for (const client::Message& message : messages) {
        if (const auto reason = tooLarge_.constFind(message.seq); reason != tooLarge_.cend())
            return Error{Error::Kind::Refused, *reason};
    }
    if (messages.size() > 1 && transactionMax_ < anyPage && bytesOfPage(messages) > transactionMax_)
        return Error{Error::Kind::Refused, "Kafka: too many messages for one transaction"};
    return {};
}

bool KafkaLimits::learn(KafkaCode code, const std::vector<KafkaRecord>& records, const std::string& topic)
{
    const bool isSize =
        code == RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE || code == RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE;
    if (!isSize && code != RD_KAFKA_RESP_ERR_INVALID_TIMESTAMP)
        return false;
    std::map<std::int32_t, std::vector<const KafkaRecord*>> refused; // a batch is for one partition
    for (const KafkaRecord& record : records) {
        if (record.receipt.error == code)
            refused[record.receipt.partition].push_back(&record);
    }
    bool hasLearned = false;
    for (const auto& [partition, ofPartition] : refused) {
        if (isSize)
            learnSizes(ofPartition, topic);
        hasLearned |= isSize || learnTimes(ofPartition);
    }
    if (hasLearned)
        validity_.setRemainingTime(learnedLimitsLast);
    return hasLearned;
}

/// Marks the refused records that are too large, or else halves the batch size. A record is at fault only if
/// it was alone in its batch. librdkafka puts no second record into a batch that would pass batch.size,
/// counted before compression.
void KafkaLimits::learnSizes(const std::vector<const KafkaRecord*>& refused, const std::string& topic)
{
    std::int64_t bytes = 0;
    bool isExplained = false;
    for (const KafkaRecord* record : refused) {
        bytes += record->bytes();
        if (refused.size() == 1 || record->bytes() >= batchMax_) {
            tooLarge_.insert(record->message->seq, whyTooLarge(*record, topic));
            isExplained = true;
        }
    }
    if (!isExplained)
        learned_.batchMax = std::max<std::int64_t>(
            1, std::min(learned_.batchMax.value_or(batchMax_), std::min(bytes, batchMax_) / 2));
}

bool KafkaLimits::learnTimes(const std::vector<const KafkaRecord*>& refused)
{
    std::optional<Milliseconds> oldest;
    for (const KafkaRecord* record : refused) {
        if (record->age && *record->age < Milliseconds(0)) {
            learned_.takesFuture = false;
            return true;
        }
        oldest = std::max(oldest, record->age);
    }
    if (oldest)
        learned_.ageMax = *oldest < ageLimitMin ? Milliseconds(0) : std::min(learned_.ageMax, *oldest / 2);
    return oldest.has_value();
}

void KafkaLimits::noteFailure(const QList<client::Message>& messages)
{
    if (messages.size() > 1)
        transactionMax_ = bytesOfPage(messages) / 2 + 1;
}

void KafkaLimits::noteSuccess(Milliseconds took)
{
    if (took < quickTransaction)
        transactionMax_ = std::min(anyPage, transactionMax_ * 2);
}

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/kafka/KafkaTransaction.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>

namespace dsmsg::bridge {

namespace {

constexpr Milliseconds flushMax{20'000};
constexpr Milliseconds flushSlice{250};

rd_kafka_vu_t bytesField(rd_kafka_vtype_t field, const QByteArray& value)
{
    return {.vtype = field,
            .u = {.mem = {const_cast<char*>(value.constData()), static_cast<std::size_t>(value.size())}}};
}

rd_kafka_vu_t headerField(const char* name, const QByteArray& value)
{
    return {.vtype = RD_KAFKA_VTYPE_HEADER, .u = {.header = {name, value.constData(), value.size()}}};
}

/// The name of a message's header in a record. A name that the bridge uses gets a prefix, because consumers
/// take the last header of a name. The character 0, at which librdkafka would stop, becomes U+2400.
QByteArray nameInRecord(QString name, const QRegularExpression& reserved)
{
    if (name.contains(reserved))
        name.prepend(QLatin1String("header."));
    return name.replace(QChar(0), QChar(0x2400)).toUtf8();
}

/// Whether `code` is an error of this record, and not just the result of another record's failure.
bool isCause(KafkaCode code)
{
    return code && code != RD_KAFKA_RESP_ERR__IN_PROGRESS && code != RD_KAFKA_RESP_ERR__PURGE_QUEUE &&
           code != RD_KAFKA_RESP_ERR__PURGE_INFLIGHT && code != RD_KAFKA_RESP_ERR__STATE &&
           code != RD_KAFKA_RESP_ERR__FATAL && code != RD_KAFKA_RESP_ERR_INVALID_PRODUCER_EPOCH;
}

} // namespace

std::int64_t KafkaRecord::bytes() const
{
    std::int64_t sum = message->payload.size() + message->recipient.size() + message->msgId.size() +
                       message->sender.size() + message->key.size();
    for (const auto& [name, text] : message->headers)
        sum += name.size() + text.size();
    return sum;
}

KafkaTransaction::KafkaTransaction(Kafka& producer, const BridgeSettings& settings,
                                   std::vector<KafkaRecord> records)
    : producer_(producer)
    , topic_(settings.option("topic").toStdString())
    , positions_(kafkaName(settings))
    , prefersKey_(settings.option("record-key") == u"key")
    , records_(std::move(records))
{
}

KafkaTransaction::~KafkaTransaction()
{
    if (!isCommitted_)
        producer_.close();
}

KafkaCode KafkaTransaction::write(const KafkaCheckpoint& checkpoint)
{
    KafkaCode code = codeOf(rd_kafka_begin_transaction(producer_.get()));
    for (auto record = records_.begin(); record != records_.end() && !code; ++record)
        code = add(*record);
    if (!code)
        code = add(checkpoint);
    const KafkaCode flushed = flush(); // also after a failure, because the receipts tell its cause
    if (const KafkaCode cause = causeInReceipts())
        return cause;
    const bool isWritten =
        !checkpoint_.error &&
        std::ranges::none_of(records_, [](const KafkaRecord& record) { return record.receipt.error; });
    if (isWritten)
        return RD_KAFKA_RESP_ERR_NO_ERROR;
    return reasonOf(code ? code : flushed ? flushed : RD_KAFKA_RESP_ERR__INCONSISTENT);
}

/// Waits for the receipts of the records. After a failure it waits only one more flushSlice, for answers in
/// flight: librdkafka may hold the other records back until their timeout.
KafkaCode KafkaTransaction::flush()
{
    const QDeadlineTimer deadline(producer_.waitMs(flushMax));
    for (bool hasFailed = false;;) {
        const KafkaCode code = rd_kafka_flush(producer_.get(), flushSlice.count());
        if (!code || hasFailed || deadline.hasExpired())
            return code;
        hasFailed = causeInReceipts() || reasonOf(RD_KAFKA_RESP_ERR_NO_ERROR);
    }
}

KafkaCode KafkaTransaction::causeInReceipts() const
{
    if (isCause(checkpoint_.error))
        return checkpoint_.error;
    for (const KafkaRecord& record : records_) {
        if (isCause(record.receipt.error))
            return record.receipt.error;
    }
    return RD_KAFKA_RESP_ERR_NO_ERROR;
}

KafkaCode KafkaTransaction::commit()
{
    const KafkaCode code = codeOf(rd_kafka_commit_transaction(producer_.get(), producer_.waitMs()));
    isCommitted_ = !code;
    return code ? reasonOf(code) : code;
}

/// Why the transaction has failed in the background, else `code`. Only trying to begin another one tells.
KafkaCode KafkaTransaction::reasonOf(KafkaCode code)
{
    const KafkaCode reason = codeOf(rd_kafka_begin_transaction(producer_.get()));
    return isCause(reason) && reason != RD_KAFKA_RESP_ERR__CONFLICT ? reason : code;
}

KafkaCode KafkaTransaction::add(KafkaRecord& record)
{
    const client::Message& message = *record.message;
    // An empty array still has an address. So an empty recipient is a key, which is hashed like any other.
    const QByteArray recipient = message.recipient.toUtf8();
    const QByteArray id = message.msgId.toUtf8();
    const QByteArray seq = QByteArray::number(message.seq);
    const QByteArray sender = message.sender.toUtf8();
    const QByteArray key = message.key.toUtf8();
    const QByteArray time = QByteArray::number(message.correctedTs, 'f', 6);
    // For 0 librdkafka takes the present time.
    const std::int64_t timestamp = record.age ? static_cast<std::int64_t>(message.correctedTs * 1000) : 0;
    std::vector fields = {
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_TOPIC, .u = {.cstr = topic_.c_str()}},
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_MSGFLAGS, .u = {.i = RD_KAFKA_MSG_F_COPY}},
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_OPAQUE, .u = {.ptr = &record.receipt}},
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_TIMESTAMP, .u = {.i64 = timestamp}},
        bytesField(RD_KAFKA_VTYPE_KEY, prefersKey_ && !key.isEmpty() ? key : recipient),
        bytesField(RD_KAFKA_VTYPE_VALUE, message.payload),
        headerField("msg_id", id),
        headerField("seq", seq),
        headerField("sender", sender),
        headerField("sent_at", time),
    };
    if (!key.isEmpty())
        fields.push_back(headerField("key", key));
    if (prefersKey_) // the record's key may then not be the recipient
        fields.push_back(headerField("recipient", recipient));
    static const QRegularExpression reserved(
        QStringLiteral(R"(^(header\.)*(msg_id|seq|sender|sent_at|key)\z)"));
    static const QRegularExpression withRecipient(reserved.pattern() +
                                                  QStringLiteral(R"(|^(header\.)*recipient\z)"));
    std::vector<std::pair<QByteArray, QByteArray>> headers; // the fields point into it
    for (const auto& [name, text] : message.headers)
        headers.emplace_back(nameInRecord(name, prefersKey_ ? withRecipient : reserved), text.toUtf8());
    for (const auto& [name, text] : headers)
        fields.push_back(headerField(name.constData(), text));
    const KafkaCode code = codeOf(rd_kafka_produceva(producer_.get(), fields.data(), fields.size()));
    if (code)
        record.receipt.error = code;
    return code;
}

KafkaCode KafkaTransaction::add(const KafkaCheckpoint& checkpoint)
{
    const QByteArray key = checkpoint.key(positions_);
    const QByteArray value = checkpoint.value();
    const std::array fields = {
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_TOPIC, .u = {.cstr = positions_.c_str()}},
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_PARTITION, .u = {.i32 = 0}},
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_MSGFLAGS, .u = {.i = RD_KAFKA_MSG_F_COPY}},
        rd_kafka_vu_t{.vtype = RD_KAFKA_VTYPE_OPAQUE, .u = {.ptr = &checkpoint_}},
        bytesField(RD_KAFKA_VTYPE_KEY, key),
        bytesField(RD_KAFKA_VTYPE_VALUE, value),
    };
    const KafkaCode code = codeOf(rd_kafka_produceva(producer_.get(), fields.data(), fields.size()));
    if (code)
        checkpoint_.error = code;
    return code;
}

Error KafkaTransaction::errorOf(KafkaCode code)
{
    if (checkpoint_.error == code)
        return producer_.errorOf(code, "write the position to topic " + positions_, "Write on it");
    if (std::ranges::any_of(records_,
                            [&](const KafkaRecord& record) { return record.receipt.error == code; }))
        return producer_.errorOf(code, "write to topic " + topic_, "Write on it");
    return producer_.errorOf(code, "write to the topics " + topic_ + " and " + positions_, "Write on both");
}

} // namespace dsmsg::bridge

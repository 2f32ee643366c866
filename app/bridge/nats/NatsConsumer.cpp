// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/nats/NatsConsumer.h"

namespace dsmsg::bridge {

namespace {

constexpr qsizetype messagesAtOnce = 1000;
constexpr qsizetype bytesAtOnce = 4'000'000;
constexpr std::int64_t firstWaitMs = 200;
constexpr std::chrono::seconds receivingMax{2};
constexpr std::chrono::seconds heartbeat{2};

/// False if the subject is cut at a character 0. libnats keeps the reply directly behind the whole subject.
bool hasWholeSubject(const natsMsg* message)
{
    const QByteArrayView subject(natsMsg_GetSubject(message));
    return subject.end() + 1 == natsMsg_GetReply(message);
}

/// Restores a block of headers that libnats has parsed in place, as it does for a message without a payload.
/// It overwrites the colon behind each name, and the byte behind each value, with the character 0.
void undoParsing(QByteArray& block)
{
    bool isInName = true;
    for (char& byte : block.replace(QByteArrayView("\0\n", 2), QByteArrayView("\r\n"))) {
        if (byte == '\0')
            byte = isInName ? ':' : ' ';
        isInName = byte == '\n' || (isInName && byte != ':');
    }
}

/// The header lines as they were published. The functions of libnats lose their order, and take the next line
/// for the value of a header that has none. So this reads the block that libnats keeps between the reply and
/// the payload, with a character 0 on each side. None: something else is there.
std::optional<QByteArray> headersOf(const natsMsg* message)
{
    const char* const begin = QByteArrayView(natsMsg_GetReply(message)).end() + 1;
    const char* const payload = natsMsg_GetData(message);
    if (payload == begin)
        return QByteArray();
    if (payload < begin || qstrncmp(begin, "NATS/", 5) != 0)
        return std::nullopt;
    QByteArray block(begin, payload - 1 - begin);
    if (natsMsg_GetDataLength(message) == 0)
        undoParsing(block);
    return natsHeaderLines(block);
}

} // namespace

NatsConsumer::NatsConsumer(Nats& nats, const NatsStream& stream)
    : nats_(nats)
    , stream_(stream)
{
}

Result<void> NatsConsumer::open(quint64 after, const QByteArray& filter)
{
    if (hasLost_) {
        auto first = stream_.firstFrom(after + 1, filter);
        if (!first)
            return first.error();
        first_ = std::move(*first);
    }
    jsSubOptions options;
    jsSubOptions_Init(&options);
    options.Config.AckPolicy = js_AckNone;
    options.Config.FlowControl = true;
    options.Config.Heartbeat = std::chrono::nanoseconds(heartbeat).count();
    auto subscription = stream_.subscribe((first_ ? first_->sequence : after) + 1, filter, options);
    if (!subscription)
        return subscription.error();
    subscription_ = std::move(*subscription);
    natsSubscription_SetPendingLimits(subscription_.get(), -1, -1); // flow control bounds the backlog
    delivered_ = 0;
    hasLost_ = false;
    return {};
}

void NatsConsumer::close()
{
    nats_.close();
    subscription_.reset();
    first_.reset();
    trouble_.reset();
}

Error NatsConsumer::stalled()
{
    hasLost_ = true;
    return nats_.failure(NATS_MISMATCH, "the stream " + stream_.name().toStdString());
}

NatsFound NatsConsumer::receiveOne(std::int64_t waitMs)
{
    natsMsg* received = nullptr;
    natsStatus status = natsSubscription_NextMsg(&received, subscription_.get(), waitMs);
    const NatsMessage message(received);
    if (status == NATS_TIMEOUT)
        return {std::nullopt};
    if (status == NATS_NO_RESPONDERS || status == NATS_MISMATCH)
        return stalled();
    jsMsgMetaData* data = nullptr;
    if (status == NATS_OK)
        status = natsMsg_GetMetaData(&data, received);
    const std::unique_ptr<jsMsgMetaData, Destroyer<jsMsgMetaData_Destroy>> owned(data);
    if (status != NATS_OK)
        return nats_.failure(status, "the messages of the stream " + stream_.name().toStdString());
    if (data->Sequence.Consumer != ++delivered_)
        return stalled();
    const auto headers = headersOf(received);
    if (!headers || !hasWholeSubject(received)) {
        if (auto fetched = stream_.at(data->Sequence.Stream); !fetched || *fetched)
            return fetched;
    }
    return {NatsStored{data->Sequence.Stream, data->Timestamp, natsMsg_GetSubject(received),
                       headers.value_or(QByteArray()),
                       QByteArray(natsMsg_GetData(received), natsMsg_GetDataLength(received))}};
}

Result<QList<NatsStored>> NatsConsumer::receive()
{
    deliveredBefore_ = delivered_;
    if (trouble_)
        return *trouble_;
    if (first_)
        return QList{*std::exchange(first_, std::nullopt)};
    QList<NatsStored> messages;
    const QDeadlineTimer deadline(receivingMax);
    for (qsizetype bytes = 0;
         messages.size() < messagesAtOnce && bytes < bytesAtOnce && !deadline.hasExpired();) {
        auto message = receiveOne(messages.isEmpty() ? firstWaitMs : 0);
        if (!message && messages.isEmpty())
            return message.error();
        if (!message)
            trouble_ = message.error();
        if (!message || !*message)
            break;
        bytes += (*message)->payload.size() + (*message)->headers.size();
        messages << std::move(**message);
    }
    return messages;
}

Result<quint64> NatsConsumer::waiting() const
{
    jsConsumerInfo* info = nullptr;
    const natsStatus status = natsSubscription_GetConsumerInfo(&info, subscription_.get(), nullptr, nullptr);
    if (status != NATS_OK)
        return nats_.failure(status, "the consumer of the stream " + stream_.name().toStdString());
    const quint64 pending = info->NumPending;
    jsConsumerInfo_Destroy(info);
    int received = 0;
    natsSubscription_GetPending(subscription_.get(), &received, nullptr);
    return pending + quint64(received) + (first_ ? 1 : 0);
}

} // namespace dsmsg::bridge

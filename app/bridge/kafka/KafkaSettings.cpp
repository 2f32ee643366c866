// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/kafka/KafkaSettings.h"

#include <QRegularExpression>
#include <algorithm>
#include <map>
#include <string_view>

namespace dsmsg::bridge {

namespace {

bool beginsWithOneOf(std::string_view name, std::initializer_list<std::string_view> beginnings)
{
    return std::ranges::any_of(beginnings, [&](std::string_view one) { return name.starts_with(one); });
}

KafkaProperties commonProperties(const BridgeSettings& settings, KafkaProperties defaults)
{
    KafkaProperties all = std::move(defaults);
    all.emplace_back("client.id", "dsmsg-bridge");
    for (const auto& [name, value] : settings.properties.asKeyValueRange())
        all.emplace_back(name.toStdString(), value.toStdString());
    all.insert(all.end(), {{"bootstrap.servers", settings.option("brokers").toStdString()},
                           // Automatically created topics would lack the settings of KafkaCreate.cpp.
                           {"allow.auto.create.topics", "false"},
                           // Logs and statistics would pile up in librdkafka's queues.
                           {"log.queue", "false"},
                           {"statistics.interval.ms", "0"}});
    return all;
}

/// The form in which Kafka compares the names of topics for collisions: "." and "_" are equal.
QString collisionFormOf(QString topic)
{
    return topic.replace(u'.', u'_');
}

bool isTopicName(const QString& name)
{
    return QRegularExpression(QStringLiteral(R"(\A(?!\.\.?\z)[A-Za-z0-9._-]{1,249}\z)"))
        .match(name)
        .hasMatch();
}

/// Checks that the properties go together, which librdkafka does only when it makes a client. The trial
/// client gets no address and no credentials, so it connects to nothing.
Result<void> tryTogether(rd_kafka_type_t type, KafkaProperties properties)
{
    std::erase_if(properties, [](const auto& property) {
        return beginsWithOneOf(property.first, {"bootstrap.", "security.", "ssl.", "sasl.", "enable.sasl."});
    });
    const QDeadlineTimer deadline(Kafka::timeout);
    return Kafka(deadline).open(type, properties);
}

} // namespace

KafkaProperties producerProperties(const BridgeSettings& settings, std::int64_t batchMax)
{
    KafkaProperties all = commonProperties(
        settings,
        {// The topic's own limit counts, not a second one here.
         {"message.max.bytes", "100000000"},
         // A transaction waits for its records anyway; this makes them a third faster than the default of 5
         // ms.
         {"linger.ms", "1"},
         // With endless retries a refusal, as for missing replicas, ends as a timeout without its reason.
         {"retries", "10"}});
    const qint64 wanted = settings.properties.value(QStringLiteral("batch.size")).toLongLong(nullptr, 0);
    all.insert(all.end(),
               {{"transactional.id", kafkaName(settings)},
                // Java's producers choose the same partition for a key.
                {"partitioner", "murmur2"},
                {"batch.size", std::to_string(wanted > 0 ? std::min<qint64>(wanted, batchMax) : batchMax)},
                // The queue never holds more than one page of messages, and must have room for any page.
                {"queue.buffering.max.messages", "100000"},
                {"queue.buffering.max.kbytes", "1048576"},
                {"delivery.report.only.error", "false"},
                // This client asks where partitions end, and an open transaction must not hide the end.
                {"isolation.level", "read_uncommitted"}});
    return all;
}

KafkaProperties readerProperties(const BridgeSettings& settings)
{
    KafkaProperties all = commonProperties(settings, {});
    // The reader joins no group, asks the leader and not a follower, and has sizes and waits of its own.
    std::erase_if(all, [](const auto& property) {
        return beginsWithOneOf(property.first,
                               {"group.", "session.", "max.poll.", "client.rack", "fetch.", "queued.",
                                "max.partition.fetch.", "message.max.bytes", "receive.message.max.bytes"});
    });
    all.insert(all.end(), {{"isolation.level", "read_committed"},
                           {"enable.partition.eof", "true"},
                           // A jump to the end would look like a topic without a position.
                           {"auto.offset.reset", "error"},
                           {"fetch.wait.max.ms", "10"}});
    return all;
}

Result<void> checkKafkaProperty(const std::string& name, const std::string& value)
{
    // Properties that the user may set only to the bridge's own value.
    const std::map<std::string, QStringList> fixed = {
        {"acks", {QStringLiteral("all"), QStringLiteral("-1")}},
        {"request.required.acks", {QStringLiteral("all"), QStringLiteral("-1")}},
        {"enable.idempotence", {QStringLiteral("true")}},
        {"partitioner", {QStringLiteral("murmur2")}},
        {"queuing.strategy", {QStringLiteral("fifo")}},
        {"isolation.level", {QStringLiteral("read_committed")}},
        {"allow.auto.create.topics", {QStringLiteral("false")}},
        {"transactional.id", {}},
        {"enable.partition.eof", {}},
        {"delivery.report.only.error", {}}};
    if ((name + value).contains('\0'))
        return Error{Error::Kind::Invalid, "a property cannot contain a null character; remove it"};
    if (name == "bootstrap.servers" || name == "metadata.broker.list")
        return Error{Error::Kind::Invalid, name + " is the setting \"brokers\" of the bridge"};
    // These load foreign code, put other brokers in the place of the real ones, or signal the program.
    const bool isForeign = beginsWithOneOf(name, {"plugin.", "test.", "ut_", "internal."});
    const auto own = fixed.find(name.starts_with("topic.") ? name.substr(name.find('.') + 1) : name);
    if (isForeign ||
        (own != fixed.end() && !own->second.contains(QString::fromStdString(value), Qt::CaseInsensitive)))
        return Error{Error::Kind::Invalid,
                     name + " cannot be changed: exactly-once, ordered delivery depends on it"};
    return tryKafkaProperty(name, value);
}

Result<void> checkKafkaSettings(const BridgeSettings& settings)
{
    const QString topic = settings.option("topic");
    const QString positions = QString::fromStdString(kafkaName(settings));
    const std::string rule = ": a topic has at most 249 ASCII letters, digits, \".\", \"_\" and \"-\"";
    if (!isTopicName(topic))
        return Error{Error::Kind::Invalid, "Kafka does not allow the topic " + topic.toStdString() + rule};
    if (!isTopicName(positions))
        return Error{Error::Kind::Invalid,
                     "rename the bridge, whose position would be in " + positions.toStdString() + rule};
    if (collisionFormOf(topic) == collisionFormOf(positions))
        return Error{Error::Kind::Invalid, "the topic " + positions.toStdString() +
                                               " holds the bridge's position; choose another one"};
    if (beginsWithOneOf(topic.toStdString(), {"__consumer_offsets", "__transaction_state",
                                              "__share_group_state", "__cluster_metadata"}))
        return Error{Error::Kind::Invalid,
                     "the topic " + topic.toStdString() + " is Kafka's own; choose another one"};
    if (const QString field = settings.option("record-key"); field != u"recipient" && field != u"key")
        return Error{Error::Kind::Invalid, R"(record-key must be "recipient" or "key")"};
    if (auto tried = tryTogether(RD_KAFKA_PRODUCER, producerProperties(settings, 1)); !tried)
        return tried;
    return tryTogether(RD_KAFKA_CONSUMER, readerProperties(settings));
}

} // namespace dsmsg::bridge

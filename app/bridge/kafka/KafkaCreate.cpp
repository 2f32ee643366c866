// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/kafka/KafkaCreate.h"

#include <QThread>
#include <algorithm>
#include <array>

#include "app/bridge/kafka/KafkaReplicas.h"
#include "app/bridge/kafka/KafkaSettings.h"
#include "app/bridge/kafka/KafkaTopics.h"

namespace dsmsg::bridge {

namespace {

constexpr int brokersDefault = -1;
constexpr Milliseconds untilTopicIsSoughtAgain{100};

struct TopicForm
{
    std::string name;
    int partitions = brokersDefault;
    int replicas = brokersDefault;
    KafkaProperties settings{};
};

/// The variants of a topic to try, the preferred one first. Settings are given up before replicas; the last
/// of `settings` is the minimum that the bridge needs. Kafka refuses more replicas than it has brokers,
/// counting those that are down.
std::vector<TopicForm> formsOf(const TopicForm& topic, const KafkaReplicas& wanted,
                               const std::vector<KafkaProperties>& settings)
{
    std::vector<int> counts = {KafkaReplicas::usual, 2, brokersDefault};
    if (wanted.count > KafkaReplicas::usual)
        counts.insert(counts.begin(), wanted.count);
    std::vector<TopicForm> forms;
    for (const int count : counts) {
        for (KafkaProperties variant : settings) {
            if (count >= KafkaReplicas::usual) // with two, no broker could be down
                variant.emplace_back("min.insync.replicas",
                                     std::to_string(std::min(wanted.inSync, count - 1)));
            forms.push_back({topic.name, topic.partitions, count, variant});
        }
        if (count >= KafkaReplicas::usual)
            forms.push_back({topic.name, topic.partitions, count, settings.back()});
    }
    return forms;
}

std::vector<TopicForm> formsOfPositions(const std::string& name, const KafkaReplicas& wanted)
{
    const KafkaProperties plain = {{"cleanup.policy", "compact"}};
    // A segment is compacted when the next one has begun. Confluent Cloud allows no smaller one.
    KafkaProperties small = plain;
    small.emplace_back("segment.bytes", "52428800");
    KafkaProperties safe = small;
    safe.emplace_back("unclean.leader.election.enable", "false");
    return formsOf({name, 1}, wanted, {safe, small, plain});
}

QString commandFor(const TopicForm& topic, const QString& brokers)
{
    QString command =
        QStringLiteral("kafka-topics.sh --bootstrap-server %1 --create --if-not-exists --topic %2")
            .arg(brokers, QString::fromStdString(topic.name));
    if (topic.partitions != brokersDefault)
        command += QStringLiteral(" --partitions %1").arg(topic.partitions);
    if (topic.replicas != brokersDefault)
        command += QStringLiteral(" --replication-factor %1").arg(topic.replicas);
    for (const auto& [name, value] : topic.settings)
        command += QString::fromStdString(" --config " + name + "=" + value);
    return command;
}

/// Error::Kind::Refused: the brokers may accept another variant of the settings.
Result<void> createTopic(const TopicForm& topic, Kafka& client)
{
    const std::string action = "create topic " + topic.name;
    std::array<char, 512> why{};
    const std::unique_ptr<rd_kafka_NewTopic_t, Destroyer<rd_kafka_NewTopic_destroy>> wanted(
        rd_kafka_NewTopic_new(topic.name.c_str(), topic.partitions, topic.replicas, why.data(), why.size()));
    if (wanted == nullptr)
        return Error{Error::Kind::Invalid, "Kafka: cannot " + action + ": " + why.data()};
    for (const auto& [name, value] : topic.settings)
        rd_kafka_NewTopic_set_config(wanted.get(), name.c_str(), value.c_str());
    const KafkaQueue queue(rd_kafka_queue_new(client.get()));
    rd_kafka_NewTopic_t* one = wanted.get();
    rd_kafka_CreateTopics(client.get(), &one, 1,
                          client.adminOptions(RD_KAFKA_ADMIN_OP_CREATETOPICS, Kafka::timeout).get(),
                          queue.get());
    const KafkaEvent event(rd_kafka_queue_poll(queue.get(), client.waitMs(Kafka::callMax)));
    KafkaCode code = event == nullptr ? RD_KAFKA_RESP_ERR__TIMED_OUT : rd_kafka_event_error(event.get());
    if (code == RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE)
        return Error{Error::Kind::Refused, rd_kafka_event_error_string(event.get())};
    if (code)
        return client.errorOf(code, action);
    std::size_t count = 0;
    const auto* results =
        rd_kafka_CreateTopics_result_topics(rd_kafka_event_CreateTopics_result(event.get()), &count);
    code = count == 1 ? rd_kafka_topic_result_error(results[0]) : RD_KAFKA_RESP_ERR__BAD_MSG;
    switch (code) {
    case RD_KAFKA_RESP_ERR_NO_ERROR:
    case RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS:
        return {};
    case RD_KAFKA_RESP_ERR_POLICY_VIOLATION:
    case RD_KAFKA_RESP_ERR_INVALID_CONFIG:
    case RD_KAFKA_RESP_ERR_INVALID_REQUEST:
    case RD_KAFKA_RESP_ERR_INVALID_PARTITIONS:
    case RD_KAFKA_RESP_ERR_INVALID_REPLICATION_FACTOR: {
        const char* said = rd_kafka_topic_result_error_string(results[0]);
        return Error{Error::Kind::Refused, said != nullptr ? said : rd_kafka_err2str(code)};
    }
    default:
        return client.errorOf(code, action, "Create on it, or have the topic created");
    }
}

/// Brokers learn of a new topic a moment after the controller has answered.
template <class Ask>
auto onceVisible(const Kafka& client, Ask ask)
{
    for (;; QThread::msleep(untilTopicIsSoughtAgain.count())) {
        auto answer = ask();
        if (answer || answer.error().kind != Error::Kind::NotFound || client.isLate())
            return answer;
    }
}

/// Returns the command for the accepted variant. A topic that exists needs no permission to create it.
Result<QString> provideTopic(const std::vector<TopicForm>& forms, const QString& brokers, Kafka& client)
{
    const std::string& name = forms.front().name;
    const auto found = findTopic(name, client);
    if (found)
        return commandFor(forms.front(), brokers);
    if (found.error().kind != Error::Kind::NotFound)
        return found.error();
    QStringList reasons;
    for (const TopicForm& form : forms) {
        const auto created = createTopic(form, client);
        if (created)
            return commandFor(form, brokers);
        if (created.error().kind != Error::Kind::Refused)
            return created.error();
        reasons << QString::fromStdString(created.error().text);
    }
    reasons.removeDuplicates();
    return Error{Error::Kind::Invalid, "Kafka: cannot create topic " + name + ": " +
                                           reasons.join(u"; ").toStdString() +
                                           ". Create it with the tools of your provider, like this: " +
                                           commandFor(forms.front(), brokers).toStdString()};
}

} // namespace

Result<QStringList> createTopics(const BridgeSettings& settings)
{
    const QDeadlineTimer deadline(Kafka::callMax);
    Kafka client(deadline);
    if (auto opened = client.open(RD_KAFKA_CONSUMER, readerProperties(settings)); !opened)
        return opened.error();
    const std::string topic = settings.option("topic").toStdString();
    // Fails early if no broker answers, before the optional queries use up the deadline.
    if (const auto found = findTopic(topic, client); !found && found.error().kind != Error::Kind::NotFound)
        return found.error();
    const KafkaReplicas wanted = wantedReplicas(settings, client);
    QStringList commands;
    for (const auto& forms :
         {formsOf({topic}, wanted, {KafkaProperties()}), formsOfPositions(kafkaName(settings), wanted)}) {
        const auto command = provideTopic(forms, settings.option("brokers"), client);
        if (!command)
            return command.error();
        commands << *command;
    }
    if (auto checked = onceVisible(client, [&] { return checkTopics(settings, client); }); !checked)
        return checked.error();
    if (const std::string why = whyPositionIsWeak(settings, client); !why.empty())
        commands << QString::fromStdString("-- Warning: " + why);
    return commands;
}

} // namespace dsmsg::bridge

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/kafka/Kafka.h"

#include <openssl/x509_vfy.h>

#include <algorithm>
#include <array>
#include <thread>
#include <tuple>

namespace dsmsg::bridge {

namespace {

constexpr Milliseconds kafkaCloseMax{2000};
constexpr std::size_t kafkaClosingMax = 16;

using Configuration = std::unique_ptr<rd_kafka_conf_t, Destroyer<rd_kafka_conf_destroy>>;

Result<void> set(rd_kafka_conf_t* configuration, const std::string& name, const std::string& value)
{
    std::array<char, 512> why{};
    if (rd_kafka_conf_set(configuration, name.c_str(), value.c_str(), why.data(), why.size()) ==
        RD_KAFKA_CONF_OK)
        return {};
    return Error{Error::Kind::Invalid, why.data()};
}

void fillReceipt(rd_kafka_t* /*client*/, const rd_kafka_message_t* record, void* /*self*/)
{
    *static_cast<KafkaReceipt*>(record->_private) = {record->err, record->partition,
                                                     record->err ? -1 : record->offset};
}

/// Lets the trusted authority be an intermediate one, as core/base/PartialChain.h does for Qt.
int acceptIntermediate(rd_kafka_t* /*client*/, const char* /*broker*/, std::int32_t /*id*/, int* flaw,
                       int /*depth*/, const char* /*certificate*/, std::size_t /*size*/, char* /*why*/,
                       std::size_t /*whySize*/, void* /*self*/)
{
    if (*flaw == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT)
        *flaw = X509_V_OK;
    return int{*flaw == X509_V_OK};
}

/// Whether the code means that no broker answers. The cause is then in the errors of the connections.
bool isSilence(KafkaCode code)
{
    return code == RD_KAFKA_RESP_ERR__TIMED_OUT || code == RD_KAFKA_RESP_ERR__TRANSPORT ||
           code == RD_KAFKA_RESP_ERR__MSG_TIMED_OUT || code == RD_KAFKA_RESP_ERR__TIMED_OUT_QUEUE ||
           code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN;
}

/// Kafka 4 rejects the SCRAM proof of librdkafka before 2.6.1, and reports it as a wrong password.
std::string adviceOnScram(const std::string& said)
{
#ifdef DSMSG_CORRECTS_SCRAM // by ScramNonce.cpp
    constexpr int firstWithRightProof = 0;
#else
    constexpr int firstWithRightProof = 0x020601ff;
#endif
    if (rd_kafka_version() >= firstWithRightProof ||
        !said.contains("invalid credentials with SASL mechanism SCRAM"))
        return {};
    return std::string(". SCRAM with Kafka 4 also needs librdkafka 2.6.1 or later, and this is ") +
           rd_kafka_version_str() + ": install a later one, or use PLAIN or a certificate over TLS";
}

std::string adviceOn(KafkaCode code, const std::string& right)
{
    if (isSilence(code))
        return "Check that the brokers run, and that \"brokers\" and security.protocol are right";
    switch (code) {
    case RD_KAFKA_RESP_ERR__RESOLVE:
        return "Check that \"brokers\" is right";
    case RD_KAFKA_RESP_ERR__SSL:
        return "Check that security.protocol and the properties ssl.* are right";
    case RD_KAFKA_RESP_ERR__AUTHENTICATION:
    case RD_KAFKA_RESP_ERR_SASL_AUTHENTICATION_FAILED:
        return "Check that the properties sasl.* are right";
    case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
        return "Give the bridge's user the permission (ACL) " + right;
    case RD_KAFKA_RESP_ERR_TRANSACTIONAL_ID_AUTHORIZATION_FAILED:
        return "Give the bridge's user the permissions (ACL) Write and Describe on the transactional id";
    case RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED:
        return "Give the bridge's user the permissions (ACL) that docs/BRIDGE.md names";
    case RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART:
        return "Create what is missing with: dsmsg-bridge --create FILE";
    case RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION:
    case RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE:
        return "Check that the partitions of the topic have leaders";
    case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
        return "Raise max.message.bytes of the topic";
    case RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE:
        return "Raise segment.bytes of the topic";
    case RD_KAFKA_RESP_ERR_INVALID_TIMESTAMP:
        return "Even the current time is refused: set the clocks of the bridge's machine and of the brokers";
    case RD_KAFKA_RESP_ERR_INVALID_RECORD:
        return "Check whether the topic validates schemas; the bridge writes plain JSON";
    case RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS:
    case RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS_AFTER_APPEND:
        return "Start the brokers that are down, or lower min.insync.replicas of the topic";
    case RD_KAFKA_RESP_ERR_CONCURRENT_TRANSACTIONS:
        return "The last transaction cannot end while a partition lacks its leader or min.insync.replicas. "
               "Start the brokers that are down";
    case RD_KAFKA_RESP_ERR_COORDINATOR_NOT_AVAILABLE:
        return "Check that as many brokers run as transaction.state.log.replication.factor demands";
    case RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER:
        return "The partition may have lost records, which the bridge checks next";
    case RD_KAFKA_RESP_ERR_INVALID_TRANSACTION_TIMEOUT:
        return "Lower transaction.timeout.ms";
    case RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE:
        return "The bridge needs brokers that have transactions";
    default:
        return "The brokers' logs may have details";
    }
}

} // namespace

Result<void> Kafka::open(rd_kafka_type_t type, const KafkaProperties& properties)
{
    close();
    if (closing_.size() >= kafkaClosingMax)
        return Error{Error::Kind::Busy,
                     "Kafka: earlier connections do not close. Check that the names of the brokers can "
                     "be resolved, or restart the bridge"};
    trouble_.reset();
    Configuration configuration(rd_kafka_conf_new());
    for (const auto& [name, value] : properties) {
        if (auto done = set(configuration.get(), name, value); !done)
            return Error{done.error().kind, "Kafka: " + done.error().text};
    }
    rd_kafka_conf_set_opaque(configuration.get(), this);
    rd_kafka_conf_set_error_cb(configuration.get(), noteTrouble);
    rd_kafka_conf_set_ssl_cert_verify_cb(configuration.get(), acceptIntermediate);
    if (type == RD_KAFKA_PRODUCER)
        rd_kafka_conf_set_dr_msg_cb(configuration.get(), fillReceipt);
    rd_kafka_conf_set_log_cb(configuration.get(), nullptr); // every important event also arrives as an error
    std::array<char, 512> why{};
    client_ = rd_kafka_new(type, configuration.get(), why.data(), why.size());
    if (client_ == nullptr) {
        const std::string said = why.data();
        const char* advice =
            said.starts_with("ssl.") && said.contains(".location")
                ? ". Check that that file exists, has the right format, and may be read by the bridge"
                : "";
        return Error{Error::Kind::Invalid, "Kafka: " + said + advice};
    }
    static_cast<void>(configuration.release()); // it belongs to the client now
    return {};
}

/// Destroys the client in another thread: librdkafka joins its threads without a timeout, and one of them may
/// hang in the resolver. It calls no callback meanwhile.
void Kafka::close()
{
    if (client_ != nullptr) {
        std::packaged_task<void(rd_kafka_t*)> destroy(rd_kafka_destroy);
        closing_.push_back(destroy.get_future());
        std::thread(std::move(destroy), std::exchange(client_, nullptr)).detach();
        closing_.back().wait_for(kafkaCloseMax);
    }
    std::erase_if(closing_, [](const std::future<void>& closed) {
        return closed.wait_for(Milliseconds(0)) == std::future_status::ready;
    });
}

/// Removes the duration from an error, so that the same error has the same text.
void Kafka::noteTrouble(rd_kafka_t* /*client*/, int code, const char* reason, void* self)
{
    const std::string text(reason);
    // With TLS 1.3 a broker refuses a certificate after the handshake, so it looks like a broken connection.
    const KafkaCode cause =
        text.contains("SSL alert") ? RD_KAFKA_RESP_ERR__SSL : static_cast<KafkaCode>(code);
    auto& trouble = static_cast<Kafka*>(self)->trouble_;
    const bool hidesCause = trouble && isSilence(cause) && !isSilence(trouble->first);
    if (cause != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN && cause != RD_KAFKA_RESP_ERR__FATAL && !hidesCause)
        trouble = {cause, text.substr(0, text.find(" (after "))};
}

Result<KafkaTopic> Kafka::topic(const std::string& name) const
{
    KafkaTopic topic(rd_kafka_topic_new(get(), name.c_str(), nullptr));
    if (topic == nullptr)
        return Error{Error::Kind::Invalid,
                     "Kafka: topic " + name + ": " + rd_kafka_err2str(rd_kafka_last_error())};
    return topic;
}

int Kafka::waitMs(Milliseconds most) const
{
    return static_cast<int>(std::clamp<qint64>(deadline_.remainingTime(), 1, most.count()));
}

KafkaAdminOptions Kafka::adminOptions(rd_kafka_admin_op_t request, Milliseconds wait) const
{
    KafkaAdminOptions options(rd_kafka_AdminOptions_new(get(), request));
    std::array<char, 512> why{};
    rd_kafka_AdminOptions_set_request_timeout(options.get(), waitMs(wait), why.data(), why.size());
    return options;
}

void Kafka::forgetTroubles()
{
    rd_kafka_poll(get(), 0);
    trouble_.reset();
}

/// Uses librdkafka's short text for the code. Its longer texts have epochs and durations, which would make
/// each attempt a new line in the log.
Error Kafka::errorOf(KafkaCode code, const std::string& action, const std::string& right)
{
    rd_kafka_poll(get(), 0); // delivers the errors of connections
    std::string said = rd_kafka_err2str(code);
    if (isSilence(code) && trouble_)
        std::tie(code, said) = *trouble_;
    return {Error::Kind::Io,
            "Kafka: cannot " + action + ": " + said + ". " + adviceOn(code, right) + adviceOnScram(said)};
}

std::string kafkaName(const BridgeSettings& settings)
{
    return "dsmsg-bridge-" + settings.name.toStdString();
}

KafkaCode codeOf(rd_kafka_error_t* error)
{
    const std::unique_ptr<rd_kafka_error_t, Destroyer<rd_kafka_error_destroy>> owner(error);
    return rd_kafka_error_code(error);
}

Result<void> tryKafkaProperty(const std::string& name, const std::string& value)
{
    return set(Configuration(rd_kafka_conf_new()).get(), name, value);
}

} // namespace dsmsg::bridge

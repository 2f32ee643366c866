// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client of librdkafka, as a producer or as a consumer: its deadlines, and its errors in words.
//
// Each bridge has one name at Kafka, for two things that only it uses: the topic of its position
// (KafkaPosition.h), and its transactional id, by which Kafka lets only one program work on it.
#pragma once

#include <librdkafka/rdkafka.h>

#include <QDeadlineTimer>
#include <future>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "app/bridge/Destroyer.h"
#include "app/bridge/Settings.h"
#include "core/base/Clock.h"
#include "core/base/Result.h"

namespace dsmsg::bridge {

using KafkaCode = rd_kafka_resp_err_t;
using KafkaTopic = std::unique_ptr<rd_kafka_topic_t, Destroyer<rd_kafka_topic_destroy>>;
using KafkaQueue = std::unique_ptr<rd_kafka_queue_t, Destroyer<rd_kafka_queue_destroy>>;
using KafkaEvent = std::unique_ptr<rd_kafka_event_t, Destroyer<rd_kafka_event_destroy>>;
using KafkaAdminOptions = std::unique_ptr<rd_kafka_AdminOptions_t, Destroyer<rd_kafka_AdminOptions_destroy>>;
/// Names and values. A later one replaces an earlier one, also under another spelling.
using KafkaProperties = std::vector<std::pair<std::string, std::string>>;

/// The delivery report of a record. The record's opaque pointer points to it.
struct KafkaReceipt
{
    KafkaCode error = RD_KAFKA_RESP_ERR__IN_PROGRESS;
    std::int32_t partition = -1; ///< negative: the record was not sent
    std::int64_t offset = -1;    ///< negative: the broker has not reported it
};

class Kafka
{
public:
    static constexpr Milliseconds timeout{10'000};  ///< for one answer
    static constexpr Milliseconds callMax{25'000};  ///< for all answers that one call of the bridge needs

    /// No request waits beyond `deadline`, which the owner sets for each of its calls.
    explicit Kafka(const QDeadlineTimer& deadline)
        : deadline_(deadline)
    {
    }
    ~Kafka() { close(); }
    Kafka(const Kafka&) = delete;
    Kafka& operator=(const Kafka&) = delete;

    /// Begins to connect.
    Result<void> open(rd_kafka_type_t type, const KafkaProperties& properties);
    void close();

    /// Null while the client is closed.
    rd_kafka_t* get() const { return client_; }
    Result<KafkaTopic> topic(const std::string& name) const;

    /// How long the next request may take.
    int waitMs(Milliseconds most = timeout) const;
    bool isLate() const { return deadline_.hasExpired(); }
    /// Options of an administrative request, which gets an answer or a timeout within `wait`.
    KafkaAdminOptions adminOptions(rd_kafka_admin_op_t request, Milliseconds wait) const;

    /// Forgets earlier errors of connections: the brokers have answered since.
    void forgetTroubles();
    /// The error with advice. `action` completes "cannot ..."; `right` is the ACL that the action needs.
    Error errorOf(KafkaCode code, const std::string& action, const std::string& right = {});

private:
    static void noteTrouble(rd_kafka_t* client, int code, const char* reason, void* self);

    const QDeadlineTimer& deadline_;
    std::optional<std::pair<KafkaCode, std::string>> trouble_; ///< the last error of a connection
    rd_kafka_t* client_ = nullptr;
    std::vector<std::future<void>> closing_; ///< earlier clients whose threads have not ended yet
};

/// The bridge's name at Kafka; see the top of this file.
std::string kafkaName(const BridgeSettings& settings);

/// The code of `error`, which is destroyed. Null has the code 0.
KafkaCode codeOf(rd_kafka_error_t* error);

/// Whether librdkafka has such a property, and takes the value.
Result<void> tryKafkaProperty(const std::string& name, const std::string& value);

} // namespace dsmsg::bridge

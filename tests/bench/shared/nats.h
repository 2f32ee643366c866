// SPDX-License-Identifier: GPL-3.0-or-later
//
// A connection to one node of NATS, and a stream with three replicas. The nodes are named 0, 1 and 2.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <nats/nats.h>

namespace bench::nats {

constexpr std::int64_t timeoutMs = 30'000;

void check(natsStatus status, const char* what);
/// Nodes that have just started refuse for a while.
void insist(const char* what, const std::function<natsStatus()>& attempt);

/// When the library writes a message to its socket: a millisecond later with all that came meanwhile, or in
/// the call that publishes it.
enum class Writes
{
    Together,
    AtOnce
};

/// A connection with its JetStream.
struct Link
{
    Link(int port, std::string streamName, Writes writes = Writes::Together);
    ~Link();
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;

    const std::string stream; ///< its subject has the same name
    natsConnection* connection = nullptr;
    jsCtx* jetStream = nullptr;
};

void addStream(const Link& link, jsRetentionPolicy retention = js_LimitsPolicy);
void removeStream(const Link& link);
/// A durable pull consumer, whose messages are acknowledged one by one.
void addConsumer(const Link& link, const char* consumer, int maxUnacknowledged);

using StreamInfo = std::unique_ptr<jsStreamInfo, void (*)(jsStreamInfo*)>;
StreamInfo streamInfo(const Link& link);
using ConsumerInfo = std::unique_ptr<jsConsumerInfo, void (*)(jsConsumerInfo*)>;
ConsumerInfo consumerInfo(const Link& link, const char* consumer);

/// The port of the node that leads a stream or a consumer: from there a message has the shortest way. Asks
/// until there is a leader.
int leaderPort(const std::vector<int>& ports, const std::function<std::string()>& askForLeader);
std::string leaderOf(const jsClusterInfo* cluster);

} // namespace bench::nats

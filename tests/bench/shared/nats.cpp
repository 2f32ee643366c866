// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/shared/nats.h"

#include <cstdlib>
#include <thread>
#include <utility>

#include "tests/bench/shared/figures.h"

namespace bench::nats {

namespace {

constexpr std::int64_t requestMs = 2'000; ///< a cluster without a leader does not answer at all

} // namespace

void check(natsStatus status, const char* what)
{
    if (status != NATS_OK)
        fail(std::string(what) + ": " + natsStatus_GetText(status));
}

void insist(const char* what, const std::function<natsStatus()>& attempt)
{
    const auto deadline = Clock::now() + std::chrono::milliseconds(timeoutMs);
    natsStatus status = attempt();
    while (status != NATS_OK && Clock::now() < deadline) {
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
        status = attempt();
    }
    check(status, what);
}

Link::Link(int port, std::string streamName, Writes writes)
    : stream(std::move(streamName))
{
    const std::string url = "nats://127.0.0.1:" + std::to_string(port);
    natsOptions* settings = nullptr;
    check(natsOptions_Create(&settings), "options");
    check(natsOptions_SetURL(settings, url.c_str()), "options");
    check(natsOptions_SetUserInfo(settings, "bench", "bench"), "options");
    check(natsOptions_SetSendAsap(settings, writes == Writes::AtOnce), "options");
    insist("connect", [&] { return natsConnection_Connect(&connection, settings); });
    natsOptions_Destroy(settings);
    jsOptions options;
    jsOptions_Init(&options);
    options.Wait = requestMs;
    options.PublishAsync.MaxPending = 4000;
    options.PublishAsync.StallWait = timeoutMs;
    check(natsConnection_JetStream(&jetStream, connection, &options), "JetStream");
}

Link::~Link()
{
    jsCtx_Destroy(jetStream);
    natsConnection_Destroy(connection);
}

void addStream(const Link& link, jsRetentionPolicy retention)
{
    const char* name = link.stream.c_str();
    jsStreamConfig stored;
    jsStreamConfig_Init(&stored);
    stored.Name = name;
    stored.Subjects = &name;
    stored.SubjectsLen = 1;
    stored.Storage = js_FileStorage;
    stored.Retention = retention;
    stored.Replicas = 3;
    insist("add the stream",
           [&] { return js_AddStream(nullptr, link.jetStream, &stored, nullptr, nullptr); });
}

void removeStream(const Link& link)
{
    insist("delete the stream", [&] {
        const natsStatus status = js_DeleteStream(link.jetStream, link.stream.c_str(), nullptr, nullptr);
        return status == NATS_NOT_FOUND ? NATS_OK : status;
    });
}

void addConsumer(const Link& link, const char* consumer, int maxUnacknowledged)
{
    jsConsumerConfig shared;
    jsConsumerConfig_Init(&shared);
    shared.Durable = consumer;
    shared.AckPolicy = js_AckExplicit;
    shared.MaxAckPending = maxUnacknowledged;
    insist("add the consumer", [&] {
        return js_AddConsumer(nullptr, link.jetStream, link.stream.c_str(), &shared, nullptr, nullptr);
    });
}

StreamInfo streamInfo(const Link& link)
{
    jsStreamInfo* info = nullptr;
    insist("stream info",
           [&] { return js_GetStreamInfo(&info, link.jetStream, link.stream.c_str(), nullptr, nullptr); });
    return {info, jsStreamInfo_Destroy};
}

ConsumerInfo consumerInfo(const Link& link, const char* consumer)
{
    jsConsumerInfo* info = nullptr;
    insist("consumer info", [&] {
        return js_GetConsumerInfo(&info, link.jetStream, link.stream.c_str(), consumer, nullptr, nullptr);
    });
    return {info, jsConsumerInfo_Destroy};
}

int leaderPort(const std::vector<int>& ports, const std::function<std::string()>& askForLeader)
{
    std::string leader = askForLeader();
    while (leader.empty()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        leader = askForLeader();
    }
    return ports.at(std::size_t(std::atoi(leader.c_str())));
}

std::string leaderOf(const jsClusterInfo* cluster)
{
    return cluster != nullptr && cluster->Leader != nullptr ? cluster->Leader : "";
}

} // namespace bench::nats

// SPDX-License-Identifier: GPL-3.0-or-later
//
// A user's day on a work queue of NATS JetStream. Senders publish asynchronously at the stream's leader.
// Workers pull continuously at the consumer's leader, as Consume() of the newer clients does: they ask for
// more when half of their jobs have come. They wait for no answer to an acknowledgement.
#include "tests/bench/day/day.h"

#include "tests/bench/shared/nats.h"

namespace {

using namespace day;
using namespace bench::nats;

constexpr const char* consumer = "workers";

void sendJobs(Day& day, const Link& link)
{
    jsPubOptions options;
    jsPubOptions_Init(&options);
    for (auto ids = day.nextIds(); !ids.empty(); ids = day.nextIds()) {
        for (const std::string& id : ids) {
            options.MsgId = id.c_str();
            check(js_PublishAsync(link.jetStream, queue, payloadOf(id).data(), jobBytes, &options),
                  "publish");
        }
    }
    jsPubOptions_Init(&options);
    options.MaxWait = timeoutMs;
    check(js_PublishAsyncComplete(link.jetStream, &options), "wait for what was published");
}

void work(Day& day, const Link& link)
{
    natsInbox* inbox = nullptr;
    natsSubscription* jobs = nullptr;
    check(natsInbox_Create(&inbox), "inbox");
    check(natsConnection_SubscribeSync(&jobs, link.connection, inbox), "subscribe");
    const std::string next = "$JS.API.CONSUMER.MSG.NEXT." + link.stream + '.' + consumer;
    for (int asked = 0; day.goesOn();) {
        if (asked <= prefetch / 2) {
            const std::string pull = "{\"batch\":" + std::to_string(prefetch - asked) + '}';
            check(natsConnection_PublishRequestString(link.connection, next.c_str(), inbox, pull.c_str()),
                  "pull");
            asked = prefetch;
        }
        natsMsg* job = nullptr;
        const natsStatus status = natsSubscription_NextMsg(&job, jobs, idleMs);
        if (status == NATS_TIMEOUT)
            continue;
        check(status, "wait for a job");
        --asked;
        day.handle({natsMsg_GetData(job), std::size_t(natsMsg_GetDataLength(job))});
        check(natsConnection_PublishString(link.connection, natsMsg_GetReply(job), "+ACK"), "acknowledge");
        natsMsg_Destroy(job);
    }
    natsSubscription_Destroy(jobs);
    natsInbox_Destroy(inbox);
}

} // namespace

int main(int count, char** words)
{
    const Options options = readOptions(count, words);
    const Link link(options.ports.front(), queue);
    addStream(link, js_WorkQueuePolicy);
    addConsumer(link, consumer, 2 * workers * prefetch);
    const int sendPort = leaderPort(options.ports, [&] { return leaderOf(streamInfo(link)->Cluster); });
    const int workPort =
        leaderPort(options.ports, [&] { return leaderOf(consumerInfo(link, consumer)->Cluster); });
    const Writes writes = options.rate > 0 ? Writes::AtOnce : Writes::Together;
    Day day(options);
    day.run({.send = [&] { sendJobs(day, Link(sendPort, queue, writes)); },
             .work = [&] { work(day, Link(workPort, queue, writes)); },
             .hasSettled = [&](int) { return streamInfo(link)->State.Msgs == 0; }});
    removeStream(link);
}

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers on one pull consumer of NATS JetStream. Each job is acknowledged by itself: a consumer that several
// workers share has no other reliable way.
//
// Every acknowledgement asks for an answer (NATS calls it a double ack). Those of a batch are sent together,
// and its jobs are settled when all answers are there. With the way `unanswered` they count as settled when
// they are sent.
//
// At the end the server must have counted every acknowledgement.
#include "tests/bench/queues/shift.h"

#include <thread>

#include "tests/bench/shared/nats.h"

namespace {

using namespace queues;
using namespace bench::nats;

constexpr const char* consumer = "workers";

void fill(const Link& link, const Workload& workload)
{
    addStream(link);
    const char* name = link.stream.c_str();
    const std::string job(jobBytes, 'x');
    for (int i = 0; i < workload.stock(); ++i)
        check(js_PublishAsync(link.jetStream, name, job.data(), jobBytes, nullptr), "publish");
    jsPubOptions wait;
    jsPubOptions_Init(&wait);
    wait.MaxWait = timeoutMs;
    check(js_PublishAsyncComplete(link.jetStream, &wait), "wait for what was published");

    addConsumer(link, consumer,
                4 * workload.workers * workload.batch); // the default of 1000 would hold workers back
}

/// The jobs that a worker took at once.
struct Batch
{
    Clock::time_point asked;
    natsMsgList jobs{};
};

Batch take(natsSubscription* subscription, const Workload& workload)
{
    Batch batch{.asked = Clock::now()};
    check(natsSubscription_Fetch(&batch.jobs, subscription, workload.batch, timeoutMs, nullptr), "fetch");
    return batch;
}

class Acknowledger
{
public:
    Acknowledger(natsConnection* connection, bool answered)
        : connection_(connection)
    {
        if (!answered)
            return;
        check(natsInbox_Create(&inbox_), "inbox");
        check(natsConnection_SubscribeSync(&answers_, connection, inbox_), "subscribe to the inbox");
    }
    ~Acknowledger()
    {
        natsSubscription_Destroy(answers_);
        natsInbox_Destroy(inbox_);
    }
    Acknowledger(const Acknowledger&) = delete;
    Acknowledger& operator=(const Acknowledger&) = delete;

    void send(const Batch& batch)
    {
        for (int i = 0; i < batch.jobs.Count; ++i) {
            const char* address = natsMsg_GetReply(batch.jobs.Msgs[i]);
            check(inbox_ != nullptr ? natsConnection_PublishRequest(connection_, address, inbox_, "+ACK", 4)
                                    : natsConnection_Publish(connection_, address, "+ACK", 4),
                  "acknowledge");
        }
    }
    void awaitAnswers(const Batch& batch)
    {
        for (int i = 0; inbox_ != nullptr && i < batch.jobs.Count; ++i) {
            natsMsg* answer = nullptr;
            check(natsSubscription_NextMsg(&answer, answers_, timeoutMs), "answer to an acknowledgement");
            natsMsg_Destroy(answer);
        }
    }

private:
    natsConnection* connection_;
    natsInbox* inbox_ = nullptr;
    natsSubscription* answers_ = nullptr;
};

void work(Worker& worker, int port, const Workload& workload)
{
    const Link link(port, workload.queue());
    jsSubOptions bound;
    jsSubOptions_Init(&bound);
    bound.Stream = link.stream.c_str();
    bound.Consumer = consumer;
    natsSubscription* jobs = nullptr;
    check(js_PullSubscribe(&jobs, link.jetStream, link.stream.c_str(), consumer, nullptr, &bound, nullptr),
          "subscribe");
    {
        Acknowledger acknowledger(link.connection, workload.way != "unanswered");
        const auto finish = [&](Batch& batch) {
            acknowledger.awaitAnswers(batch);
            worker.settled(batch.asked, batch.jobs.Count);
            natsMsgList_Destroy(&batch.jobs);
        };
        worker.begin();
        Batch batch = take(jobs, workload);
        while (worker.goesOn()) {
            acknowledger.send(batch);
            if (workload.ahead()) {
                Batch next = take(jobs, workload);
                finish(batch);
                batch = next;
            } else {
                finish(batch);
                batch = take(jobs, workload);
            }
        }
        acknowledger.send(batch);
        finish(batch);
        check(natsConnection_FlushTimeout(link.connection, timeoutMs), "flush");
    }
    natsSubscription_Destroy(jobs);
}

} // namespace

int main(int count, char** words)
{
    const Workload workload = readWorkload(count, words);
    const Link link(workload.ports.front(), workload.queue());
    if (workload.fills) {
        fill(link, workload);
        return 0;
    }
    const int port =
        leaderPort(workload.ports, [&] { return leaderOf(consumerInfo(link, consumer)->Cluster); });
    Shift shift(workload);
    shift.run([&](Worker& worker) { work(worker, port, workload); });

    const auto deadline = Clock::now() + std::chrono::milliseconds(timeoutMs);
    while (consumerInfo(link, consumer)->AckFloor.Consumer != std::uint64_t(shift.settled())) {
        if (Clock::now() > deadline)
            fail("the server has not counted every acknowledgement");
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    removeStream(link);
}

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Publishes to a stream of JetStream with three replicas, each message with its Nats-Msg-Id, by which the
// server finds duplicates. The connections go to the stream's leader.
#include "tests/bench/sending/flight.h"

#include <condition_variable>
#include <cstdlib>
#include <mutex>
#include <thread>

#include "tests/bench/shared/nats.h"

namespace {

using namespace sending;
using namespace bench::nats;

constexpr const char* idHeader = "Nats-Msg-Id";

/// The messages of one connection. The library reports an acknowledgement in a thread of its own, which sends
/// the next message at once.
class Publisher
{
public:
    Publisher(int port, const Workload& workload, Lane& lane)
        : link_(port, workload.name(), lane.inFlight() == 1 ? Writes::AtOnce : Writes::Together)
        , lane_(lane)
        , payload_(workload.bytes, 'x')
    {
        jsOptions options;
        jsOptions_Init(&options);
        options.PublishAsync.MaxPending = 2 * lane.inFlight(); // more than there are: publish() must not wait
        options.PublishAsync.AckHandler = [](jsCtx*, natsMsg* message, jsPubAck* answer, jsPubAckErr* error,
                                             void* self) {
            static_cast<Publisher*>(self)->answered(message, answer, error);
        };
        options.PublishAsync.AckHandlerClosure = this;
        check(natsConnection_JetStream(&jetStream_, link_.connection, &options), "JetStream");
    }
    ~Publisher() { jsCtx_Destroy(jetStream_); }
    Publisher(const Publisher&) = delete;
    Publisher& operator=(const Publisher&) = delete;

    void run()
    {
        std::unique_lock lock(mutex_);
        for (; inFlight_ < lane_.inFlight(); ++inFlight_)
            publish();
        allBack_.wait(lock, [this] { return inFlight_ == 0; });
    }

private:
    void publish()
    {
        const std::string id = lane_.nextId();
        jsPubOptions options;
        jsPubOptions_Init(&options);
        options.MsgId = id.c_str();
        sent_.push_back(Clock::now());
        check(js_PublishAsync(jetStream_, link_.stream.c_str(), payload_.data(), int(payload_.size()),
                              &options),
              "publish");
    }

    void answered(natsMsg* message, const jsPubAck* answer, const jsPubAckErr* error)
    {
        if (error != nullptr)
            fail(std::string("the server refused a message: ") + natsStatus_GetText(error->Err));
        if (answer->Duplicate)
            fail("the server takes a new message for a duplicate");
        const char* id = nullptr;
        check(natsMsgHeader_Get(message, idHeader, &id), "read the id");
        const std::scoped_lock lock(mutex_);
        lane_.acknowledged(sent_.at(Lane::place(id)));
        natsMsg_Destroy(message);
        if (lane_.goesOn())
            publish();
        else if (--inFlight_ == 0)
            allBack_.notify_one();
    }

    Link link_;
    Lane& lane_;
    const std::string payload_;
    jsCtx* jetStream_ = nullptr;
    std::mutex mutex_;
    std::condition_variable allBack_;
    std::vector<Clock::time_point> sent_; ///< of every message, by the place in its id
    int inFlight_ = 0;
};

void awaitStored(const Link& link, int messages)
{
    const auto deadline = Clock::now() + std::chrono::milliseconds(timeoutMs);
    for (auto info = streamInfo(link); info->State.Msgs != std::uint64_t(messages); info = streamInfo(link)) {
        if (Clock::now() > deadline)
            fail("the stream has " + std::to_string(info->State.Msgs) + " messages instead of " +
                 std::to_string(messages));
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
}

} // namespace

int main(int count, char** words)
{
    const Workload workload = readWorkload(count, words);
    const Link link(workload.ports.front(), workload.name());
    addStream(link);
    const int port = leaderPort(workload.ports, [&] { return leaderOf(streamInfo(link)->Cluster); });
    Flight flight(workload);
    awaitStored(link, flight.run([&](Lane& lane) { Publisher(port, workload, lane).run(); }));
    removeStream(link);
    flight.print();
}

// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers on a queue of dsmsg. Each has a persistent connection to the leader (the first port on the command
// line), or two when it works ahead. It settles a batch and takes the next one in one request.
//
// At the end nothing may be leased any more, and the queue must hold exactly what was not settled.
#include "tests/bench/queues/shift.h"

#include <memory>
#include <string_view>
#include <vector>

#include "tests/bench/shared/dsmsg.h"

namespace {

using namespace queues;
using namespace bench::dsmsg;

constexpr int jobsPerRequest = 500;

/// The queue exists before its jobs do, as in the other systems.
void fill(Link& link, const Workload& workload)
{
    link.request("PUT /queue/" + workload.queue(), "{}");
    const std::string job =
        R"({"recipient":")" + workload.queue() + R"(","payload":")" + std::string(jobBytes, 'x') + "\"}";
    for (int sent = 0; sent < workload.stock();) {
        std::string body = R"({"messages":[)";
        for (int i = 0; i < jobsPerRequest && sent < workload.stock(); ++i, ++sent)
            body.append(i > 0 ? "," : "").append(job);
        link.request("POST /send/batch", body + "]}");
    }
}

/// Checks that the queue has `left` jobs, and that none is leased.
void checkWhatIsLeft(Link& link, const Workload& workload, int left)
{
    std::string_view state;
    do // a node counts a long queue in steps
        state = link.request("GET /queue/" + workload.queue());
    while (state.find("\"ready_counted\":false") != std::string_view::npos);
    if (state.find("\"ready\":" + std::to_string(left) + ",\"ready_counted\":true,\"leased\":0,") ==
        std::string_view::npos)
        fail(std::to_string(left) +
             " jobs were not settled, but the node says: " + std::string(state.substr(0, 200)));
}

/// The jobs that a worker took at once.
struct Batch : Settlement
{
    Clock::time_point asked;
};

/// A connection with a batch that its worker has: it settles one and gets the next in the same request.
class Lane
{
public:
    explicit Lane(const Workload& workload)
        : link_(workload.ports.front())
        , queue_("POST /queue/" + workload.queue())
        , max_("{\"max\":" + std::to_string(workload.batch) + '}')
    {
    }
    void begin()
    {
        const Clock::time_point asked = Clock::now();
        batch_ = read(link_.request(queue_ + "/take", max_), asked);
        if (batch_.jobs == 0)
            fail("the queue was empty");
    }
    bool hasJobs() const { return batch_.jobs > 0; }
    void settle(bool andTake)
    {
        asked_ = Clock::now();
        link_.send(queue_ + "/settle", batch_.results + (andTake ? ",\"take\":" + max_ : "") + '}');
    }
    /// Counts the settled jobs and reads the next batch, which is empty if all jobs are leased.
    void finish(Worker& worker, bool andTake)
    {
        const std::string_view answer = link_.answer();
        if (!answer.starts_with(R"({"status":"ok")"))
            fail("not everything was settled: " + std::string(answer.substr(0, 200)));
        const Batch next = read(answer.substr(std::min(answer.find("\"messages\""), answer.size())), asked_);
        worker.settled(batch_.asked, batch_.jobs);
        batch_ = next;
        while (andTake && batch_.jobs == 0)
            begin();
    }

private:
    static Batch read(std::string_view taken, Clock::time_point asked) { return {allDone(taken), asked}; }

    Link link_;
    std::string queue_;
    std::string max_;
    Batch batch_;
    Clock::time_point asked_;
};

void work(Worker& worker, const Workload& workload)
{
    std::vector<std::unique_ptr<Lane>> lanes;
    for (int i = 0; i < (workload.ahead() ? 2 : 1); ++i)
        lanes.push_back(std::make_unique<Lane>(workload));
    worker.begin();
    for (const auto& lane : lanes)
        lane->begin();
    for (const auto& lane : lanes)
        lane->settle(true);
    while (worker.goesOn()) {
        for (const auto& lane : lanes) {
            lane->finish(worker, true);
            lane->settle(true);
        }
    }
    for (const auto& lane : lanes) {
        lane->finish(worker, false);
        if (!lane->hasJobs())
            continue;
        lane->settle(false);
        lane->finish(worker, false);
    }
}

} // namespace

int main(int words, char** text)
{
    const Workload workload = readWorkload(words, text);
    Link link(workload.ports.front());
    if (workload.fills) {
        fill(link, workload);
        return 0;
    }
    Shift shift(workload);
    shift.run([&](Worker& worker) { work(worker, workload); });
    checkWhatIsLeft(link, workload, workload.stock() - shift.settled());
}

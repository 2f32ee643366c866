// SPDX-License-Identifier: GPL-3.0-or-later
//
// A realistic queue worker: it takes messages, works, and settles them, mostly with a follow-up message. It
// repeats unanswered requests. It may die during its work, or be so slow that another worker has its messages
// by then. It returns some messages, fails others, and now and then settles a lease that it never had. It
// may return other jobs at each attempt, whole or in parts, and put off the group of a job.
#pragma once

#include <string>

#include "app/sim/world/QueueCaller.h"
#include "core/queues/OutputParts.h"

namespace dsmsg::sim {

class JobWorker
{
public:
    struct Options
    {
        int number = 0;
        int nodes = 3;
        Duration pause = std::chrono::milliseconds(100); ///< mean time between two looks
        bool edges = false; ///< some messages that it sends have times at the edges of their ranges
        bool graphs = false;
        bool putsOffGroups = false;
    };

    /// Queues that workers take from.
    static constexpr int queues = 2;
    static std::string queueName(std::uint64_t number) { return text("jobs", number); }
    /// Draws one of the groups that jobs have.
    static std::string groupName(Random& random);

    JobWorker(Lab& lab, const Options& options, QueueCaller::Call call);

    void start();
    /// From now on the worker completes all messages that it gets.
    void finish() { finishing_ = true; }

private:
    queues::TakeJobs nextTake(const std::string& queue);
    void look();
    void judge(const queues::TakenJobs& taken);
    void work(const std::string& queue, const queues::TakenJobs& taken);
    /// `abandoned`: QueueCaller::abandoned() before the first try.
    void tell(const queues::SettleJobs& settle, int repeats, std::uint64_t abandoned);
    queues::SettleJobs action(const std::string& queue, const queues::TakenJobs& taken);
    /// Draws the jobs that this attempt returns.
    std::vector<replica::Draft> drawOutput(const std::string& queue, const queues::LeasedMessage& job);
    /// Settles the job with an output in parts. Now and then it dies between two.
    void returnInParts(const std::string& queue, const queues::LeasedMessage& job);
    void tellParts(queues::OutputParts parts, std::size_t next);
    /// Adds a graph, whose jobs may wait for those that are being settled.
    void addGraph(queues::SettleJobs& settle, const queues::TakenJobs& taken);

    Lab& lab_;
    const Options options_;
    QueueCaller caller_;
    Random random_;
    std::uint64_t asked_ = 0;
    bool finishing_ = false;
};

} // namespace dsmsg::sim

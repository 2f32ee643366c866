// SPDX-License-Identifier: GPL-3.0-or-later
//
// A realistic queue worker: it takes messages, works, and settles them, mostly with a follow-up message. It
// repeats unanswered requests. It may die during its work, or be so slow that another worker has its messages
// by then. It returns some messages, fails others, and now and then settles a lease that it never had.
#pragma once

#include <functional>
#include <string>
#include <variant>

#include "core/base/Random.h"
#include "tests/support/sim/Lab.h"
#include "tests/support/sim/SimProcess.h"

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
    };
    /// Carries a queue request to a node and the answer back; either may be lost.
    using Call = std::function<void(int slot, const replica::QueueRequest&, const JobsAnswer&)>;

    /// Queues that workers take from.
    static constexpr int queues = 2;
    static std::string queueName(std::uint64_t number) { return text("jobs", number); }

    JobWorker(Lab& lab, const Options& options, Call call);

    void start();
    /// From now on the worker completes all remaining messages, the dead ones included.
    void finish() { finishing_ = true; }

private:
    /// Repeats the request until it is answered or no longer needed.
    void ask(const replica::QueueRequest& wish, int slot, int tries, const JobsAnswer& answer);
    void look();
    void work(const std::string& queue, const replica::TakenJobs& taken);
    void tell(const replica::SettleJobs& settle, int tries);
    replica::SettleJobs verdict(const std::string& queue, const replica::TakenJobs& taken);
    void manage();

    Lab& lab_;
    const Options options_;
    Call call_;
    Random random_;
    std::uint64_t asked_ = 0;
    int leader_ = -1; ///< the node that answered last; -1: none
    bool finishing_ = false;
};

} // namespace dsmsg::sim

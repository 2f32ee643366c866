// SPDX-License-Identifier: GPL-3.0-or-later
//
// A worker of queues as people have them: takes messages, works, and says what has become of them, mostly
// with a message that follows. It repeats what is not answered. It dies in the middle of its work, or is so
// slow that somebody else has its messages by then; it gives some back, cannot do others, and now and then
// speaks of a lease that it never had.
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
    /// Brings a wish to a node and its answer back, or not.
    using Call = std::function<void(int slot, const replica::QueueRequest&, const JobsAnswer&)>;

    /// Queues that workers take from.
    static constexpr int queues = 2;
    static std::string queueName(std::uint64_t number) { return text("jobs", number); }

    JobWorker(Lab& lab, const Options& options, Call call);

    void start();
    /// From now on it does all that there is, the dead included.
    void finish() { finishing_ = true; }

private:
    /// Until it is answered, or nobody cares any more.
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

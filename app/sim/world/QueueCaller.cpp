// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/QueueCaller.h"

#include <utility>

namespace dsmsg::sim {

void QueueCaller::send(const replica::LeaderRequest& asked, int slot, int repeats, const Told& answer)
{
    if (slot < 0)
        slot = static_cast<int>(random_.below(static_cast<std::uint64_t>(nodes_)));
    const auto answered = std::make_shared<bool>(false);
    call_(slot, asked, [this, asked, slot, repeats, answer, answered](const JobsReply& reply) {
        if (std::exchange(*answered, true))
            return;
        const int* elsewhere = std::get_if<int>(&reply);
        const auto* told = std::get_if<replica::LeaderAnswer>(&reply);
        leader_ = told != nullptr && !std::holds_alternative<Error>(*told) ? slot : -1;
        if (leader_ >= 0)
            return answer(*told);
        abandoned_ += told != nullptr && std::holds_alternative<queues::SettleJobs>(asked) ? 1U : 0U;
        if (repeats > 0)
            lab_.events.after(Duration(random_.between(1000, 100000)),
                              [this, asked, repeats, answer, next = elsewhere != nullptr ? *elsewhere : -1] {
                                  send(asked, next, repeats - 1, answer);
                              });
    });
    lab_.events.after(Duration(random_.between(300000, 3000000)), [this, asked, repeats, answer, answered] {
        if (std::exchange(*answered, true))
            return;
        leader_ = -1;
        abandoned_ += std::holds_alternative<queues::SettleJobs>(asked) ? 1U : 0U;
        if (repeats > 0)
            send(asked, -1, repeats - 1, answer);
    });
}

} // namespace dsmsg::sim

// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/FlowOperator.h"

namespace dsmsg::sim {

FlowOperator::FlowOperator(Lab& lab, int nodes, QueueCaller::Call call)
    : lab_(lab)
    , caller_(lab, nodes, std::move(call))
    , random_(lab.dice())
    , pause_(std::chrono::milliseconds(random_.between(100, 900)))
{
}

void FlowOperator::start()
{
    lab_.events.after(Duration(random_.between(0, 2 * pause_.count() + 1)), [this] {
        if (finishing_)
            return;
        if (lab_.allRun(Release::V2_0))
            act();
        start();
    });
}

void FlowOperator::change(Seq job, bool cancels)
{
    caller_.ask(queues::ChangeFlow{{job}, cancels}, 1, [this](const queues::FlowReport& report) {
        if (report.retried > 0)
            lab_.coverage.seen(Kind::FlowRetried);
        if (report.flow.stop == queues::Flow::Stop::Cancellation)
            lab_.coverage.seen(Kind::FlowCancelled);
    });
}

void FlowOperator::act()
{
    const JobModel& model = lab_.judge.committed().queues();
    const Seq recent(model.lastSeq().value -
                     random_.below(std::min<std::uint64_t>(model.lastSeq().value, 30) + 1));
    if (recent && model.message(recent).recipient.starts_with("jobs") && random_.chance(1, 2))
        return change(recent, random_.chance(1, 2));
    caller_.ask(queues::ShowFlows{.isUnfinished = true, .limit = 8}, 1, [this](const queues::FlowPage& page) {
        if (page.flows.empty() || finishing_)
            return;
        const queues::FlowReport& report = page.flows[random_.below(page.flows.size())];
        if (report.flow.stop == queues::Flow::Stop::Failure)
            lab_.coverage.seen(Kind::FlowFailedFast);
        if (random_.chance(1, 4))
            caller_.ask(queues::ShowFlow{{report.flow.seq}, {}, Milliseconds(random_.below(500))}, 1,
                        [](const queues::FlowReport&) {});
        else
            change(report.flow.seq, random_.chance(1, 3));
    });
}

} // namespace dsmsg::sim

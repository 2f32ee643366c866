// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/QueueViews.h"

namespace dsmsg::sim {

namespace {

std::vector<const queues::TrackedQueue*> exactIndexes(const replica::State& state)
{
    std::vector<const queues::TrackedQueue*> exact;
    for (const auto& [name, queue] : state.machine().queues().index().all()) {
        if (!queue.stale && queue.isExact())
            exact.push_back(&queue);
    }
    return exact;
}

} // namespace

std::vector<queues::QueueReport> indexReports(const replica::State& state)
{
    using messaging::JobStatus;
    std::vector<queues::QueueReport> reports;
    for (const queues::TrackedQueue* queue : exactIndexes(state)) {
        queues::QueueSummary summary;
        summary.queue = queue->name;
        summary.ready = queue->count(JobStatus::Ready);
        summary.leased = queue->count(JobStatus::Leased);
        summary.delayed = queue->count(JobStatus::Delayed);
        summary.dead = queue->count(JobStatus::Dead);
        summary.blocked = queue->count(JobStatus::Blocked);
        summary.awaiting = queue->awaiting;
        summary.held = queue->held;
        if (queue->oldestDue)
            summary.oldestAge = std::max(queue->now - *queue->oldestDue, Duration::zero());
        if (const queues::QueueHead* head = state.machine().queues().ledger().find(queue->name)) {
            summary.rule = head->rule;
            summary.totals = head->totals;
        }
        reports.push_back(
            {.queues = {summary}, .at = queue->now, .applied = state.machine().applied().index});
    }
    return reports;
}

std::set<std::string> exactQueues(const replica::State& state)
{
    std::set<std::string> names;
    for (const queues::TrackedQueue* queue : exactIndexes(state))
        names.insert(queue->name);
    return names;
}

LedgerView ledgerView(const replica::State& state, messaging::MessageReader& reader)
{
    constexpr std::uint32_t messagesMax = 1000; // of one page; few seeds send more to one queue
    const queues::QueueState& queues = state.machine().queues();
    LedgerView view;
    for (const auto& [name, head] : queues.ledger().all()) {
        LedgerView::Queue& queue = view.queues[name];
        queue.rule = head.rule;
        queue.totals = head.totals;
        for (const auto& [schedule, known] : queues.schedules().of(name))
            queue.schedules[schedule] =
                queues.schedules().find(name, schedule).value_or(messaging::Schedule());
        const auto page = reader.page({.after = {}, .limit = messagesMax, .sender = {}, .recipient = name});
        for (const messaging::StoredMessage& stored : page.value().messages)
            queue.jobs[stored.seq] = {queues.ledger().isOpen(head, stored.seq, stored.message.key),
                                      queues.ledger().job(head, stored.seq),
                                      queues.ledger().histories().find(name, stored.seq)};
    }
    for (Seq flow; (flow = queues.flows().flowBefore(flow, false));)
        view.flows[flow] = queues.flows().find(flow).value_or(queues::Flow());
    return view;
}

} // namespace dsmsg::sim

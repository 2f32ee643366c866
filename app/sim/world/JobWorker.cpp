// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/JobWorker.h"

#include <algorithm>
#include <utility>

#include "app/sim/world/EdgeTimes.h"
#include "app/sim/world/GraphDrafts.h"

namespace dsmsg::sim {

using queues::SettleAction;
using queues::SettleJobs;
using queues::TakeJobs;
using queues::TakenJobs;
using std::chrono::milliseconds;

JobWorker::JobWorker(Lab& lab, const Options& options, QueueCaller::Call call)
    : lab_(lab)
    , options_(options)
    , caller_(lab, options.nodes, std::move(call))
    , random_(lab.dice())
{
}

std::string JobWorker::groupName(Random& random)
{
    const std::uint64_t number = random.below(3);
    return text("group", number, random.chance(1, 8) ? " that the index shortens" : "");
}

void JobWorker::start()
{
    const Duration mean = finishing_ ? Duration(30000) : options_.pause;
    lab_.events.after(Duration(random_.between(0, 2 * mean.count() + 1)), [this] {
        look();
        start();
    });
}

TakeJobs JobWorker::nextTake(const std::string& queue)
{
    TakeJobs take;
    take.queue = queue;
    take.max = 1 + static_cast<std::uint32_t>(random_.below(6));
    // At the end of a run, a lost answer must not block a key or a limit for long.
    take.lease = milliseconds(random_.between(200, finishing_ ? 400 : 3000));
    if (random_.chance(3, 4))
        take.takeId = text("w", options_.number, '-', ++asked_);
    if (random_.chance(1, 4))
        take.ahead = static_cast<std::uint32_t>(random_.below(take.max + 1));
    take.worker = text("worker", options_.number);
    return take;
}

void JobWorker::look()
{
    TakeJobs take = nextTake(queueName(random_.below(queues)));
    take.wait = milliseconds(random_.below(1500));
    if (!finishing_ && random_.chance(1, 8)) {
        const auto left = std::make_shared<std::atomic<bool>>(false);
        take.cancelled = left;
        lab_.events.after(Duration(random_.between(0, 500000)), [this, left] {
            lab_.coverage.seen(Kind::JobsCancelled);
            left->store(true);
        });
    }
    caller_.ask(take, 3, [this, queue = take.queue](const TakenJobs& taken) {
        lab_.coverage.seen(taken.messages.empty() ? Kind::JobsNone : Kind::JobsTaken);
        work(queue, taken);
    });
}

SettleJobs JobWorker::action(const std::string& queue, const TakenJobs& taken)
{
    SettleJobs settle;
    settle.queue = queue;
    if (random_.chance(1, 3))
        settle.take = nextTake(queue);
    const bool sends = random_.chance(2, 3);
    const bool returnsJobs =
        options_.graphs && !finishing_ && taken.release >= Release::V2_0 && random_.chance(1, 3);
    for (const queues::LeasedMessage& message : taken.messages) {
        queues::JobResult& result = settle.results.emplace_back();
        result.lease = message.lease;
        const bool reports = random_.chance(1, 3);
        if (reports && random_.chance(1, 2))
            result.progress = text(++asked_);
        if (finishing_ || random_.chance(3, 5)) {
            result.action = SettleAction::Done;
            result.result = reports ? text('[', options_.number, ',', ++asked_, ']') : "";
            lab_.judge.jobDone(queue, message.lease.seq, message.lease.number, result.result);
            if (sends) {
                replica::Draft& draft = settle.send.emplace_back();
                draft.msgId =
                    text("job/", queue, '/', message.lease.seq, '/', options_.number, '-', ++asked_);
                draft.recipient = "client0";
                draft.payload = "1";
                if (options_.edges && !finishing_ && random_.chance(1, 12))
                    drawEdgeTimes(draft, random_);
                result.sends = returnsJobs ? 1 : 0;
            }
            if (returnsJobs && random_.chance(1, 3)) {
                const std::vector<replica::Draft> output = drawOutput(queue, message);
                settle.send.insert(settle.send.end(), output.begin(), output.end());
                result.sends += static_cast<std::uint32_t>(output.size());
            }
            continue;
        }
        constexpr std::array actions{SettleAction::Extend, SettleAction::Return, SettleAction::Retry,
                                     SettleAction::Dead};
        constexpr std::array ends{SettleAction::Fail, SettleAction::Cancel, SettleAction::Resent};
        result.action =
            random_.chance(1, 5) ? ends[random_.below(ends.size())] : actions[random_.below(actions.size())];
        if (result.action == SettleAction::Extend && taken.release >= Release::V2_0 && random_.chance(1, 3))
            result.action = SettleAction::Stopping;
        result.once = result.action == SettleAction::Extend && random_.chance(1, 3);
        if (result.action != SettleAction::Dead)
            result.after = milliseconds(random_.between(100, 1000));
        result.putsOffGroup =
            options_.putsOffGroups && taken.release >= Release::V1_2 &&
            (result.action == SettleAction::Return || result.action == SettleAction::Retry) &&
            random_.chance(1, 3);
        result.reason = result.putsOffGroup ? JobGroups::putOffReason : "no luck";
        if (random_.chance(1, 20))
            result.lease.number += random_.below(3);
    }
    if (options_.graphs && !finishing_ && !returnsJobs && taken.release >= Release::V1_2 &&
        random_.chance(1, 10))
        addGraph(settle, taken);
    return settle;
}

std::vector<replica::Draft> JobWorker::drawOutput(const std::string& queue, const queues::LeasedMessage& job)
{
    std::vector<replica::Draft> output = drawGraph(random_, text('o', options_.number, '-', ++asked_), {});
    if (replica::Draft& first = output.front(); !first.hasPredecessors() && random_.chance(1, 5)) {
        first.key.clear();
        first.job =
            messaging::JobOptions{.unique = text("name", random_.below(3)), .replace = random_.chance(1, 2)};
    }
    drawFlowOptions(random_, output.front(), {});
    OutputView view{queue, job.lease.seq, job.lease.number};
    for (replica::Draft& draft : output) {
        if (!draft.job) // so it is a job even if its queue has just been removed
            draft.job = messaging::JobOptions{.name = "child"};
        view.ids.push_back(draft.msgId);
        if (draft.group.empty())
            view.heirs.insert(draft.msgId);
    }
    lab_.judge.outputSubmitted(view);
    return output;
}

void JobWorker::returnInParts(const std::string& queue, const queues::LeasedMessage& job)
{
    SettleJobs settle{queue, {{job.lease, SettleAction::Done, {}, {}}}, drawOutput(queue, job)};
    lab_.judge.jobDone(queue, job.lease.seq, job.lease.number, {});
    for (replica::Draft& draft : settle.send)
        draft.ttl.reset(); // a successor in a later part would find no predecessor
    if (auto parts = queues::cutOutput(std::move(settle), 1 + random_.below(2)))
        tellParts(std::move(*parts), 0);
}

void JobWorker::tellParts(queues::OutputParts parts, std::size_t next)
{
    const SettleJobs part = parts[next];
    caller_.ask(part, 4, [this, parts = std::move(parts), next](const queues::SettledJobs& told) {
        if (!told.results.front().lost.empty() || random_.chance(1, 20))
            return;
        if (random_.chance(1, 10)) // the whole request is repeated
            tellParts(parts, 0);
        else if (next + 1 < parts.size())
            tellParts(parts, next + 1);
        else
            lab_.coverage.seen(Kind::FlowOutputStaged);
    });
}

void JobWorker::addGraph(SettleJobs& settle, const TakenJobs& taken)
{
    std::vector<std::string> own;
    own.reserve(taken.messages.size());
    for (const queues::LeasedMessage& leased : taken.messages)
        own.push_back(leased.message->message.msgId);
    const std::vector<replica::Draft> graph =
        drawGraph(random_, text('w', options_.number, '-', ++asked_), own);
    lab_.judge.graphSubmitted(viewOf(graph));
    settle.send.insert(settle.send.end(), graph.begin(), graph.end());
}

void JobWorker::judge(const TakenJobs& taken)
{
    for (const queues::LeasedMessage& leased : taken.messages) {
        lab_.judge.jobTaken(leased);
        for (const queues::Relative& predecessor : leased.predecessors.jobs) {
            if (predecessor.state > messaging::LinkState::Done)
                lab_.coverage.seen(Kind::GraphFailureTaken);
            else if (!predecessor.outcome.empty())
                lab_.coverage.seen(Kind::GraphResultTaken);
        }
    }
}

void JobWorker::work(const std::string& queue, const TakenJobs& taken)
{
    judge(taken);
    if (taken.messages.empty() || (!finishing_ && random_.chance(1, 10)))
        return; // the worker dies
    const std::int64_t most = random_.chance(1, 6) && !finishing_ ? 4000000 : 100000;
    lab_.events.after(Duration(random_.between(0, most)), [this, queue, taken = taken]() mutable {
        if (options_.graphs && !finishing_ && taken.release >= Release::V2_0 && random_.chance(1, 8)) {
            returnInParts(queue, taken.messages.back());
            taken.messages.pop_back();
        }
        if (!taken.messages.empty())
            tell(action(queue, taken), 4, caller_.abandoned());
    });
}

void JobWorker::tell(const SettleJobs& settle, int repeats, std::uint64_t abandoned)
{
    caller_.ask(settle, repeats, [this, settle, abandoned](const queues::SettledJobs& told) {
        if (random_.chance(1, 10)) // the answer is lost
            return tell(settle, 0, abandoned);
        work(settle.queue, told.taken);
        bool lost = false;
        for (const queues::SettledJob& result : told.results)
            lost = lost || !result.lost.empty();
        lab_.coverage.seen(lost ? Kind::JobsLost : Kind::JobsSettled);
        if (lost && caller_.abandoned() != abandoned)
            return; // an earlier try may still arrive, and count once the other worker has lost its lease
        if (!lost && std::ranges::any_of(settle.results, &queues::JobResult::putsOffGroup))
            lab_.coverage.seen(Kind::GroupPutOff);
        if (!lost && std::ranges::any_of(settle.send, &replica::Draft::hasPredecessors))
            lab_.coverage.seen(Kind::GraphOfWorker);
        for (const replica::Draft& draft : settle.send) {
            if (draft.msgId.starts_with("job/"))
                lost ? lab_.judge.jobMessageRefused(draft.msgId) : lab_.judge.jobMessageSent(draft.msgId);
        }
    });
}

} // namespace dsmsg::sim
